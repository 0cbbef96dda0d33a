using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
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

    /// <summary>The experiment with the time that suits its rows, if it leaves that open.</summary>
    /// <param name="experiment">The experiment, with its step size.</param>
    /// <param name="read">Its problem, if that has been read; else null.</param>
    /// <param name="options">Who looks on.</param>
    /// <param name="make">Sets an experiment up.</param>
    public static Experiment Chosen(Experiment experiment, Problem? read, SetupOptions options, Func<Experiment, SetupOptions, Setup> make)
    {
        bool isOpen = experiment.Problem is { Purpose: Purposes.Predictions, Network: not null } && experiment.Source.IsDefault(TimeKey);
        // A launcher opens no GPU.
        if (!isOpen || (experiment.Trials is not null && DeviceChoice.Of(experiment) != DeviceChoice.Cpu))
            return experiment;
        if (read?.Objectives.Sum(f => (Minibatch.WholeOf(f) as IFiniteSum)?.Rows) >= ManyRows)
            return experiment;
        double usual = experiment.Stop.Time!.Value;
        List<(double Time, double Loss)> trials = [];
        for (double time = usual / Growth; time >= ShortestTime; time /= Growth)
            trials.Insert(0, (Math.Ceiling(time), LossAfter(Math.Ceiling(time))));
        if (trials.Count < 2 || trials[^1].Loss < ClearGain * trials[..^1].Min(trial => trial.Loss))
            return experiment;
        double best = trials.Where(trial => double.IsFinite(trial.Loss)).DefaultIfEmpty((usual, 0)).MinBy(trial => trial.Item2).Item1;
        string told = $"{TimeKey}: {Key.Text(best)}, since held-out rows gain nothing from a longer training";
        Experiment shorter = experiment.With(TimeKey, best) with { Choices = [.. experiment.Choices, told] };
        return experiment.Source.IsDefault("record.every") ? WithMeasurements(shorter, Math.Ceiling(best / 10)) : shorter;

        double LossAfter(double time)
        {
            options.Begin($"trial of the training time {Key.Text(time)}");
            Experiment trial = experiment.Problem.HeldOut is null ? experiment.With("problem.test", HeldOutShare) : experiment;
            using Setup setup = make(trial.With(TimeKey, time).InOneProcess(), new() { Parsed = options.Parsed, Predicts = false });
            using Runnable run = setup.Begin();
            for (double until = 0; until < time; options.Stop.ThrowIfCancellationRequested())
                run.Advance(until = Math.Min(until + ShortestTime, time));
            return run.Measure(options.Stop)["test_loss"];
        }
    }

    private static Experiment WithMeasurements(Experiment experiment, double every) =>
        experiment.With("record.every", every) with
        {
            Record = experiment.Record with { Every = every },
        };
}
