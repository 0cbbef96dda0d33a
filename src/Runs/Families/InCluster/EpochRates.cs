using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Cache;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Runs.Families.InCluster;

/// <summary>
/// The rates of an epoch: those of the experiment, or those of a plan or of links that were ordered, while all nodes are there. For what is left of the
/// graph when some are missing: optimal ones where they are to be optimal, else uniform ones, as far above or below the smallest that are proven
/// as those of all.
/// </summary>
/// <param name="experiment">The experiment.</param>
/// <param name="whole">Its rates for all nodes.</param>
/// <param name="kappa">The χ₁χ₂ that rates are planned for.</param>
/// <param name="most">The largest χ₁χ₂ that its method allows.</param>
/// <param name="ownCosts">The costs or times that these were planned for, if any.</param>
internal sealed class EpochRates(Experiment experiment, RatedGraph whole, double kappa, double most, ImmutableArray<double> ownCosts = default)
{
    /// <summary>How many times the smallest uniform rates an order may ask for: processes that drown in exchanges hear no other order.</summary>
    private const double MostTimes = 1000;

    private static readonly PlanSettings Cheapest = new();
    private readonly double _factor = experiment.Rates.Kind is RateSettings.Auto or RateSettings.Uniform
        ? Math.Max(double.IsFinite(most) ? 1 : 0, whole.TotalRate / UniformRates.Smallest(whole.Graph, kappa).TotalRate) : 1;

    /// <summary>Of a connected graph of two or more nodes, for measured costs of its edges or none, as ordered.</summary>
    public RatedGraph Of(Graph graph, ImmutableArray<double> costs, RateOrder order)
    {
        bool isWhole = graph.Nodes == whole.Graph.Nodes && graph.Edges.SequenceEqual(whole.Graph.Edges);
        if (order == RateOrder.Uniform) return UniformRates.Smallest(graph, kappa);
        if (order == RateOrder.Optimal) return Planned(graph, experiment.Rates.Plan ?? Cheapest, costs.IsDefault && isWhole ? ownCosts : costs);
        if (order.HasLinks) return order.On(graph) is not null ? Given(order, graph) : Left(graph, default);
        if (order.IsPlan) return isWhole ? Given(order, whole.Graph) : Above(graph, 1);
        return costs.IsDefault && isWhole ? whole : Left(graph, costs);
    }

    private RatedGraph Left(Graph graph, ImmutableArray<double> costs) => experiment.Rates.Plan is { } settings ? Planned(graph, settings, costs) : Above(graph, _factor);

    private RatedGraph Given(RateOrder order, Graph graph)
    {
        RatedGraph rated = order.On(graph) ?? throw InputException.At("rates", "a plan for another graph", $"a rate for each edge of {graph.Name} ({graph.Nodes} nodes, {graph.Edges.Length} edges)");
        RateValidator.Require(TimeVaryingGraph.Constant(rated), most);
        double limit = MostTimes * UniformRates.Smallest(graph, kappa).TotalRate;
        return rated.TotalRate <= limit ? rated
            : throw InputException.At("rates", FormattableString.Invariant($"a total rate of {rated.TotalRate:G6}"), FormattableString.Invariant($"at most {limit:G6}, {MostTimes:G} times the uniform rates' total"));
    }

    private RatedGraph Above(Graph graph, double factor)
    {
        RatedGraph smallest = UniformRates.Smallest(graph, kappa);
        return factor == 1 ? smallest : smallest.Scale(factor);
    }

    private RatedGraph Planned(Graph graph, PlanSettings settings, ImmutableArray<double> costs)
    {
        RateProgram program = new(graph, settings.Objective, kappa, costs);
        string? cached = PlanCache.PathFor(program, settings.Gap);
        Plan plan = (cached is not null && File.Exists(cached) ? PlanCache.Checked(cached, program, settings.Gap) : null) ?? RatePlanner.Solve(program, new(settings.Gap));
        if (cached is not null && !File.Exists(cached)) PlanCache.Keep(cached, plan);
        return new(graph, plan.AtKappa.Rates);
    }
}
