using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Objectives.Losses;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>
/// From the members that are there to the epoch that follows: the part of the graph between them, mended where what is
/// missing has cut it, with rates and constants of its own. The same members give the same epoch at every process.
/// </summary>
internal sealed class ViewPlanner
{
    private readonly Graph _graph;
    private readonly Func<Graph, ImmutableArray<double>, RateOrder, RatedGraph> _rate;
    private readonly Func<double, double, LinearMethod> _method;
    private readonly int _dimension;

    /// <summary>A planner over the experiment's whole graph.</summary>
    /// <param name="graph">The graph when everybody is there.</param>
    /// <param name="rate">Gives a connected graph of two or more nodes its rates, for costs of its edges or none, as ordered.</param>
    /// <param name="method">The method for a χ₁ and a χ₂.</param>
    /// <param name="dimension">d.</param>
    public ViewPlanner(Graph graph, Func<Graph, ImmutableArray<double>, RateOrder, RatedGraph> rate, Func<double, double, LinearMethod> method, int dimension) =>
        (_graph, _rate, _method, _dimension) = (graph, rate, method, dimension);

    /// <inheritdoc cref="LiveRun.PoolingOf"/>
    public Func<IReadOnlyList<int>, Pooling> PoolingOf { get; init; } = _ => Pooling.None;

    /// <inheritdoc cref="LiveRun.PooledMethod"/>
    public Func<Pooling, double, double, LinearMethod>? PooledMethod { get; init; }

    /// <inheritdoc cref="LiveRun.SafeMethod"/>
    public Func<Pooling, double, double, LinearMethod>? SafeMethod { get; init; }

    /// <inheritdoc cref="MembershipView.Seed"/>
    public ulong Seed { get; init; }

    /// <summary>The whole graph.</summary>
    public Graph Graph => _graph;

    /// <summary>The epoch of the given incarnations, one per node, 0 where a node is absent, under measured costs if there are any, with other rates or links if they were ordered. The nodes that are away still count in its objective.</summary>
    public MembershipView Of(ImmutableArray<uint> incarnations, CostTable? table = null, RateOrder? order = null, ImmutableArray<int>? away = null, bool isSafe = false)
    {
        ImmutableArray<int> kept = away ?? [];
        order ??= RateOrder.Own;
        if (table is null || !FollowsCosts(order)) table = CostTable.None;
        ulong id = kept.Aggregate(Id(incarnations, table, order) + (isSafe ? 1UL : 0), (hash, node) => CounterStream.Mix(hash + (ulong)node));
        int[] members = [.. Enumerable.Range(0, _graph.Nodes).Where(i => incarnations[i] != 0)];
        Graph whole = SurvivingSubgraph.Of(order.LinksOn(_graph), i => incarnations[i] != 0);
        Pooling pooling = PoolingOf([.. members.Concat(kept).Order()]);
        Func<double, double, LinearMethod> method = isSafe ? (chi1, chi2) => SafeMethod!(pooling, chi1, chi2)
            : pooling == Pooling.None ? _method : (chi1, chi2) => PooledMethod!(pooling, chi1, chi2);
        if (members.Length < 2) return new(id, incarnations, RatedGraph.Uniform(whole, 0), method(1, 1), _dimension) { Away = kept, IsSafe = isSafe, Pooling = pooling, Seed = Seed };

        (RatedGraph rated, Spectrum spectrum) = Rate(whole, members, table, order);
        return new(id, incarnations, rated, method(spectrum.Chi1, spectrum.Chi2), _dimension)
        {
            Away = kept,
            IsSafe = isSafe,
            Chi1 = spectrum.Chi1,
            CostVersion = table.Version,
            Pooling = pooling,
            Seed = Seed,
            Admitted = new(whole.Nodes, Admitted(whole, table).Select(e => whole.Edges[e]), whole.Name),
        };
    }

    /// <summary>Whether measured costs count under an order. Given rates and links stay as they are given.</summary>
    public static bool FollowsCosts(RateOrder order) => order == RateOrder.Own || order == RateOrder.Optimal;

    /// <summary>The rates of a graph between two or more members, with their spectrum. Edges that the table leaves out have the rate 0.</summary>
    public (RatedGraph Rated, Spectrum Spectrum) Rate(Graph graph, IReadOnlyList<int> members, CostTable table, RateOrder order)
    {
        // rates are a matter of the members alone: absent nodes would make the graph look unconnected
        int[] place = new int[_graph.Nodes];
        for (int k = 0; k < members.Count; k++) place[members[k]] = k;
        int[] edges = Admitted(graph, table);
        ImmutableArray<double> costs = default;
        if (table.IsWeighted)
        {
            char[] levels = LevelsOf(graph, table);
            double least = CostTable.Seconds(levels.Min());
            costs = [.. edges.Select(e => CostTable.Seconds(levels[e]) / least)];
        }
        RatedGraph dense = _rate(new(members.Count, edges.Select(e => Edge.Between(place[graph.Edges[e].I], place[graph.Edges[e].J])), _graph.Name), costs, order);
        double[] rates = new double[graph.Edges.Length];
        for (int k = 0; k < edges.Length; k++) rates[edges[k]] = dense.Rates[k];
        return (new(graph, [.. rates]), Spectrum.Of(dense));
    }

    /// <summary>The letters of a graph's edges. One that is not measured, or that mends the graph, has the median of the others.</summary>
    public char[] LevelsOf(Graph graph, CostTable table)
    {
        char[] known = [.. table.Levels.Where(CostTable.IsKnown).Order()];
        return [.. graph.Edges.Select(edge => _graph.IndexOf(edge.I, edge.J) is >= 0 and var e && CostTable.IsKnown(table.Levels[e]) ? table.Levels[e] : known[known.Length / 2])];
    }

    /// <summary>The numbers of the edges that may have exchanges under a table.</summary>
    public int[] Admitted(Graph graph, CostTable table)
    {
        IEnumerable<int> all = Enumerable.Range(0, graph.Edges.Length);
        if (table.Limit == CostTable.Highest) return [.. all];
        char[] levels = LevelsOf(graph, table);
        int limit = Math.Max(table.Limit, Bottleneck(graph, levels));
        return [.. all.Where(e => levels[e] <= limit)];
    }

    /// <summary>The lowest letter whose edges, with all faster ones, connect what the graph connects.</summary>
    public static char Bottleneck(Graph graph, char[] levels)
    {
        UnionFind parts = new(graph.Nodes);
        char needed = default;
        foreach (int e in Enumerable.Range(0, levels.Length).OrderBy(e => levels[e]))
            if (parts.Unite(graph.Edges[e].I, graph.Edges[e].J)) needed = levels[e];
        return needed;
    }

    private static ulong Id(ImmutableArray<uint> incarnations, CostTable table, RateOrder order)
    {
        ulong id = CounterStream.Golden;
        foreach (uint incarnation in incarnations) id = CounterStream.Mix(id + incarnation + CounterStream.Golden);
        foreach (char letter in table.Version == 0 ? "" : table.ToLine()) id = CounterStream.Mix(id + letter + CounterStream.Golden);
        foreach (char letter in order.ToString()) id = CounterStream.Mix(id + letter + CounterStream.Golden);
        return id;
    }
}
