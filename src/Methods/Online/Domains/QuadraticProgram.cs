using Gossip.Core;

namespace Gossip.Methods.Online.Domains;

/// <summary>
/// The point of a domain where a quadratic is least. If the quadratic is least inside, one linear system finds it. Else Newton's method follows the
/// minimisers of the quadratic plus a barrier, whose weight falls until what is left to gain is a rounding error (Nesterov and Nemirovskii, 1994).
/// </summary>
internal sealed class QuadraticProgram
{
    private const double Precision = 1e-15, Rounding = 1e-12, Fall = 0.02, Near = 0.01;
    private const int MostSteps = 50;
    private readonly double[] _h, _g, _slope, _step, _along, _factor;
    private readonly Domain _domain;
    private readonly int _dimension;

    private QuadraticProgram(double[] h, double[] g, Domain domain, int dimension)
    {
        (_h, _g, _domain, _dimension) = (h, g, domain, dimension);
        (_slope, _step, _along, _factor) = (new double[dimension], new double[dimension], new double[dimension], new double[dimension * dimension]);
    }

    /// <summary>argmin over X of ⟨g, x⟩ + ½xᵀHx, padded.</summary>
    /// <param name="h">H, positive semidefinite, d × d.</param>
    /// <param name="g">g.</param>
    /// <param name="domain">X.</param>
    /// <param name="dimension">d.</param>
    public static double[] Minimise(double[] h, double[] g, Domain domain, int dimension) => new QuadraticProgram(h, g, domain, dimension).Minimise();

    private double[] Minimise()
    {
        double[] x = new double[Padding.Of(_dimension)], far = new double[x.Length];
        _domain.Inside(x, _dimension);
        double[] free = x;
        // the second step corrects the rounding errors of the first
        for (int step = 0; step < 2; step++)
        {
            Step(free, weight: 0);
            free = Moved(free, 1);
        }
        if (_domain.Violation(free, _dimension) <= Rounding) return free;
        Step(x, weight: 0);
        _domain.Minimise(Padded(_slope), far, _dimension);
        double gap = 0;
        for (int k = 0; k < _dimension; k++) gap += _slope[k] * (x[k] - far[k]);
        for (double weight = gap / _dimension; weight * _dimension > Precision * gap; weight *= Fall)
            for (int step = 0; step < MostSteps && Step(x, weight) is var decrement && decrement > Near * weight; step++)
            {
                // such a step stays inside and gains in any case; a longer one gains more, mostly
                double sure = 1 / (1 + Math.Sqrt(decrement / weight)), size = 1, now = Value(x, weight);
                while (size > sure && !(Value(Moved(x, size), weight) < now)) size = Math.Max(size / 2, sure);
                double[] next = Moved(x, size);
                // so near the border that rounding errors cross it
                if (!double.IsFinite(Value(next, weight))) return x;
                x = next;
            }
        return x;
    }

    /// <summary>Finds Newton's step for the quadratic with a weighted barrier; returns twice what it would gain if both were quadratics.</summary>
    private double Step(double[] x, double weight)
    {
        int d = _dimension;
        for (int i = 0; i < d; i++) _slope[i] = _g[i] + InOrder.Dot(_h.AsSpan(i * d, d), x);
        double[] slope = [.. _slope];
        // by shares of its own diagonal a singular matrix becomes regular, whatever the units of its coordinates
        for (double ridge = 1e-14; ; ridge *= 100)
        {
            _h.CopyTo(_factor, 0);
            slope.CopyTo(_slope, 0);
            if (weight > 0) _domain.Barrier(x, weight, _slope, _factor, d);
            for (int i = 0; i < d; i++) _factor[i * d + i] = _factor[i * d + i] > 0 ? _factor[i * d + i] * (1 + ridge) : 1;
            if (TryFactor() || ridge > 1) break;
        }
        for (int i = 0; i < d; i++) _step[i] = -_slope[i];
        Solve(_step);
        if (_domain.HasOneSum)
        {
            Array.Fill(_along, 1);
            Solve(_along);
            double share = _step.Sum() / _along.Sum();
            for (int i = 0; i < d; i++) _step[i] -= share * _along[i];
            // what rounding has left of the sum
            double rest = _step.Sum() / d;
            for (int i = 0; i < d; i++) _step[i] -= rest;
        }
        return -InOrder.Dot(_slope, _step);
    }

    private double Value(double[] x, double weight)
    {
        double sum = weight * _domain.Barrier(x, 0, [], [], _dimension);
        for (int i = 0; i < _dimension; i++) sum += x[i] * (_g[i] + InOrder.Dot(_h.AsSpan(i * _dimension, _dimension), x) / 2);
        return sum;
    }

    private double[] Moved(double[] x, double size)
    {
        double[] moved = [.. x];
        for (int k = 0; k < _dimension; k++) moved[k] += size * _step[k];
        return moved;
    }

    private static double[] Padded(double[] x)
    {
        double[] padded = new double[Padding.Of(x.Length)];
        x.CopyTo(padded, 0);
        return padded;
    }

    /// <summary>Cholesky's factor in the place of the lower triangle; false where there is none.</summary>
    private bool TryFactor()
    {
        int d = _dimension;
        for (int i = 0; i < d; i++)
        {
            Span<double> row = _factor.AsSpan(i * d, d);
            for (int j = 0; j < i; j++) row[j] = (row[j] - InOrder.Dot(row[..j], _factor.AsSpan(j * d, j))) / _factor[j * d + j];
            double pivot = row[i] - InOrder.Dot(row[..i], row[..i]);
            if (!(pivot > 0)) return false;
            row[i] = Math.Sqrt(pivot);
        }
        return true;
    }

    private void Solve(double[] b)
    {
        int d = _dimension;
        for (int i = 0; i < d; i++) b[i] = (b[i] - InOrder.Dot(_factor.AsSpan(i * d, i), b)) / _factor[i * d + i];
        for (int i = d - 1; i >= 0; i--)
        {
            b[i] /= _factor[i * d + i];
            for (int j = 0; j < i; j++) b[j] -= b[i] * _factor[i * d + j];
        }
    }
}
