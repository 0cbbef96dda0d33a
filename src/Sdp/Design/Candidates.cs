using System.Collections.Immutable;
using Gossip.Topology;

namespace Gossip.Sdp.Design;

/// <summary>The links that could be built, each with the time of an exchange and a price: those of a list, or all pairs of nodes.</summary>
internal sealed class Candidates
{
    /// <summary>Up to so many nodes, the times between all places are kept.</summary>
    private const int MostKept = 2000;

    private readonly double[]? _between;

    /// <summary>The edges of a graph, with times above 0 and prices by edge number; without prices they cost nothing.</summary>
    public Candidates(Graph graph, ImmutableArray<double> times, ImmutableArray<double> prices = default) =>
        (Graph, Times, Prices) = (graph, times, prices.IsDefault ? [] : prices);

    /// <summary>All pairs of the nodes of a graph. Times follow from their places, and a link's price is its length.</summary>
    public Candidates(Graph sites, ExchangeTimes model)
    {
        int n = sites.Nodes;
        (Graph, Model) = (new(n, [], sites.Name) { Names = sites.Names, Places = model.PlacesOf(sites) }, model);
        if (n > MostKept || Graph.Places.IsEmpty) return;
        double[] between = new double[n * n];
        foreach ((int i, int j) in All) between[i * n + j] = between[j * n + i] = Time(i, j);
        _between = between;
    }

    /// <summary>The nodes with their names and places; its edges are the list, where there is one.</summary>
    public Graph Graph { get; }

    /// <summary>What gives all pairs their times; null for a list.</summary>
    public ExchangeTimes? Model { get; }

    /// <summary>ℓ by edge number of the list.</summary>
    public ImmutableArray<double> Times { get; } = [];

    /// <summary>The prices by edge number of the list; empty where it has none.</summary>
    public ImmutableArray<double> Prices { get; } = [];

    /// <summary>n.</summary>
    public int Nodes => Graph.Nodes;

    /// <summary>How many there are.</summary>
    public long Count => Model is null ? Graph.Edges.Length : (long)Nodes * (Nodes - 1) / 2;

    /// <summary>Whether links cost anything.</summary>
    public bool HasPrices => Model is null ? !Prices.IsEmpty : !Graph.Places.IsEmpty;

    /// <summary>All of them, in order.</summary>
    public IEnumerable<Edge> All => Model is null ? Graph.Edges : from i in Enumerable.Range(0, Nodes) from j in Enumerable.Range(i + 1, Nodes - i - 1) select new Edge(i, j);

    /// <summary>ℓ between two nodes; infinite where they cannot be linked.</summary>
    public double Time(int i, int j) =>
        i == j ? double.PositiveInfinity
        : _between is not null ? _between[i * Nodes + j]
        : Model is null ? Graph.IndexOf(i, j) is >= 0 and var e ? Times[e] : double.PositiveInfinity
        : Graph.Places.IsEmpty ? Model.With(0)
        : Model.Between(Graph.Places[Math.Min(i, j)], Graph.Places[Math.Max(i, j)]);

    /// <summary>ℓ of a link.</summary>
    public double Time(Edge link) => Time(link.I, link.J);

    /// <summary>The price of one of them.</summary>
    public double Price(Edge link) => !HasPrices ? 0 : Model is null ? Prices[Graph.IndexOf(link.I, link.J)] : Graph.Places[link.I].Distance(Graph.Places[link.J]);

    /// <summary>The question for the best rates of some of them.</summary>
    public RateProgram Program(IEnumerable<Edge> links, RateObjective objective, string name)
    {
        Graph graph = new(Nodes, links, name) { Names = Graph.Names, Places = Graph.Places };
        return new(graph, objective, RateValidator.Kappa, [.. graph.Edges.Select(Time)]);
    }
}
