using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Online;

/// <summary>
/// Says that a learner's model is worse than a fit of all its rows. A learner only promises a small regret, so this concerns files that
/// ask for the usual fit by <c>problem.free-intercept</c>.
/// </summary>
internal static class FarFromPooled
{
    /// <summary>With fewer rows for each column, the fit without a penalty overfits.</summary>
    private const int LeastRowsPerColumn = 10;

    /// <summary>A sentence if the learner has played all its rounds, and its model of d numbers is that far off; else null.</summary>
    /// <remarks>Where its <paramref name="export"/> cuts cells, that fit would follow these, and is no better advice.</remarks>
    public static string? Advice(OnlineSetup setup, Outcome run, double[] model, CancellationToken stop, TableExport? export = null)
    {
        if (run.Reason != StopReason.Rounds || setup.Table is not { } table)
            return null;
        if (setup.Experiment is not { Privacy: null, Problem: { FreeIntercept: true, Stream: { FeatureRotation: 0, OfRows: { } loss } } })
            return null;
        // The live learner is right to stay away from a fit that overfits, or that forgets the rows of its start.
        bool isWide = table.Table.Rows < LeastRowsPerColumn * (long)table.Table.Width;
        if (setup.Method is TableMethod && (isWide || setup.Experiment.Start.IsModel))
            return null;
        int classes = loss.Labels == Labels.Vectors ? table.Table.Outputs : table.Features.Classes.Count;
        Problem pooled = new([loss.Of(table.Table, 0, classes)], double.NaN, double.NaN) { OfRows = loss };
        double excess = FarFromOptimum.Excess(pooled, model, double.PositiveInfinity, stop);
        return IsBeyondChance(pooled, pooled.Value(Padding.Copy(model)) - excess, excess) && export?.CutsCells() != true
            ? $"the model is far from the fit of all rows, whose loss is lower by at least {NumberFormat.Number(excess)}; "
                + (setup.Tables is null ? "more problem.stream.passes may help" : "learners give every file the same weight")
                + ", and 'gossip new' without --method writes that fit"
            : null;
    }

    /// <summary>Whether an excess loss is larger than the one that sampling the rows causes, which is d/2 in log-likelihood.</summary>
    private static bool IsBeyondChance(Problem problem, double? loss, double excess)
    {
        if (GlmFamily.Of(problem.OfRows) is not { } family)
            return false;
        double rows = problem.Objectives.Select(Minibatch.WholeOf).OfType<IFiniteSum>().Sum(f => (double)f.Rows);
        double scale = family.HasDispersion ? 2 * loss ?? double.NaN : 1;
        return rows * excess / scale > problem.Dimension / 2.0 && excess > 1e-3 * Math.Abs(loss ?? 0);
    }
}
