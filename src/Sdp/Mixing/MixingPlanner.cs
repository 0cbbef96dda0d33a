using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Sdp.Algebra;
using Gossip.Sdp.InteriorPoint;
using Gossip.Topology;

namespace Gossip.Sdp.Mixing;

/// <summary>Finds the weights with which rounds of averaging converge fastest, with the proof that they do.</summary>
internal static class MixingPlanner
{
    internal const int MostNodes = 1500, MostEdges = 6000;

    /// <summary>Beyond so many nodes the last digits take many minutes, and the solver is content with <see cref="SolverOptions.LargeGap"/>.</summary>
    private const int MostExactNodes = 300;

    /// <summary>Solves the program. The plan says which gap was reached, whether or not that is what was asked for.</summary>
    /// <exception cref="InputException">the graph is not connected, or has more than 1,500 nodes or 6,000 edges</exception>
    public static MixingPlan Solve(Graph graph, MixingObjective objective, SolverOptions? options = null)
    {
        options ??= new();
        if (!(options.Gap > 0)) throw InputException.At("gap", $"{options.Gap}", "a number > 0");
        Connectivity.Require(graph, graph.Name);
        if (graph.Nodes > MostNodes || graph.Edges.Length > MostEdges)
            throw InputException.At(graph.Name, $"{graph.Nodes} nodes and {graph.Edges.Length} edges", $"at most {MostNodes} nodes and {MostEdges} edges for weights in rounds");
        MixingForm form = new(graph, objective);
        double gap = graph.Nodes > MostExactNodes ? Math.Max(options.Gap, options.LargeGap) : options.Gap;
        (Solution solution, Termination end, int iterations, _) = InteriorPointRun.Of(form, options with
        {
            Gap = gap,
            Progress = p => options.Progress?.Invoke(p with { Value = 1 - p.Value, Bound = 1 - p.Bound }),
        });
        Dense slow = LowRank.Factor(solution.Z!, 1e-14), alternating = LowRank.Factor(solution.Upper!, 1e-14);
        MixingPlan plan = new()
        {
            Graph = graph,
            Objective = objective,
            Weights = [.. solution.Rates],
            Value = Rho(graph, solution.Rates),
            Bound = 1 - form.Most(LowRank.Gram(slow), LowRank.Gram(alternating), solution.Limits.Budgets),
            Metropolis = Rho(graph, [.. graph.Edges.Select(edge => 1.0 / Math.Max(graph.Degree(edge.I), graph.Degree(edge.J)))]),
            Usual = Rho(graph, [.. MixingWeights.AsRates(graph).Rates]),
            Slow = Rows(slow),
            Alternating = Rows(alternating),
            Prices = [.. solution.Limits.Budgets],
            Iterations = iterations,
            Termination = end,
        };
        return end is Termination.OutOfIterations or Termination.Stopped ? plan
            : plan with { Termination = plan.Gap <= options.Gap ? Termination.Converged : gap > options.Gap ? Termination.OutOfIterations : Termination.Stalled };

        ImmutableArray<ImmutableArray<double>> Rows(Dense factor) =>
            [.. Enumerable.Range(0, factor.Rows).Select(k => form.Point.Graph.Expand(factor.Row(k)).ToImmutableArray())];
    }

    /// <summary>The norm of Π − Λ, from both ends of its spectrum.</summary>
    private static double Rho(Graph graph, double[] weights) => Math.Max(0, Math.Max(Largest(graph, weights, 1), Largest(graph, weights, -1)));

    /// <summary>The largest eigenvalue of ±(Π − Λ). The shift by 2 keeps the relative tolerance meaningful where ρ is 0.</summary>
    private static double Largest(Graph graph, double[] weights, int sign) => 2 - LeastEigenvalue.Settled((x, y) =>
    {
        double mean = 0;
        foreach (double v in x) mean += v / x.Length;
        for (int i = 0; i < y.Length; i++)
        {
            double next = x[i] - mean;
            foreach (Neighbour v in graph.NeighboursOf(i)) next += weights[v.Edge] * (x[v.Node] - x[i]);
            y[i] = 2 * x[i] - sign * next;
        }
    }, graph.Nodes, toTheEnd: true);
}
