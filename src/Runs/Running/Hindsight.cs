using Gossip.Experiments.Running;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>
/// Adds to a finished run what takes many times longer than the run itself: whom it is compared with. The run is then played again beside them,
/// and replaces the first. Until then the folder holds the first, whole, with a checkpoint from which the search can begin another day.
/// </summary>
internal static class Hindsight
{
    /// <summary>The run with its comparators; as it is where there are none to look for, or where somebody ends the search.</summary>
    public static RunResult Add(Setup setup, Session session, RunResult run, RunFolder folder, RunOptions options)
    {
        if (!setup.LacksComparators || run.Summary.StopReason == StopReason.Interrupted) return run;
        session.SaveTo(folder);
        try
        {
            setup.Compare(new() { Told = options.Planning, Stop = options.Stop });
            using Session again = new(setup) { Progressed = options.Progress ?? (_ => { }) };
            StopReason reason = again.Run(options.Stop);
            options.Stop.ThrowIfCancellationRequested();
            Core.AtomicFile.WriteLines(folder[RunFolder.Metrics], setup.Columns.Lines(again.Points));
            Summary summary = again.Finish(reason, folder, options, (to, stop) => RunOutput.Leave(setup, again, reason, to, options, stop));
            return new(summary, again.Points);
        }
        catch (OperationCanceledException)
        {
            options.Notice?.Invoke($"regret is left out, as the search for the best fixed points was interrupted; gossip run --resume {options.Folder} adds it");
            return run;
        }
    }
}
