using Gossip.Core;
using Gossip.Experiments.Config.Yaml;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Yaml;
using Gossip.Objectives;

namespace Gossip.Experiments.Running;

/// <summary>
/// What checkpoints up to release 0.4.0 know of their data, graph and start. Equal fingerprints prove that these are the present ones.
/// But a fingerprint hashes computed numbers, such as the optimum, whose last bits change with the release and the processor. So
/// different fingerprints are accepted if the input files have the same hashes, and the first measurements of the run come out again
/// up to rounding. Where a checkpoint has no hashes of files, the measurements decide alone.
/// </summary>
/// <param name="Hashes">The hashes of the input files, by key; only in checkpoints of version 2.</param>
/// <param name="Fingerprint">What the run computed on.</param>
internal sealed record EarlierInputs(IReadOnlyDictionary<string, string>? Hashes, Fingerprint Fingerprint)
{
    private const double RelativeRounding = 1e-9;
    private const double AbsoluteRounding = 1e-13;

    /// <summary>Regret refers to the result of a numerical search, which has fewer exact digits.</summary>
    private const double RoundingOfRegret = 1e-7;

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

    /// <summary>Refuses to go on with other inputs than those of the checkpoint.</summary>
    public void RequireSame(Checkpoint checkpoint, Setup setup, RunFolder folder)
    {
        Experiment experiment = setup.Experiment;
        if (checkpoint.Identity is null)
            RequireSameSettings(checkpoint.Settings, experiment, folder);
        if (DifferingKey(checkpoint, experiment, setup.Fingerprint, folder) is not { } changed)
            return;
        string key = experiment.Problem.Program is not null && changed == "problem.data" ? "problem.command" : changed;
        throw InputException.At($"--resume {folder.Path}: {key}", "different contents", "the contents of the interrupted run");
    }

    private void RequireSameSettings(IReadOnlyDictionary<string, string> stored, Experiment experiment, RunFolder folder)
    {
        IReadOnlyDictionary<string, string> now = experiment.Settings();
        foreach (string key in stored.Keys.Union(now.Keys).Order(StringComparer.Ordinal))
        {
            string then = PortablePaths.Restore(Checkpoint.Find(stored, key) ?? "nothing", experiment.Folder);
            string found = Checkpoint.Find(now, key) ?? "nothing";
            // A default that is written down today need not have been, and the other way round.
            bool isUsual =
                then == "nothing"
                    ? !experiment.Source.IsGiven(key) || KnownKey.IsUsual(key, found)
                    : found == "nothing" && KnownKey.IsUsual(key, then);
            // The first release saved the state of servers and learners whatever this key said.
            bool isImplied = Hashes is null && (key, then, found) is ("record.state", "false", "true");
            if (then != found && !isUsual && !isImplied)
                throw InputException.At($"--resume {folder.Path}: {key}", $"'{found}'", $"'{then}', as in the interrupted run");
        }
    }

    /// <summary>The key whose files differ from those of the interrupted run; null if the run may continue.</summary>
    private string? DifferingKey(Checkpoint checkpoint, Experiment experiment, Fingerprint now, RunFolder folder)
    {
        if (now.DifferingKey(Fingerprint) is not { } suspect)
            return null;
        // Recorded events and a program's own hash involve no arithmetic, and a live stream cannot be read twice.
        bool isCertain = now.Clocks != Fingerprint.Clocks || experiment.Problem is { Program: not null } or { Stream.IsLive: true };
        if (isCertain)
            return suspect;
        if (Hashes is not null && Hashes.Any(stored => HashOf(experiment, stored.Key) != stored.Value))
            return suspect;
        // Secret noise cannot be repeated.
        if (experiment.HasSecretNoise)
            return checkpoint.HasHashes ? null : suspect;
        return BeginsAlike(checkpoint, experiment, folder) ? null : suspect;
    }

    /// <summary>The hash of a key's files, as checkpoints of version 2 have it.</summary>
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
            if (!s_compared.All(column => Agree(column, then[column], now[column])))
                return false;
        }
        return recorded.Count > 0;
    }

    private static bool Agree(string column, double then, double now)
    {
        double relative = column.EndsWith("regret", StringComparison.Ordinal) ? RoundingOfRegret : RelativeRounding;
        return double.IsNaN(then) || Math.Abs(then - now) <= relative * Math.Abs(then) + AbsoluteRounding;
    }
}
