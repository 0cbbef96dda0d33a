using Gossip.Core;
using Gossip.Experiments.Online;
using Gossip.Experiments.Running;
using Gossip.Objectives;

namespace Gossip.Experiments.Families.Online;

/// <summary>
/// Says that a learner's model is worse than a fit of all its rows. A learner only promises a small regret, so this concerns files that
/// ask for the usual fit by <c>problem.free-intercept</c>.
/// </summary>
internal static class FarFromPooled
{
    /// <summary>A sentence if the learner has played all its rounds, and its model of d numbers is that far off; else null.</summary>
    public static string? Advice(OnlineSetup setup, Outcome run, double[] model, CancellationToken stop)
    {
        if (run.Reason != StopReason.Rounds || setup.Table is not { } table)
            return null;
        if (setup.Experiment is not { Privacy: null, Problem: { FreeIntercept: true, Stream: { FeatureRotation: 0, OfRows: { } loss } } })
            return null;
        int classes = loss.Labels == Labels.Vectors ? table.Table.Outputs : table.Features.Classes.Count;
        Problem pooled = new([loss.Of(table.Table, 0, classes)], double.NaN, double.NaN) { OfRows = loss };
        double excess = FarFromOptimum.Excess(pooled, model, double.PositiveInfinity, stop);
        return FarFromOptimum.IsBeyondChance(pooled, pooled.Value(Padding.Copy(model)) - excess, excess)
            ? $"the model is far from the fit of all rows, whose loss is lower by at least {NumberFormat.Number(excess)}; "
                + (setup.Tables is null ? "more problem.stream.passes may help" : "learners give every file the same weight")
                + ", and 'gossip new' without --method writes that fit"
            : null;
    }
}
