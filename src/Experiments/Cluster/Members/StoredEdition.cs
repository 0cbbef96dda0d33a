using Gossip.Core;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Support;
using Gossip.Experiments.Yaml;
using Gossip.Objectives;
using Gossip.Sdp;

namespace Gossip.Experiments.Cluster.Members;

/// <summary>
/// A stored run keeps its edition, since that decides its start, its errors and the times of its links. An experiment without
/// <c>reading</c> takes that edition over. One that names another edition describes another run.
/// </summary>
internal static class StoredEdition
{
    /// <summary>The edition of a stored run; null where there is none, or it does not tell.</summary>
    /// <param name="stored">Its checkpoints.</param>
    /// <param name="results">Its folder of results, which tells for a finished run of a release that stored no identity.</param>
    public static int? Of(StoredRun stored, string? results) =>
        stored.Members is [var first, ..] ? Of((stored.Own ?? first).Identity)
        : stored.HasEnded && results is not null ? ReadingRules.EditionIn(results)
        : null;

    /// <summary>The experiment by the rules of a stored run, with a note; null where it names an edition, or has that one anyway.</summary>
    public static Experiment? Keep(Experiment experiment, int? edition, Action<string>? notice)
    {
        if (edition is null || edition >= experiment.Reading || experiment.Source.IsGiven(ReadingRules.Key))
            return null;
        notice?.Invoke($"the stored run keeps its reading: {edition}; with reading: {Editions.Latest}, the experiment is another run");
        return experiment.With(new Change(ReadingRules.Key, $"{edition}", "the stored run"));
    }

    /// <summary>The experiment of a simulation or of a launcher, by the rules of the run that it continues.</summary>
    public static Experiment ToContinue(Experiment experiment, RunOptions options)
    {
        // A copy with other values cannot be read again from its keys.
        if (!ReferenceEquals(experiment, experiment.Source.AsRead))
            return experiment;
        if (options.Resume)
            return Keep(experiment, ReadingRules.EditionIn(options.Folder), options.Notice) ?? experiment;
        string? folder = options.Cluster?.Checkpoint ?? (experiment.Cluster.Checkpoint is { } path ? experiment.Locate(path) : null);
        if (!experiment.Runtime.IsReal || !Directory.Exists(folder))
            return experiment;
        StoredRun stored = new MemberCheckpoints(Path.GetFullPath(folder), NodeCheckpoints.Launcher).Read();
        return Keep(experiment, Of(stored, results: null), options.Notice) ?? experiment;
    }

    /// <summary>
    /// How many rules hold of those that change a run's start, plan, shares or likelihood. Members may read their own files by different
    /// editions, but must have the same number here.
    /// </summary>
    public static int CountSharedRules(Experiment experiment)
    {
        bool plansByFile = experiment.Rates.Plan is { MeasuresCosts: false } and ({ Objective: RateObjective.Time } or { Costs: not null });
        (EditionRule Rule, bool Matters)[] rules =
        [
            (Editions.StartAtMean, StartingPoints.SuitMean(experiment)),
            (Editions.LatestShares, experiment.Profile.KeepsLatestModels),
            (Editions.SlowClients, experiment.Profile.KeepsLatestModels),
            (Editions.TrackedLearners, LearnerRules.NeedTracking(experiment)),
            (Editions.LiveLearnerOnFiles, LiveDefaults.WillLearnFile(experiment)),
            (Editions.RegretOnFiles, LiveDefaults.WillLearnFile(experiment)),
            (Editions.NearTimes, experiment.Problem.OfRows is CoxLoss),
            (Editions.RemovedColumns, experiment.Problem.ParsedFormula is not null),
            (Editions.BothDirections, plansByFile),
            (Editions.LinkTimes, plansByFile),
            (Editions.NamedColumns, plansByFile),
            (Editions.RepeatedPings, plansByFile),
            (Editions.WholeMatrices, plansByFile),
        ];
        return rules.Count(each => each.Matters && experiment.Follows(each.Rule));
    }

    /// <summary>The edition of an identity; null where it does not tell.</summary>
    public static int? Of(RunIdentity identity) =>
        int.TryParse(identity.Parts.FirstOrDefault(part => part.Key == ReadingRules.Key)?.Value, out int edition) ? edition : null;
}
