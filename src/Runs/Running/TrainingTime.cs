using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Building;
using Gossip.Runs.Config;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Running;

/// <summary>
/// Shortens the usual training of a network on a small table, which it would learn by heart. Shorter trials are scored on held-out rows,
/// and the run then trains on all rows for as long as the best of them.
/// </summary>
internal static class TrainingTime
{
    private const string TimeKey = "stop.time";

    /// <summary>The usual training passes about ten times over so many rows, which is too seldom to learn them by heart.</summary>
    private const int ManyRows = 25_000;

    /// <summary>Each trial is so many times as long as the one before, and the run is as much longer than the last.</summary>
    private const int Growth = 4;

    private const double ShortestTime = 4;

    /// <summary>If the last trial lowers the loss by this factor, a longer run will gain too.</summary>
    private const double ClearGain = 0.8;

    private const double HeldOutShare = 0.2;

    /// <summary>The most further draws of held-out rows.</summary>
    private const int MostDraws = 4;

    /// <summary>Whether the user has left the length of a network's training open. A private run may score no rows.</summary>
    public static bool IsOpen(Experiment experiment) =>
        experiment is { Problem: { Purpose: Purposes.Predictions, Network: not null }, Privacy: null }
        && experiment.Source.IsDefault(TimeKey)
        && !experiment.Source.Has("stop.rounds");

    /// <summary>The experiment with the time that suits its rows, if it leaves that open.</summary>
    public static Experiment Chosen(Experiment experiment, SetupOptions options)
    {
        // A launcher opens no GPU.
        bool isOnOtherDevice = experiment.Trials is not null && DeviceChoice.Of(experiment) != DeviceChoice.Cpu;
        return IsOpen(experiment) && !isOnOtherDevice ? With(experiment, Best(experiment, options)) : experiment;
    }

    /// <summary>The best time for a table of which the experiment has a part. The whole bears as many passes as the part.</summary>
    /// <param name="experiment">The experiment, with its step size.</param>
    /// <param name="options">Who looks on.</param>
    /// <param name="parts">The number of such parts in the table.</param>
    public static double Best(Experiment experiment, SetupOptions options, int parts = 1)
    {
        double usual = experiment.Stop.Time!.Value;
        SetupOptions alone = new() { Parsed = options.Parsed ?? new(), Predicts = false };
        if (parts * Tuning.Tables(experiment, alone).Nodes.Sum(table => (long)table.Rows) >= ManyRows)
            return usual;
        List<(double Time, double Loss)> trials = [];
        for (double time = usual / Growth; time >= ShortestTime; time /= Growth)
            trials.Insert(0, (Math.Ceiling(time), LossAfter(Math.Ceiling(time), draw: 0)));
        if (trials.Count < 2 || !trials.Exists(trial => double.IsFinite(trial.Loss)))
            return usual;
        if (trials[^1].Loss < ClearGain * trials[..^1].Min(trial => trial.Loss))
            return usual;
        int best = trials.Index().Where(trial => double.IsFinite(trial.Item.Loss)).MinBy(trial => trial.Item.Loss).Index;
        // Few held-out rows may favour too long a training by chance, so the next shorter one is tried on other rows too.
        int draws = (int)Math.Min(MostDraws, usual / Growth / trials[best].Time);
        return trials[Math.Max(0, best - 1)..(best + 1)].Where(trial => double.IsFinite(trial.Loss)).MinBy(OverAllDraws).Time;

        double OverAllDraws((double Time, double Loss) trial) =>
            best == 0 ? trial.Loss : trial.Loss + Enumerable.Range(1, draws).Sum(draw => LossAfter(trial.Time, draw));

        double LossAfter(double whole, int draw)
        {
            double time = Math.Ceiling(whole / parts);
            options.Begin($"trial of the training time {Key.Text(time)}");
            // Another seed holds out other rows than those that the user will judge the model by.
            ulong seed = experiment.Seed + (ulong)draw + (experiment.Problem.TestShare is null ? 0UL : 1);
            Experiment trial = experiment.With("seed", seed).With("problem.test", HeldOutShare).With(TimeKey, time);
            using Setup setup = Setup.AsGiven(trial.InOneProcess(), alone);
            using Runnable run = setup.Begin();
            for (double until = 0; until < time; options.Stop.ThrowIfCancellationRequested())
                run.Advance(until = Math.Min(until + ShortestTime, time));
            return run.Measure(options.Stop)["test_loss"];
        }
    }

    /// <summary>The experiment with a time that trials have found.</summary>
    public static Experiment With(Experiment experiment, double time)
    {
        if (time == experiment.Stop.Time)
            return experiment;
        string told = $"{TimeKey}: {Key.Text(time)}, since held-out rows gain nothing from a longer training";
        Experiment shorter = experiment.With(TimeKey, time) with { Choices = [.. experiment.Choices, told] };
        return experiment.Source.IsDefault("record.every") ? WithMeasurements(shorter, Math.Ceiling(time / 10)) : shorter;
    }

    private static Experiment WithMeasurements(Experiment experiment, double every) =>
        experiment.With("record.every", every) with
        {
            Record = experiment.Record with { Every = every },
        };
}
