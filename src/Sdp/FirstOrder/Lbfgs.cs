using Gossip.Core;
using Gossip.Sdp.Algebra;

namespace Gossip.Sdp.FirstOrder;

/// <summary>
/// The limited-memory BFGS method (Nocedal and Wright, Numerical Optimization, algorithm 7.4) with Armijo's rule, first
/// scaled by a given diagonal. Variables at their ceiling that want to rise are left out of a step, and the others are stopped
/// there (the projected method of Bertsekas, SIAM J. Control 20, 1982).
/// </summary>
internal sealed class Lbfgs(ILandscape landscape, double[] u)
{
    private const int Memory = 30;
    private const double LargestMove = 1;

    /// <summary>How near its ceiling a variable counts as there.</summary>
    private const double Near = 1e-7;

    private readonly List<(double[] S, double[] Y)> _pairs = [];
    private readonly double[] _free = [.. Enumerable.Repeat(1.0, u.Length)];
    private bool _isAllFree = true;

    /// <summary>
    /// Runs, with the pairs of the last run where there was one, until <paramref name="enough"/>, told of the decrease of every accepted step, says so, or no step goes down.
    /// </summary>
    public void Run(Func<double, bool> enough)
    {
        double[] gradient = new double[u.Length], next = new double[u.Length], trial = new double[u.Length];
        for (int e = 0; e < u.Length; e++) u[e] = Math.Min(u[e], landscape.Ceiling[e]);
        double value = landscape.At(u, gradient);
        if (enough(0)) return;
        while (true)
        {
            for (int e = 0; e < u.Length; e++) _free[e] = gradient[e] < 0 && u[e] > landscape.Ceiling[e] - Near ? 0 : 1;
            _isAllFree = !_free.Contains(0);
            double[] direction = Direction(gradient);
            double slope = Reals.Dot(direction, gradient);
            if (!(slope < 0))
            {
                if (_pairs.Count == 0) return;
                _pairs.Clear();
                continue;
            }
            double step = Math.Min(1, LargestMove / direction.Max(Math.Abs)), there = double.PositiveInfinity, expected = 0;
            for (int attempt = 0; attempt < 12; attempt++, step *= 0.4)
            {
                expected = 0;
                for (int e = 0; e < u.Length; e++)
                {
                    trial[e] = Math.Min(u[e] + step * direction[e], landscape.Ceiling[e]);
                    expected += gradient[e] * (trial[e] - u[e]);
                }
                there = landscape.At(trial, next);
                if (there <= value + 1e-4 * expected) break;
            }
            if (!(there <= value + 1e-4 * expected))
            {
                if (_pairs.Count == 0) return;
                _pairs.Clear();
                continue;
            }
            double[] s = new double[u.Length], y = new double[u.Length];
            for (int e = 0; e < u.Length; e++) (s[e], y[e]) = (trial[e] - u[e], next[e] - gradient[e]);
            if (Reals.Dot(s, y) > -1e-10 * step * slope) _pairs.Add((s, y));
            if (_pairs.Count > Memory) _pairs.RemoveAt(0);
            trial.CopyTo(u, 0);
            (gradient, next) = (next, gradient);
            double decrease = value - there;
            value = there;
            if (enough(decrease)) return;
        }
    }

    private double[] Direction(double[] gradient)
    {
        // the pairs as those see them that are free
        List<(double[] S, double[] Y, double Product)> pairs = [];
        foreach ((double[] s, double[] y) in _pairs)
        {
            double[] free = Masked(s);
            double product = Reals.Dot(free, y);
            if (product > 1e-12 * Reals.Dot(s, y)) pairs.Add((free, Masked(y), product));
        }
        double[] q = [.. Masked(gradient).Select(g => -g)], alpha = new double[pairs.Count];
        for (int k = pairs.Count - 1; k >= 0; k--)
        {
            alpha[k] = Reals.Dot(pairs[k].S, q) / pairs[k].Product;
            DenseKernels.AddScaled(-alpha[k], pairs[k].Y, q);
        }
        double factor = 1 / (2 * landscape.Power);
        if (pairs.Count > 0)
        {
            (_, double[] y, double product) = pairs[^1];
            double scaled = 0;
            for (int e = 0; e < y.Length; e++) scaled += y[e] * y[e] / landscape.Shares[e];
            factor = product / scaled;
        }
        for (int e = 0; e < q.Length; e++) q[e] *= factor / landscape.Shares[e];
        for (int k = 0; k < pairs.Count; k++)
            DenseKernels.AddScaled(alpha[k] - Reals.Dot(pairs[k].Y, q) / pairs[k].Product, pairs[k].S, q);
        return q;
    }

    private double[] Masked(double[] x) => _isAllFree ? x : [.. x.Zip(_free, (a, b) => a * b)];
}
