using Gossip.Core;
using Gossip.Topology.Spectra;

namespace Gossip.Topology.Generators;

/// <summary>
/// Searches the d-regular graphs for a large λ₂ by annealing. A switch makes a–c and b–d of a–b and c–d, which keeps all degrees.
/// It anneals log det(L − τ) with τ a little below λ₂, a barrier that feels all slow modes. A switch changes L by rank 2, so with M = (L − τ)⁻¹
/// a proposal costs O(1), and an accepted one O(n²). After each stage τ follows λ₂.
/// </summary>
internal sealed class Switching
{
    /// <summary>M is dense, and inverted at each stage.</summary>
    public const int MostNodes = 512;

    private readonly int _n, _degree;
    private readonly Edge[] _edges;
    private readonly bool[,] _isEdge;
    private readonly double[][] _m;
    private readonly double[] _p, _q;
    private Draws _draws;

    private Switching(int n, int degree, int start)
    {
        (_n, _degree, _edges, _isEdge) = (n, degree, [.. RandomRegular.Of(n, degree, (ulong)start)], new bool[n, n]);
        (_m, _p, _q) = ([.. Enumerable.Range(0, n).Select(_ => new double[n])], new double[n], new double[n]);
        _draws = new CounterStream((ulong)start, RandomStreamId.Solver).From();
        foreach (Edge edge in _edges) Mark(edge, true);
    }

    /// <summary>The best graph of several annealings, the same on every machine.</summary>
    public static Edge[] Best(int n, int degree)
    {
        // about the same work up to 128 nodes, and ten seconds for the most
        int starts = Math.Clamp(1_500_000 / (n * n * n), 1, 6), stages = Math.Min(40, 5120 / n);
        return Enumerable.Range(0, starts).Select(start => new Switching(n, degree, start).Anneal(stages)).MaxBy(found => found.Lambda2).Edges;
    }

    private (double Lambda2, Edge[] Edges) Anneal(int stages)
    {
        (double Lambda2, Edge[] Edges) best = (0, []);
        for (int stage = 0; ; stage++)
        {
            Laplacian laplacian = new(RatedGraph.Uniform(new(_n, _edges), _edges.Length));
            // rounded, so that equally good graphs are equal
            double lambda2 = Math.Round(2 * _degree - Eigenpair.Largest((x, y) =>
            {
                laplacian.Multiply(x, y);
                for (int i = 0; i < _n; i++) y[i] = 2 * _degree * x[i] - y[i];
            }, _n, 1e-7).Value, 6);
            if (lambda2 > best.Lambda2) best = (lambda2, [.. _edges]);
            if (stage == stages) return best;
            double heat = 1 / (1 + 4.0 * stage / stages);
            Invert(lambda2 - 0.2 * heat * Math.Sqrt(_degree - 1));
            for (int k = 0; k < 30 * Math.Min(_edges.Length, 3 * _n); k++) Propose(0.05 * heat);
        }
    }

    private void Propose(double temperature)
    {
        int one = _draws.Below(_edges.Length), other = _draws.Below(2 * _edges.Length);
        ((int a, int b), (int c, int d)) = (_edges[one], _edges[other / 2]);
        if (other % 2 == 1) (c, d) = (d, c);
        if (a == c || b == d || _isEdge[a, c] || _isEdge[b, d] || one == other / 2) return;
        // L loses uvᵀ + vuᵀ, with u = a − d and v = c − b
        (double[] ma, double[] mb, double[] mc, double[] md) = (_m[a], _m[b], _m[c], _m[d]);
        double uu = ma[a] + md[d] - 2 * ma[d], vv = mc[c] + mb[b] - 2 * mc[b], rest = 1 - (ma[c] - ma[b] - md[c] + md[b]), ratio = rest * rest - uu * vv;
        if (rest <= 0 || ratio < 0.01 || Math.Log(ratio) < temperature * Math.Log(_draws.Uniform())) return;
        for (int i = 0; i < _n; i++) (_p[i], _q[i]) = (ma[i] - md[i], mc[i] - mb[i]);
        for (int i = 0; i < _n; i++)
        {
            Reals.Add((vv * _p[i] + rest * _q[i]) / ratio, _p, _m[i]);
            Reals.Add((uu * _q[i] + rest * _p[i]) / ratio, _q, _m[i]);
        }
        Mark(_edges[one], false);
        Mark(_edges[other / 2], false);
        Mark(_edges[one] = Edge.Between(a, c), true);
        Mark(_edges[other / 2] = Edge.Between(b, d), true);
    }

    /// <summary>M by Gauss and Jordan; a multiple of J lifts the constants, which no switch touches.</summary>
    private void Invert(double τ)
    {
        for (int i = 0; i < _n; i++)
            for (int j = 0; j < _n; j++) _m[i][j] = 2.0 * _degree / _n + (i == j ? _degree - τ : _isEdge[i, j] ? -1 : 0);
        for (int k = 0; k < _n; k++)
        {
            double pivot = _m[k][k];
            _m[k][k] = 1;
            Reals.Scale(1 / pivot, _m[k]);
            for (int i = 0; i < _n; i++)
            {
                if (i == k) continue;
                double factor = _m[i][k];
                _m[i][k] = 0;
                Reals.Add(-factor, _m[k], _m[i]);
            }
        }
    }

    private void Mark(Edge edge, bool isThere) => _isEdge[edge.I, edge.J] = _isEdge[edge.J, edge.I] = isThere;
}
