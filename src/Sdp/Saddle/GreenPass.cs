using System.Collections.Concurrent;
using Gossip.Topology;

namespace Gossip.Sdp.Saddle;

/// <summary>
/// Forms of G = Λ⁺ on all edges without elimination, in memory that grows like the graph: one solution for each node gives R_e = eᵀGe,
/// and a second one gives eᵀGMGe. Single precision and the end of the iteration leave errors, for which every number has a margin.
/// </summary>
internal sealed class GreenPass
{
    /// <summary>The share by which a number may be wrong; comparisons with elimination found a third of it at most.</summary>
    public const double Margin = 3e-4;

    /// <summary>A form is a difference of potentials, and may be wrong by this share of them too.</summary>
    private const double Rounding = 2e-6;

    /// <summary>By how much residuals have to fall where λ₂ is as large as the mean degree.</summary>
    private const double Tolerance = 1e-4;

    private readonly Graph _graph;
    private readonly double[] _drops, _secondDrops, _own, _secondOwn;
    private long _steps;

    /// <summary>
    /// With <paramref name="second"/> for M = Σ <paramref name="weights"/>_f ffᵀ, or M = I without weights. <paramref name="lambda2"/> says
    /// how far a small residual may be from a small error.
    /// </summary>
    /// <exception cref="ArithmeticException">the rates are too far apart</exception>
    public GreenPass(Graph graph, double[] rates, double lambda2, bool second, double[]? weights, CancellationToken stop)
    {
        (int n, int m) = (graph.Nodes, graph.Edges.Length);
        (_graph, _drops, _secondDrops, _own, _secondOwn) = (graph, new double[2 * m], new double[2 * m], new double[n], new double[n]);
        LaneLaplacian laplacian = new LaneLaplacian(graph).Of(rates);
        LaneLaplacian? middle = weights is null ? null : new LaneLaplacian(graph).Of(weights);
        float tolerance = (float)(Tolerance * Math.Sqrt(Math.Min(1, lambda2 * n / (2 * rates.Sum()))));
        ConcurrentBag<LaneSolver> idle = [];
        bool isComplete = Parallel.For(0, (n + Lanes.Count - 1) / Lanes.Count, new() { CancellationToken = stop, MaxDegreeOfParallelism = Environment.ProcessorCount }, (block, loop) =>
        {
            LaneSolver solver = idle.TryTake(out LaneSolver? used) ? used : new(n);
            if (!Columns(solver, block * Lanes.Count, laplacian, second, middle, tolerance)) loop.Stop();
            idle.Add(solver);
        }).IsCompleted;
        if (!isComplete) throw new ArithmeticException("conjugate gradients did not converge in single precision");
        (Resistances, HighResistances) = Forms(_drops, _own);
        (Second, HighSecond) = Forms(_secondDrops, _secondOwn);
    }

    /// <summary>R_e by edge.</summary>
    public double[] Resistances { get; }

    /// <summary>R_e with its margin added.</summary>
    public double[] HighResistances { get; }

    /// <summary>eᵀGMGe by edge.</summary>
    public double[] Second { get; }

    /// <summary>eᵀGMGe with its margin added.</summary>
    public double[] HighSecond { get; }

    /// <summary>Tr G, without a margin.</summary>
    public double Trace => _own.Sum();

    /// <summary>Products of Λ with a block that it took.</summary>
    public long Products => _steps;

    private unsafe bool Columns(LaneSolver solver, int first, LaneLaplacian laplacian, bool second, LaneLaplacian? middle, float tolerance)
    {
        int count = Math.Min(Lanes.Count, _graph.Nodes - first);
        solver.Right.Clear();
        for (int c = 0; c < count; c++) solver.Right[first + c][c] = 1;
        if (!Solve(_drops, _own)) return false;
        if (!second) return true;
        if (middle is null) solver.Right.CopyFrom(solver.Solution);
        else LaneSolver.Multiply(middle, solver.Solution.P, solver.Right.P);
        return Solve(_secondDrops, _secondOwn);

        bool Solve(double[] drops, double[] own)
        {
            solver.Right.Centre();
            if (solver.Solve(laplacian, tolerance) is not { } steps) return false;
            Interlocked.Add(ref _steps, steps);
            for (int c = 0, i = first; c < count; c++, i++)
            {
                own[i] = solver.Solution[i][c];
                foreach (Neighbour v in _graph.NeighboursOf(i)) drops[2 * v.Edge + (i < v.Node ? 0 : 1)] = own[i] - solver.Solution[v.Node][c];
            }
            return true;
        }
    }

    private (double[] Forms, double[] High) Forms(double[] drops, double[] own)
    {
        double[] forms = [.. _graph.Edges.Select((_, e) => Math.Max(0, drops[2 * e] + drops[2 * e + 1]))];
        return (forms, [.. _graph.Edges.Select((edge, e) => (1 + Margin) * forms[e] + Rounding * (own[edge.I] + own[edge.J]))]);
    }
}
