using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config;

namespace Gossip.Runs.Families.InCluster;

/// <summary>How the processes of a cluster were started.</summary>
internal enum ClusterKind
{
    /// <summary>By <c>gossip node</c> without a folder, so that they run until they are stopped.</summary>
    Endless,

    /// <summary>By <c>gossip node</c> with a folder, for a result.</summary>
    Job,

    /// <summary>By <c>gossip cluster</c>, as the members of a job on one machine.</summary>
    Launched,

    /// <summary>By <c>gossip join</c>, as the sites of a study.</summary>
    Invited,
}

/// <summary>Resolves the <see cref="AbsencePolicy"/> of an experiment. The manual's table of absences is tested against it.</summary>
internal static class AbsenceRules
{
    public static AbsencePolicy PolicyOf(Experiment experiment, ClusterKind kind)
    {
        AbsenceMode mode = ModeOf(experiment, kind);
        ClusterSettings keys = experiment.Cluster;
        bool hasResult = kind != ClusterKind.Endless && !experiment.Serves;
        bool awaitsClients = hasResult && experiment is { Profile.HasServer: true, Graph.Specs.Count: 0 };
        bool waitsShortly = kind == ClusterKind.Launched && !GossipsFreely(experiment);
        bool sumsWait = kind == ClusterKind.Job && (mode == AbsenceMode.TrainOn || IsOneFit(experiment)) && HidesNoPart(experiment);
        return new(mode)
        {
            SumsWait = sumsWait,
            Expels = sumsWait ? Expelling.WhenInTheWay : Expelling.WhenCalm,
            Doubt = keys.StableAfter ?? AbsencePolicy.UsualDoubt,
            Excluded = ExcludedBy(experiment),
            AwaitsClients = awaitsClients,
            // A private run cannot go back to an earlier state, since it has spent its budget meanwhile.
            KeepsWholeState = hasResult && experiment.Privacy is null,
            WaitToStart = keys.WaitToStart ?? (kind == ClusterKind.Launched ? Timeouts.ShortWait : Timeouts.UsualWaitToStart).TotalSeconds,
            WaitForReturn = keys.WaitForReturn ?? (waitsShortly ? Timeouts.ShortWait : Timeouts.UsualWaitForReturn).TotalSeconds,
            WaitToCompare = keys.WaitToStart ?? Timeouts.UsualWaitToCompare.TotalSeconds,
            LongestBackOff = kind == ClusterKind.Endless ? AbsencePolicy.UsualLongestBackOff : 0,
        };
    }

    /// <summary>The same in a pool, where no node is given up, and other members soon take the missing ones.</summary>
    public static AbsencePolicy InPool(AbsencePolicy policy) =>
        policy with
        {
            AwaitsClients = false,
            KeepsWholeState = false,
            SumsWait = false,
            Expels = Expelling.AtOnce,
            Doubt = AbsencePolicy.UsualDoubt,
            WaitToStart = double.PositiveInfinity,
            WaitForReturn = double.PositiveInfinity,
        };

    /// <summary>The nodes that are still away although any gradient should have ended by a date. Nobody gives them up, since their processes live.</summary>
    public static int[] NeverReturning(Experiment experiment, IEnumerable<ProcessReport> reports, DateTimeOffset date)
    {
        double wait = PolicyOf(experiment, ClusterKind.Launched).WaitForReturn + experiment.Problem.GradientTimeout;
        double earliest = date.ToUnixTimeSeconds() - wait;
        return
        [
            .. reports.SelectMany(report => report.Away).Where(away => away.Value < earliest).Select(away => away.Key).Distinct().Order(),
        ];
    }

    /// <summary>Whether no node can go on from the checkpoint of another, as a learner cannot in its own stream.</summary>
    public static bool NeedsEachNode(Experiment experiment) => experiment.Profile.IsOnline;

    private static AbsenceMode ModeOf(Experiment experiment, ClusterKind kind)
    {
        if (kind == ClusterKind.Invited || !GossipsFreely(experiment))
            return AbsenceMode.Majority;
        if (kind == ClusterKind.Endless || CanMakeUp(experiment))
            return AbsenceMode.TrainOn;
        // The members of a job pause it themselves, so a suspicion would gain nothing.
        return AbsenceMode.Majority;
    }

    /// <summary>The nodes of <c>cluster.exclude</c>. Where only the data tell how many there are, any numbers pass.</summary>
    private static IReadOnlyList<int> ExcludedBy(Experiment experiment)
    {
        if (experiment.Cluster.Exclude is not { } text)
            return [];
        int nodes = NodeCount.Of(experiment) ?? ushort.MaxValue;
        IReadOnlyList<int> excluded = NodeList.Parse(text, nodes, experiment.Place("cluster", "exclude"), $"the run has {nodes} nodes");
        return 2 * excluded.Count <= nodes ? excluded : throw experiment.Refusal("cluster.exclude", $"at most half of the {nodes} nodes");
    }

    private static bool IsOneFit(Experiment experiment) => experiment is { Profile.IsFit: true, EachModel.Count: 0 };

    /// <summary>Whether members may see partial totals, which reveal the numbers of a latecomer.</summary>
    private static bool HidesNoPart(Experiment experiment) => experiment is { Privacy: null, Exchange.Secure: not true };

    /// <summary>Whether the nodes gossip, and need no majority. A private run needs one, which knows the spent privacy.</summary>
    private static bool GossipsFreely(Experiment experiment) =>
        experiment is { Privacy: null, Serves: false, Profile: { HasServer: false, EndsByItself: false } profile }
        && (profile.IsOnGraph || profile.IsOnline);

    /// <summary>
    /// Whether a run with a result can make up for an absence in which it has trained. It must not use up a schedule of steps. If it drifts
    /// to the optimum of the others, only <c>stop.error</c> may end it: a limit of time or counts could come right after the return.
    /// </summary>
    private static bool CanMakeUp(Experiment experiment) =>
        experiment is { StepSchedule: null, Distrust: null, Profile: { IsOnGraph: true, TakesGradients: true } profile }
        && (profile.KeepsPullOfAbsent || experiment.Stop is { Time: null, Goals: null });
}
