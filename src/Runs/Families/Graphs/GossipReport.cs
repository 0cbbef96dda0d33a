using Gossip.Experiments.Running;
using Gossip.Methods;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Graphs;

/// <summary>What the report of nodes on a graph tells.</summary>
internal static class GossipReport
{
    /// <summary>The facts as people read them.</summary>
    public static IEnumerable<ReportEntry> Facts(GossipSetup setup, Summary summary) =>
    [
        .. summary.Dispatch?.Facts() ?? [],
        .. summary.Sparsity is { } kept ? [new("coefficients", $"{kept}")] : (ReportEntry[])[],
        .. Summaries.OfModel(summary, "of the mean x̄ of the nodes' models"),
        new("error", Display.Number(summary.Error), "mean squared distance to the optimum, relative to the start"),
        new("F(x̄) − F(x*)", Display.Number(summary.Suboptimality)),
        new("consensus distance", Display.Number(summary.ConsensusDistance), "(1/n) Σ|xᵢ − x̄|²"),
        new("time", Display.Number(summary.Time), setup.Rounds is not null ? "rounds" : setup.Machines.TimesGradients ? "1 is one expected tick per node; a busy node drops ticks" : setup.Definition.Method.TakesGradients ? "1 is one expected gradient per node" : "the unit of the edges' rates"),
        .. (setup.Experiment.HasSimulatedMachines || setup.Experiment.Nodes.Speed is not null || !setup.Experiment.Overlaps) && summary.SimulatedTime is { } time ? [new("simulated time", Display.Number(time), "1 is a gradient on a node of speed 1")] : (ReportEntry[])[],
        .. summary.SimulatedSeconds is { } seconds ? [new("simulated seconds", Display.Number(seconds), "on a cluster with these gradients and links")] : (ReportEntry[])[],
        new("gradients", Display.Count(summary.Gradients), setup.Options.Is(Traits.Dual) ? "each an exact solve of the node's dual problem" : setup.Rounds is { Method.IsLinear: false } ? "evaluations of the nodes' objectives: gradients or values" : ""),
        new("exchanges", Display.Count(summary.Communications), setup.Rounds is null ? "one vector each way" : "one per edge and gossip step"),
        new("bytes sent", Display.Count(summary.BytesSent)),
        new("proven rate", summary.ProvenRate is { } proven ? Display.Number(proven) : "none", "of −d ln(error)/dt"),
        .. setup.Forecast is { } forecast && summary.ForecastRate is { } expected ? [new("predicted rate", Display.Number(expected), How(setup, forecast))] : (ReportEntry[])[],
        new("measured rate", summary.ConvergenceRate is { } measured ? Display.Number(measured) : setup.KnowsOptimum ? "the run is too short" : "none"),
        new("μ, L", $"{Display.Number(summary.Mu)}, {Display.Number(summary.L)}", "strong convexity and smoothness of the nodes' objectives"),
        new("χ₁, χ₂", $"{Display.Number(summary.Chi1)}, {Display.Number(summary.Chi2)}", setup.Schedule.IsBounded ? "upper bounds, for the edge rates" : setup.Schedule.Chi2IsExact ? "of the edge rates" : "of the edge rates; χ₂ is an upper bound"),
        new("total rate", Display.Number(summary.TotalRate), "expected exchanges per unit of time"),
        .. summary is { BusiestNode: { } load, BusiestNodeId: { } node } ? [new("busiest node", Display.Number(load), $"B: the time that node {setup.Schedule.Graphs[0].Graph.NameOf(node)} spends on exchanges for each gradient{(summary.Cluster is null ? "" : ", as measured")}")] : (ReportEntry[])[],
        .. setup.Plans.Select(Summaries.OfPlan),
        new("nodes, edges, dimension", $"{Display.Count(summary.Nodes)}, {Display.Count(summary.Edges)}, {Display.Count(summary.Dimension)}"),
        new("optimum's residual", Display.Number(summary.OptimumResidual), setup.Problem.Term is null ? "|∇F(x*)|" : "of a proximal gradient step at x*"),
        Summaries.Speed(summary, "events"),
    ];

    private static string How(GossipSetup setup, Forecast forecast) =>
        $"computed from the method's matrices{(forecast.IsQuadratic ? "" : " and the Hessians at the optimum")}{(setup.Machines.IsUneven ? ", for nodes of speed 1 without downtime" : "")}{(setup.Machines.TimesGradients ? ", as if gradients took no time" : "")}";
}
