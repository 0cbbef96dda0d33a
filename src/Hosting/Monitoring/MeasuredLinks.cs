using System.Collections.Immutable;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Results;
using Gossip.Topology;

namespace Gossip.Hosting.Monitoring;

/// <summary>
/// How long exchanges take between any two nodes of a running cluster. A measured edge takes what was measured. Another pair takes the median
/// of the edges between the same two processes, or else the shortest way over other processes.
/// </summary>
internal sealed class MeasuredLinks
{
    private readonly Dictionary<Edge, double> _seconds;
    private readonly int[] _processOf;
    private readonly double[,] _between;

    private MeasuredLinks(ProcessReport[] reports)
    {
        NodeReport[] nodes = [.. reports.SelectMany(r => r.Nodes)];
        Dictionary<Edge, EdgeReport> edges = nodes.SelectMany(n => n.Edges.Select(e => (Edge.Between(n.Node, e.Peer), e))).ToDictionary();
        _processOf = [.. Enumerable.Repeat(-1, reports[0].AllNodes)];
        foreach ((int k, ProcessReport report) in reports.Index())
            foreach (NodeReport node in report.Nodes) _processOf[node.Node] = k;
        _seconds = edges.Where(e => e.Value.RoundTrip > 0 && _processOf[e.Key.J] >= 0).ToDictionary(e => e.Key, e => e.Value.RoundTrip);
        _between = BetweenProcesses(reports.Length);
        Graph graph = new(_processOf.Length, edges.Where(e => e.Value.Rate > 0).Select(e => e.Key), "the links in force");
        InForce = new(graph, [.. graph.Edges.Select(edge => edges[edge].Rate)]);
        GradientSeconds = nodes.Max(n => n.GradientSeconds);
    }

    /// <summary>The links in force with their rates, on all nodes of the experiment.</summary>
    public RatedGraph InForce { get; }

    /// <summary>How long a gradient takes on the slowest node.</summary>
    public double GradientSeconds { get; }

    /// <summary>The busiest node of the links in force.</summary>
    public BusiestNode Busiest => BusiestNode.Of(Load.Of(InForce, TimesOf(InForce.Graph)));

    /// <summary>From what all processes say. Null where they disagree on the members, some are not heard, or too little is measured.</summary>
    public static MeasuredLinks? Of(IReadOnlyList<ProcessReport> reports)
    {
        ProcessReport[] living = [.. reports.Where(r => r.Epoch != 0 && r.Nodes.Length > 0)];
        if (!living.Any(r => r.Nodes.Any(n => n.Edges.Length > 0))) return null;
        if (living.Any(r => r.Epoch != living[0].Epoch || r.AllNodes < r.Members) || living.Sum(r => r.Nodes.Length) != living[0].Members) return null;
        MeasuredLinks links = new(living);
        return links.GradientSeconds > 0 && links._between.Cast<double>().All(double.IsFinite) && links.TimesOf(links.InForce.Graph).All(double.IsFinite) ? links : null;
    }

    /// <summary>The time of an exchange between two different nodes over that of a gradient; NaN where one of them does not take part.</summary>
    public double Between(int i, int j) => _processOf[i] < 0 || _processOf[j] < 0 ? double.NaN
        : _seconds.GetValueOrDefault(Edge.Between(i, j), _between[_processOf[i], _processOf[j]]) / GradientSeconds;

    /// <summary>The same for the edges of any graph on these nodes, by number.</summary>
    public ImmutableArray<double> TimesOf(Graph graph) => [.. graph.Edges.Select(edge => Between(edge.I, edge.J))];

    private double[,] BetweenProcesses(int count)
    {
        ILookup<(int, int), double> measured = _seconds.ToLookup(e => Pair(_processOf[e.Key.I], _processOf[e.Key.J]), e => e.Value);
        // a process without measured edges of its own is like the others, and no slower than any link
        double within = Median(measured.Where(pair => pair.Key.Item1 == pair.Key.Item2).SelectMany(pair => pair), _seconds.Values.DefaultIfEmpty(double.PositiveInfinity).Min());
        double[,] way = new double[count, count];
        for (int p = 0; p < count; p++)
            for (int q = 0; q < count; q++) way[p, q] = Median(measured[Pair(p, q)], double.PositiveInfinity);
        for (int over = 0; over < count; over++)
            for (int p = 0; p < count; p++)
                for (int q = 0; q < count; q++) way[p, q] = Math.Min(way[p, q], way[p, over] + way[over, q]);
        for (int p = 0; p < count; p++)
            for (int q = 0; q < count; q++) way[p, q] = Median(measured[Pair(p, q)], p == q ? within : way[p, q]);
        return way;

        static (int, int) Pair(int p, int q) => (Math.Min(p, q), Math.Max(p, q));
        static double Median(IEnumerable<double> values, double otherwise) => values.Order().ToArray() is { Length: > 0 } sorted ? sorted[sorted.Length / 2] : otherwise;
    }
}
