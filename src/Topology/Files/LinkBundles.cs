using System.Collections.Immutable;

namespace Gossip.Topology.Files;

/// <summary>Links of a file with those between the same two nodes together, in the order in which a graph numbers its edges.</summary>
internal sealed class LinkBundles
{
    private readonly (Edge Edge, bool IsTurned, int Link)[] _links;
    private readonly int[] _first;
    private readonly bool _hasDirections;

    /// <summary>Sorts links between nodes that get new numbers, without those that are down.</summary>
    public LinkBundles(List<(int From, int To)> links, int[] position, LinkMeasurements measured)
    {
        _hasDirections = measured.HasDirections;
        List<(Edge, bool, int)> proper = new(links.Count);
        foreach ((int link, (int from, int to)) in links.Index())
            if (from != to && !measured.IsDown(link)) proper.Add((Edge.Between(position[from], position[to]), position[from] > position[to], link));
        proper.Sort();
        _links = [.. proper];
        _first = [.. Enumerable.Range(0, _links.Length).Where(k => k == 0 || _links[k].Edge != _links[k - 1].Edge), _links.Length];
        Loops = links.Count(link => link.From == link.To);
        // the first condition is quick, and most files fail it
        IsTwoWay = 2 * _links.Count(link => link.IsTurned) == _links.Length && Enumerable.Range(0, Count).All(e => 2 * Range(e).Count(k => _links[k].IsTurned) == _first[e + 1] - _first[e]);
    }

    /// <summary>The number of pairs of nodes with links between them.</summary>
    public int Count => _first.Length - 1;

    /// <summary>These pairs.</summary>
    public IEnumerable<Edge> Edges => Enumerable.Range(0, Count).Select(e => _links[_first[e]].Edge);

    /// <summary>The number of links from a node to itself.</summary>
    public int Loops { get; }

    /// <summary>Whether every link stands there in both directions, which makes it one.</summary>
    public bool IsTwoWay { get; }

    /// <summary>The number of links beside another between the same nodes.</summary>
    public int Parallel => _links.Length - Enumerable.Range(0, Count).Sum(Ways) is var more && IsTwoWay ? more / 2 : more;

    private int Ways(int edge) => IsTwoWay || (_hasDirections && _links[_first[edge]].IsTurned != _links[_first[edge + 1] - 1].IsTurned) ? 2 : 1;

    /// <summary>The largest number of each bundle, NaN where a link has none.</summary>
    public ImmutableArray<double> Most(double[] numbers) => [.. Enumerable.Range(0, Count).Select(e => Range(e).Max(k => numbers[_links[k].Link]))];

    /// <summary>The least, likewise.</summary>
    public ImmutableArray<double> Least(double[] numbers) => [.. Enumerable.Range(0, Count).Select(e => Range(e).Min(k => numbers[_links[k].Link]))];

    /// <summary>The number of the cheapest link of each bundle; the least among equally cheap ones, or among all where there are no prices.</summary>
    public ImmutableArray<double> OfCheapest(double[] numbers, double[]? prices) => prices is null ? Least(numbers)
        : [.. Enumerable.Range(0, Count).Select(e => Range(e).Min(k => (Price: prices[_links[k].Link], Number: numbers[_links[k].Link])).Number)];

    /// <summary>The sum, in which a link that stands there in both directions counts once.</summary>
    public ImmutableArray<double> Sum(Func<int, double> number) => [.. Enumerable.Range(0, Count).Select(e => Range(e).Sum(k => number(_links[k].Link)) / Ways(e))];

    private IEnumerable<int> Range(int edge) => Enumerable.Range(_first[edge], _first[edge + 1] - _first[edge]);
}
