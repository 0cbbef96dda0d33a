using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;

namespace Gossip.Runs.Stored;

/// <summary>
/// Continues a simulation that was interrupted under earlier rules. It goes on exactly if its first measurements come out again, up to
/// rounding. Otherwise today's rules give another problem, and a new run starts from its model.
/// </summary>
internal static class StoredSimulation
{
    private const double RelativeRounding = 1e-9;
    private const double AbsoluteRounding = 1e-13;

    /// <summary>Regret refers to the result of a numerical search, which has fewer exact digits.</summary>
    private const double RoundingOfRegret = 1e-7;

    private const double RoundingOfFloat32 = 1e-4;

    /// <summary>The columns that have meant the same in every release.</summary>
    private static readonly string[] s_compared =
    [
        "time",
        "gradients",
        "exchanges",
        "mean_squared_distance",
        "consensus_distance",
        "loss",
        "test_loss",
        "regret",
        "dynamic_regret",
    ];

    /// <summary>Whether a run can go on from the state in its checkpoint.</summary>
    /// <exception cref="InputException">The inputs are not those of the interrupted run.</exception>
    public static bool GoesOnExactly(Checkpoint checkpoint, Setup setup, RunFolder folder)
    {
        Experiment experiment = setup.Experiment;
        int edition = StoredIdentity.EditionOf(checkpoint.Identity) ?? Releases.Last;
        Difference? difference = checkpoint.Earlier is { Settings: not null } ? null : checkpoint.DifferenceOf(setup);
        bool hasOtherRules = edition < Releases.Last || HasNewLevel(checkpoint, setup);
        if (difference is not null && (!hasOtherRules || difference.Part.Kind != PartKind.Built))
            throw difference.Refusal($"--resume {folder.Path}", "without --resume, a new run begins");
        checkpoint.Earlier?.RequireSame(setup, folder);
        if (!hasOtherRules)
            return true;
        int ofPresentLearner = experiment.Graph.Specs.Count > 0 ? Releases.OfPresentLearners : Releases.OfPresentLoneLearner;
        // Earlier rules did not wait for absent nodes, which the first measurements need not show.
        bool hasOtherHistory = experiment is { IsAdaptive: true, Nodes.Downtime: not null };
        bool hasOtherState =
            (experiment.Profile.KeepsLatestModels && edition == Releases.OfOtherLatestModels)
            || (LiveDefaults.LearnsFile(experiment) && edition < ofPresentLearner);
        // New runs of these methods take other steps today. A fit's state suits any steps, and a table of latest models brings its rule.
        bool bringsItsSteps = experiment.Profile.EndsByItself || experiment.Profile.KeepsLatestModels;
        bool isSameProblem = bringsItsSteps && checkpoint.Earlier?.Fingerprint == setup.Fingerprint;
        if (difference is not null || hasOtherState || hasOtherHistory)
            return false;
        return isSameProblem || !CanRepeat(experiment) || BeginsAlike(checkpoint, experiment, folder);
    }

    /// <summary>Copies the stored run aside, and returns the experiment of the run that replaces it once it is set up.</summary>
    /// <exception cref="InputException">The run is private.</exception>
    public static Experiment Restarted(Experiment experiment, RunFolder folder, RunOptions options)
    {
        const string Cause = "an earlier release began this run, and today's rules give another problem for its present inputs";
        if (experiment.Privacy is not null)
            throw new InputException(
                $"--resume {folder.Path}: {Cause}; finish it with that release, since a new run would spend its privacy again"
            );
        string aside = UnfinishedRun.SetResultAside(folder, staying: [.. folder.Files()]);
        Experiment? started = FromModel(experiment, Path.GetFullPath(folder[aside]));
        string how = started is null ? "it begins anew, since it has no model that suits" : "it goes on from its model";
        options.Notice?.Invoke($"{Cause}; {how}, and its files are kept in {Path.Combine(options.Folder, aside)}");
        return started ?? experiment;
    }

    /// <summary>The experiment with the start that <see cref="Restarted"/> has given the run in a folder; null for any other run.</summary>
    public static Experiment? AsRestarted(Experiment experiment, RunFolder folder)
    {
        if (!Directory.Exists(folder[UnfinishedRun.Earlier]) || !File.Exists(folder[RunFolder.Experiment]))
            return null;
        Experiment stored = Experiment.Read(folder[RunFolder.Experiment]);
        FileInfo model = new(stored.Locate(stored.Start.From));
        bool isAside =
            model.Directory is { Parent: { } above } aside
            && UnfinishedRun.IsAside(aside.Name)
            && Path.GetRelativePath(folder.Path, above.FullName) == ".";
        return isAside ? StartingFrom(experiment, model.FullName) : null;
    }

    /// <summary>A live stream cannot be read twice, secret noise cannot be repeated, and a program may have a state of its own.</summary>
    public static bool CanRepeat(Experiment experiment) =>
        experiment is { HasSecretNoise: false, Problem: { Program: null, Stream: null or { IsLive: false } } };

    /// <summary>The learners of all earlier releases had no level for the filled gaps of a formula's truth values.</summary>
    private static bool HasNewLevel(Checkpoint checkpoint, Setup setup) =>
        StoredIdentity.EditionOf(checkpoint.Identity) is not null
        && setup is { Experiment.Problem.Stream: not null, Features.Matrix: { } matrix }
        && matrix.Formula.Truths.Any(matrix.Fills.ContainsKey);

    private static Experiment StartingFrom(Experiment experiment, string model) =>
        experiment.With(new Change("start.from", YamlText.Flow(model), "--resume"));

    private static Experiment? FromModel(Experiment experiment, string folder)
    {
        string[] models = [Path.Combine(folder, RunFolder.Model), Path.Combine(folder, RunFolder.Parameters)];
        if (Array.Find(models, File.Exists) is not { } model)
            return null;
        try
        {
            Experiment started = StartingFrom(experiment, model);
            Setup.Of(started, new() { Predicts = false }).Dispose();
            return started;
        }
        catch (InputException)
        {
            return null;
        }
    }

    /// <summary>Runs the experiment until its second measurement, and compares with metrics.csv.</summary>
    private static bool BeginsAlike(Checkpoint checkpoint, Experiment experiment, RunFolder folder)
    {
        using Setup setup = Setup.Of(experiment.InOneProcess(), new() { Folder = folder, Predicts = false });
        List<Row> recorded = [.. checkpoint.Recorded(folder, setup.Columns).Take(2)];
        using Runnable run = setup.Begin();
        foreach (Row then in recorded)
        {
            if (then.Time > run.Time)
                run.Advance(then.Time);
            Row now = run.Measure(default);
            if (!s_compared.All(column => double.IsNaN(then[column]) || Agree(experiment, column, then[column], now[column])))
                return false;
        }
        return recorded.Count > 0;
    }

    /// <summary>Whether two numbers of a column differ by rounding alone.</summary>
    public static bool Agree(Experiment experiment, string column, double then, double now)
    {
        double relative =
            experiment.Problem is { IsSingle: true } or { Network: not null } ? RoundingOfFloat32
            : column.EndsWith("regret", StringComparison.Ordinal) ? RoundingOfRegret
            : RelativeRounding;
        return Math.Abs(then - now) <= relative * Math.Abs(then) + AbsoluteRounding;
    }
}

/// <summary>What checkpoints of the versions 1 to 3 know of their inputs.</summary>
/// <param name="Settings">The keys of the experiment, by their names of today; null in version 3, which has an identity.</param>
/// <param name="Hashes">The hashes of the input files, by key; only in version 2.</param>
/// <param name="Fingerprint">What the run computed on. Its last bits change with the release and the processor.</param>
internal sealed record EarlierInputs(
    IReadOnlyDictionary<string, string>? Settings,
    IReadOnlyDictionary<string, string>? Hashes,
    Fingerprint Fingerprint
)
{
    public bool IsOfFirstVersion => Settings is not null && Hashes is null;

    /// <summary>Refuses inputs that differ for certain.</summary>
    public void RequireSame(Setup setup, RunFolder folder)
    {
        Experiment experiment = setup.Experiment;
        if (Settings is not null)
            RequireSameSettings(Settings, experiment, folder);
        Fingerprint now = setup.Fingerprint;
        if (now.DifferingKey(Fingerprint) is not { } suspect)
            return;
        // Recorded events and a program's own hash involve no arithmetic. Only the files can vouch for a run with secret noise.
        bool isCertain =
            now.Clocks != Fingerprint.Clocks
            || experiment.Problem is { Program: not null } or { Stream.IsLive: true }
            || (experiment.HasSecretNoise && IsOfFirstVersion)
            || Hashes?.Any(stored => HashOf(experiment, stored.Key) != stored.Value) == true;
        string key = experiment.Problem.Program is not null && suspect == "problem.data" ? "problem.command" : suspect;
        if (isCertain)
            throw InputException.At($"--resume {folder.Path}: {key}", "different contents", "the contents of the interrupted run");
    }

    /// <summary>The hash of a key's files, as version 2 has it.</summary>
    private static string? HashOf(Experiment experiment, string key)
    {
        string value = experiment.Settings().GetValueOrDefault(key, "");
        IEnumerable<string> files =
            key == "problem.data"
                ? DataSource.Find(experiment.Locate(value)).Files
                : value.Split(", ").Append(value).Distinct().Select(name => Path.Combine(experiment.Folder, name));
        FileHashes hashes = new();
        return hashes.Of(files.Where(file => hashes.Of(file) is not null));
    }

    private void RequireSameSettings(IReadOnlyDictionary<string, string> settings, Experiment experiment, RunFolder folder)
    {
        DeclaredKeys keys = experiment.Source.Declared;
        IReadOnlyDictionary<string, string> now = OpenKeys.AllValues(experiment);
        IEnumerable<KeyValuePair<string, string>> usual = StoredDefaults.Of(experiment).Where(each => now.ContainsKey(each.Key));
        Dictionary<string, string> stored = [];
        foreach ((string key, string value) in usual.Concat(settings))
            stored[keys.ShortForm(key)] = value;
        foreach (string key in stored.Keys.Union(now.Keys).Order(StringComparer.Ordinal))
        {
            string? then = stored.TryGetValue(key, out string? value) ? PortablePaths.Restore(value, experiment.Folder) : null;
            string? found = now.GetValueOrDefault(key);
            // A default that is written down today need not have been, and the other way round.
            bool isSame =
                then is null ? experiment.Source.IsOpen(keys.LongForm(key)) || OpenKeys.IsUsual(experiment, key, found!)
                : found is null ? WasIdle(key, then)
                : then == found || OpenKeys.Respelt(experiment, key, then) == found;
            // The first release saved the state of servers and learners in any case, and took live lines as they came.
            bool wasIgnored =
                IsOfFirstVersion
                && (key == "record.state" || (key is "problem.standardise" or "problem.bias" or "problem.scale" && IsLive(experiment)));
            if (!isSame && !wasIgnored)
                throw InputException.At(
                    $"--resume {folder.Path}: {key}",
                    $"'{found ?? "nothing"}'",
                    $"'{then ?? "nothing"}', as in the interrupted run"
                );
        }

        bool WasIdle(string key, string value) =>
            KnownKey.IsUsual(key, value)
            || StoredDefaults.Of(experiment).GetValueOrDefault(key) == value
            || StoredDefaults.WasIgnored(experiment, key, value);

        static bool IsLive(Experiment experiment) => experiment.Problem.Stream is { IsLive: true };
    }
}
