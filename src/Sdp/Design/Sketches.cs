using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Sdp.Design;

/// <summary>Networks made by rules of a few lines: the usual graphs, and the starts of the search. Each is a frame that is then filled up.</summary>
internal sealed class Sketches(DesignProblem problem, ulong seed)
{
    private const double Golden = 0.6180339887498949;

    private readonly Candidates _candidates = problem.Candidates;
    private readonly int _n = problem.Nodes;
    private Draws _draws = new CounterStream(seed, RandomStreamId.Solver, 999).From();

    private int[] Trip => field ??= Tour.Of(_candidates);

    /// <summary>All candidates, the cheapest first where the price is limited, else the fastest.</summary>
    private Edge[] Ranked => field ??= [.. _candidates.All.OrderBy(link => double.IsFinite(problem.Price) ? _candidates.Price(link) : _candidates.Time(link))];

    /// <summary>Starts, the most promising first; some do not connect the nodes, or repeat others.</summary>
    public IEnumerable<Draft> Starts()
    {
        int even = 2 * problem.Links / _n;
        if (_candidates is { Model: not null, HasPrices: false } && _n is > 16 and <= 128 && even > 2 && 2 * even < _n && _n * even % 2 == 0)
            yield return Paired(Of(GraphSpec.Parse($"designed:{_n},d={even}", seed).Edges), 1);
        foreach (int choices in (int[])[2, 1, 4, 8])
        {
            yield return Paired(problem.Links < _n ? Tree(2) : Ring(), choices);
            yield return problem.Links < 1.4 * _n ? Paired(Tree(1 + choices), 2) : Random(choices);
        }
        yield return Shortest();
        yield return Of(problem.Own);
        for (int stride = 2; stride <= _n / 2; stride += 1 + stride / 4) yield return Paired(Chords(stride), _n);
    }

    /// <summary>As many of some links as the limits allow.</summary>
    public Draft Of(IEnumerable<Edge> links, Draft? to = null)
    {
        to ??= new(problem);
        foreach (Edge link in links.TakeWhile(_ => to.Room > 0)) to.Add(link.I, link.J);
        return to;
    }

    /// <summary>The ring on a short round trip.</summary>
    public Draft Ring() => Of(Trip.Select((node, k) => Edge.Between(node, Trip[(k + 1) % _n])));

    /// <summary>The least spanning tree within the degrees.</summary>
    public Draft Spanning(Draft? draft = null)
    {
        draft ??= new(problem);
        UnionFind parts = draft.Parts();
        if (parts.Sets == 1) return draft;
        foreach ((int i, int j) in Ranked.TakeWhile(_ => parts.Sets > 1))
            if (parts.Find(i) != parts.Find(j) && draft.Add(i, j)) parts.Unite(i, j);
        return draft;
    }

    /// <summary>That tree, and the shortest other links.</summary>
    public Draft Shortest() => Of(Ranked, Spanning());

    /// <summary>A random graph with degrees as equal as they can be; each link is the fastest of so many <paramref name="choices"/>.</summary>
    public Draft Random(int choices) => Paired(new(problem), choices);

    /// <summary>A broad tree: from the centre on, each node takes its nearest nodes.</summary>
    private Draft Tree(int branches)
    {
        Draft draft = new(problem);
        UnionFind parts = draft.Parts();
        Queue<int> open = new([Enumerable.Range(0, _n).MinBy(i => Enumerable.Range(0, _n).Sum(j => Math.Min(1e12, _candidates.Time(i, j))))]);
        while (parts.Sets > 1 && open.TryDequeue(out int i))
            foreach (int j in Enumerable.Range(0, _n).OrderBy(j => _candidates.Time(i, j)).TakeWhile(_ => draft.Degree(i) <= branches))
                if (parts.Find(i) != parts.Find(j) && draft.Add(i, j) && parts.Unite(i, j)) open.Enqueue(j);
        return Spanning(draft);
    }

    /// <summary>The ring, with chords over so many places.</summary>
    private Draft Chords(int stride)
    {
        Draft draft = Ring();
        int even = (2 * problem.Links + _n - 1) / _n;
        foreach (int k in Enumerable.Range(0, _n).OrderBy(k => k % 2))
            if ((Trip[k], Trip[(k + stride) % _n]) is var (i, j) && Math.Max(draft.Degree(i), draft.Degree(j)) < even) draft.Add(i, j);
        return draft;
    }

    /// <summary>Fills a draft up: the nodes with the fewest links get free ends, evenly along the ring, and these are paired at random.</summary>
    private Draft Paired(Draft draft, int choices)
    {
        int[] order = draft.Links.Count < _n ? [.. Enumerable.Range(0, _n)] : Trip;
        PriorityQueue<int, double> fewest = new(order.Select((node, k) => (node, draft.Degree(node) + k * Golden % 1)));
        List<int> ends = [];
        while (ends.Count < 2 * draft.Room && fewest.TryDequeue(out int node, out double degree) && degree < problem.Degree)
        {
            ends.Add(node);
            fewest.Enqueue(node, degree + 1);
        }
        while (ends.Count > 1)
        {
            int i = Take(_draws.Below(ends.Count));
            int[] drawn = [.. Enumerable.Range(0, choices + 20).Select(_ => _draws.Below(ends.Count)).Where(k => draft.Lacks(i, ends[k])).Take(choices)];
            if (drawn.Length > 0) draft.Add(i, Take(drawn.MinBy(k => _candidates.Time(i, ends[k]))));
        }
        return draft;

        int Take(int k)
        {
            (int node, ends[k]) = (ends[k], ends[^1]);
            ends.RemoveAt(ends.Count - 1);
            return node;
        }
    }
}
