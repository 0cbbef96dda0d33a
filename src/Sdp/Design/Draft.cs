using Gossip.Topology;

namespace Gossip.Sdp.Design;

/// <summary>Links within the limits of a problem, each with the logarithm of a rate. Those that stay come first.</summary>
internal sealed class Draft
{
    private readonly HashSet<Edge> _has = [];
    private readonly int[] _degree;
    private double _price;

    /// <summary>Only the links that stay.</summary>
    public Draft(DesignProblem problem)
    {
        (Problem, _degree) = (problem, new int[problem.Nodes]);
        foreach (Edge link in problem.Kept) Put(link, Usual(link));
    }

    public Draft(Draft other)
    {
        (Problem, _has, _degree, _price) = (other.Problem, new(other._has), [.. other._degree], other._price);
        (Links, LogRates, Value) = ([.. other.Links], [.. other.LogRates], other.Value);
    }

    public DesignProblem Problem { get; }

    public List<Edge> Links { get; } = [];

    public List<double> LogRates { get; } = [];

    /// <summary>What the last <see cref="Appraisal"/> found.</summary>
    public double Value { get; set; } = double.PositiveInfinity;

    /// <summary>How many links may still be added.</summary>
    public int Room => Problem.Links - Links.Count;

    /// <summary>How many links may be removed.</summary>
    public int Loose => Links.Count - Problem.Kept.Length;

    public int Degree(int node) => _degree[node];

    /// <summary>Whether two nodes could be linked, and are not.</summary>
    public bool Lacks(int i, int j) => double.IsFinite(Problem.Candidates.Time(i, j)) && !_has.Contains(Edge.Between(i, j));

    /// <summary>Whether one more link would be too many or too dear, whatever the degrees.</summary>
    public bool IsFullFor(Edge link) => Room == 0 || _price + PriceOf(link) > Problem.Price * (1 + 1e-10);

    /// <summary>Adds a link, where all limits allow it.</summary>
    public bool Add(int i, int j, double? logRate = null)
    {
        Edge link = Edge.Between(i, j);
        if (Math.Max(_degree[i], _degree[j]) >= Problem.Degree || !Lacks(i, j) || IsFullFor(link)) return false;
        _price += PriceOf(link);
        Put(link, logRate ?? Usual(link));
        return true;
    }

    /// <summary>Removes the k-th link, which is none that stays; the last takes its place.</summary>
    public (Edge Link, double LogRate) Remove(int k)
    {
        (Edge link, double logRate) = (Links[k], LogRates[k]);
        (Links[k], LogRates[k]) = (Links[^1], LogRates[^1]);
        Links.RemoveAt(Links.Count - 1);
        LogRates.RemoveAt(LogRates.Count - 1);
        _has.Remove(link);
        _degree[link.I]--;
        _degree[link.J]--;
        _price -= PriceOf(link);
        return (link, logRate);
    }

    public UnionFind Parts()
    {
        UnionFind parts = new(Problem.Nodes);
        foreach (Edge link in Links) parts.Unite(link.I, link.J);
        return parts;
    }

    public bool IsConnected() => Parts().Sets == 1;

    private double PriceOf(Edge link) => double.IsFinite(Problem.Price) ? Problem.Candidates.Price(link) : 0;

    /// <summary>Between equal rates and equal loads.</summary>
    private double Usual(Edge link) => -0.5 * Math.Log(Problem.Candidates.Time(link));

    private void Put(Edge link, double logRate)
    {
        Links.Add(link);
        LogRates.Add(logRate);
        _has.Add(link);
        _degree[link.I]++;
        _degree[link.J]++;
    }
}
