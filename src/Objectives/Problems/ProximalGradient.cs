using Gossip.Core;

namespace Gossip.Objectives.Problems;

/// <summary>
/// The minimiser of F + r by accelerated proximal gradient steps (Beck and Teboulle, 2009), begun anew where they turn uphill (O'Donoghue and Candès, 2015).
/// It uses no values of F, which lose their digits first.
/// </summary>
internal sealed class ProximalGradient(Problem problem, IProximal term)
{
    private const int MostSteps = 100_000;
    private const double Near = 1e-12, Rounding = 1e-9;
    private readonly int _length = Padding.Of(problem.Dimension);
    private double _t = double.IsFinite(problem.L) ? 1 / problem.L : 1;

    public Optimum Minimise()
    {
        double[] x = new double[_length];
        term.Prox(x, 0);
        double[] y = [.. x];
        double θ = 1, residual = 0;
        int steps = 0;
        int? end = null;
        for (; steps < (end ?? MostSteps); steps++)
        {
            (double[] next, double moved, double size) = Step(y);
            residual = moved / _t;
            // at a linear rate, half as many steps again give the remaining digits
            if (moved <= Near * size) end ??= steps + steps / 2 + 2;
            if (DotOfDifferences(y, next, next, x) > 0) θ = 1;
            double push = (θ - 1) / (θ = (1 + Math.Sqrt(1 + 4 * θ * θ)) / 2);
            for (int k = 0; k < _length; k++) y[k] = next[k] + push * (next[k] - x[k]);
            x = next;
        }
        return new(x, problem.Value(x), residual, steps) { IsReached = end is not null };
    }

    /// <summary>A step from y, halved until F is less curved along it than it assumes.</summary>
    private (double[] Next, double Moved, double Size) Step(double[] y)
    {
        double[] g = new double[_length], after = new double[_length], next = new double[_length];
        problem.Gradient(y, g);
        for (; ; _t /= 2)
        {
            double size = 0;
            for (int k = 0; k < _length; k++) size += Math.Abs(next[k] = y[k] - _t * g[k]);
            term.Prox(next, _t);
            double moved = Math.Sqrt(DotOfDifferences(next, y, next, y));
            if (!(moved > Rounding * size)) return (next, moved, size);
            problem.Gradient(next, after);
            if (double.IsFinite(moved) && _t * DotOfDifferences(after, g, next, y) <= 0.9 * moved * moved || _t == 0)
                return (next, moved, size);
        }
    }

    /// <summary>⟨a − b, c − d⟩.</summary>
    private static double DotOfDifferences(double[] a, double[] b, double[] c, double[] d)
    {
        double sum = 0;
        for (int k = 0; k < a.Length; k++) sum += (a[k] - b[k]) * (c[k] - d[k]);
        return sum;
    }
}
