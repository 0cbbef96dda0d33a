using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Tests;

/// <summary>Interrupts a run from its own reports of progress, so that nothing races against the run's end.</summary>
internal static class Midway
{
    /// <summary>Runs an experiment in this process, and stops it as a signal would, after the slice that reaches a time.</summary>
    public static void Stop(Experiment experiment, RunOptions options, double at)
    {
        // A run reports only if some time has passed since its start or its last report. With these pauses, it reports every slice.
        StopWhen(experiment, options with { Planning = PauseAtStart }, HasArrived);

        static void PauseAtStart(string phase)
        {
            if (phase == "measuring the start")
                Pause();
        }

        bool HasArrived(double time)
        {
            Pause();
            return time >= at;
        }

        static void Pause() => Thread.Sleep(TimeSpan.FromSeconds(0.6 * SliceLength.Seconds));
    }

    /// <summary>Continues an interrupted run without an end, and stops it again at least some units later.</summary>
    public static void Resume(string folder, double units, params string[] changes)
    {
        double? first = null;
        Experiment stored = Experiment.Read(Path.Combine(folder, RunFolder.Experiment), changes);
        StopWhen(stored, new() { Folder = folder, Resume = true }, time => time >= (first ??= time) + units);
    }

    private static void StopWhen(Experiment experiment, RunOptions options, Func<double, bool> isDue)
    {
        using CancellationTokenSource stop = new();
        RunResult? result = Runner.Run(experiment, options with { Stop = stop.Token, Progress = Look });
        result.ShouldNotBeNull().Summary.StopReason.ShouldBe(StopReason.Interrupted);

        void Look(Progress progress)
        {
            if (isDue(progress.Time))
                stop.Cancel();
        }
    }
}
