using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Sweeps;

/// <summary>Runs one cell on the thread that asks for it, without a folder of its own: the same numbers as <see cref="Runner"/>.</summary>
internal static class CellRun
{
    /// <summary>What is compared where nobody says it: the first of these that is measured.</summary>
    internal static readonly string[] Usual = ["relative_squared_distance", "regret", "loss"];

    /// <summary>What the cell came to. Throws <see cref="InputException"/> where it cannot run, and <see cref="OperationCanceledException"/> where it was stopped.</summary>
    public static CellResult Of(Sweep sweep, SweepCell cell, SharedProblems shared, KnownCells? known, CellResult? before, CancellationToken stop)
    {
        Experiment experiment = sweep.Experiment(cell);
        SupportTable.Require(experiment, RunsOn.OneProcess);
        using Setup setup = Setup.Of(experiment, new() { Problems = shared, Predicts = false, Stop = stop });
        CellResult result = known?.Of(sweep, setup, () => Run(sweep, setup, before, stop)) ?? Run(sweep, setup, before, stop);
        // these name the cell's own files and graphs, so they do not come from the cache
        return result with { Notes = setup.Warnings };
    }

    private static CellResult Run(Sweep sweep, Setup setup, CellResult? before, CancellationToken stop)
    {
        Experiment experiment = setup.Experiment;
        using Session session = new(setup);
        if (before?.Rows is { } rows) session.Runnable.StartFrom(rows);
        StopReason reason = session.Run(stop);
        if (reason == StopReason.Interrupted) throw new OperationCanceledException();
        Outcome outcome = session.Outcome(reason, stop);
        Summary summary = Summaries.Of(setup, outcome, "", stop);
        Column measure = sweep.Measure ?? Column.Of(Usual.First(name => session.Points.Any(p => double.IsFinite(p[name]))));
        if (!session.Points.Any(p => double.IsFinite(p[measure.Name])))
            throw InputException.At("measure", $"'{measure.Key}', which this run does not have", $"another of {string.Join(", ", Sweep.Measures.Where(m => m != measure).Select(m => m.Key))}");
        CellResult result = CellResult.Of(summary, measure, sweep.Target ?? (measure.Name == "relative_squared_distance" ? experiment.Stop.Error : experiment.Stop.GoalOf(measure)), [.. session.Points.Select(p => CurvePoint.Of(p, measure))]);
        string?[] ofEnd = [reason == StopReason.Diverged ? $"the run {summary.Outcome}" : null, session.Runnable.LastNote];
        result = result with
        {
            Warnings = [.. Summaries.Cautions(setup, outcome, summary).Concat(ofEnd.OfType<string>()).Except(setup.Warnings)],
            BusiestNode = summary.BusiestNode ?? setup.BusiestLoad(summary),
            NodeCurves = NodeBand.CurvesOf(session.Points),
        };
        return sweep.Penalties?.Add(result, setup, session.Runnable) ?? result;
    }
}
