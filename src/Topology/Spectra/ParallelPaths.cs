namespace Gossip.Topology.Spectra;

/// <summary>
/// An upper bound on an edge's effective resistance that needs no λ₂. To remove edges lowers no resistance (Rayleigh), so the edge and
/// some disjoint detours of two or three edges, side by side, have at least its resistance. The bound is close in meshes.
/// </summary>
/// <param name="laplacian">The rates.</param>
/// <param name="mostWork">The neighbours that all searches together may visit. After these, no more detours are found.</param>
internal sealed class ParallelPaths(Laplacian laplacian, double mostWork)
{
    /// <summary>For each neighbour of the edge's first end that no path has used, the rate to it; otherwise 0.</summary>
    private readonly double[] _unused = new double[laplacian.Nodes];
    private readonly List<(int Node, double Rate)> _farNeighbours = [];
    private long _work;

    /// <summary>The bound for an edge. The search ends once the bound is at most <paramref name="enough"/>.</summary>
    public double Resistance(Edge edge, double rate, double enough)
    {
        if (_work > mostWork)
            return 1 / rate;
        bool isFirstLarger = laplacian.Columns(edge.I).Length >= laplacian.Columns(edge.J).Length;
        int i = isFirstLarger ? edge.I : edge.J;
        int j = isFirstLarger ? edge.J : edge.I;
        ReadOnlySpan<int> neighbours = laplacian.Columns(i);
        ReadOnlySpan<double> rates = laplacian.Rates(i);
        for (int k = 0; k < neighbours.Length; k++)
            _unused[neighbours[k]] = rates[k];
        _unused[j] = 0;
        _work += 2 * neighbours.Length + laplacian.Columns(j).Length;

        double conductance = rate + OfTwoEdges(i, j);
        foreach ((int node, double first) in _farNeighbours)
        {
            if (conductance * enough >= 1)
                break;
            conductance += OfThreeEdges(node, first);
        }

        foreach (int node in neighbours)
            _unused[node] = 0;
        return 1 / conductance;
    }

    /// <summary>The conductance of the paths over common neighbours of i and j. Lists the other neighbours of j.</summary>
    private double OfTwoEdges(int i, int j)
    {
        ReadOnlySpan<int> neighbours = laplacian.Columns(j);
        ReadOnlySpan<double> rates = laplacian.Rates(j);
        double conductance = 0;
        _farNeighbours.Clear();
        for (int k = 0; k < neighbours.Length; k++)
        {
            int node = neighbours[k];
            if (_unused[node] > 0)
                conductance += 1 / (1 / rates[k] + 1 / _unused[node]);
            else if (node != i)
                _farNeighbours.Add((node, rates[k]));
            _unused[node] = 0;
        }
        return conductance;
    }

    /// <summary>The conductance of a path that reaches a node at the rate <paramref name="first"/>, and goes on to an unused one.</summary>
    private double OfThreeEdges(int node, double first)
    {
        ReadOnlySpan<int> neighbours = laplacian.Columns(node);
        for (int k = 0; k < neighbours.Length; k++, _work++)
        {
            double last = _unused[neighbours[k]];
            if (last == 0)
                continue;
            _unused[neighbours[k]] = 0;
            return 1 / (1 / first + 1 / laplacian.Rates(node)[k] + 1 / last);
        }
        return 0;
    }
}
