using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Objectives;

namespace Gossip.Experiments.Running;

/// <summary>
/// Decides whether an interrupted run had the present data, graph and start. Equal fingerprints prove it. But a fingerprint hashes
/// computed numbers, such as the optimum, whose last bits change with the release and the processor. So different fingerprints are
/// accepted if the input files have the same hashes, and the first measurements of the run come out again up to rounding.
/// Checkpoints of earlier releases have no hashes of files: for them, the measurements decide alone.
/// </summary>
internal static class SameInputs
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

    /// <summary>The key whose files differ from those of the interrupted run; null if the run may continue.</summary>
    public static string? DifferingKey(Checkpoint checkpoint, Experiment experiment, Fingerprint now, RunFolder folder)
    {
        if (now.DifferingKey(checkpoint.Fingerprint) is not { } suspect)
            return null;
        // Recorded events and a program's own hash involve no arithmetic, and a live stream cannot be read twice.
        bool isCertain =
            now.Clocks != checkpoint.Fingerprint.Clocks || experiment.Problem is { Program: not null } or { Stream.IsLive: true };
        if (isCertain)
            return suspect;
        if (checkpoint.Inputs is { } then && then.Any(stored => HashOf(experiment, stored.Key) != stored.Value))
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
