using System.Numerics;
using MathNet.Numerics;
using MathNet.Numerics.RootFinding;

namespace Gossip.Objectives.Privacy;

/// <summary>
/// δ(ε) = (1/π) ∫₀^∞ Re[M(s)ᵀ e^(−sε)/(s(s + 1))] dt along s = a + it, where M is the moment generating function of one release's privacy loss.
/// Both integrals are sums of trapezoids. The values of M are kept, and serve every T of an octave.
/// </summary>
internal sealed class LossIntegral
{
    private const int MostPoints = 2048;
    private const double Tails = 13, Negligible = 26;
    private readonly double _q, _σ, _δ, _least, _a, _logM;
    private readonly bool _isRemoved;
    private (Complex S, Complex LogM, Complex LogWeight)[]? _line;

    /// <summary>log |M(s)/M(a)| near the end of the line.</summary>
    private double _logEnd;

    /// <summary>For T from <paramref name="least"/> to twice that, and a unit that is removed or added.</summary>
    public LossIntegral(double q, double σ, double δ, long least, bool isRemoved)
    {
        (_q, _σ, _δ, _least, _isRemoved) = (q, σ, δ, least, isRemoved);
        // any a > 0 is right. Near the best one for Chernoff's bound, few digits cancel; a little below it, rare large losses do not count yet
        double best = double.PositiveInfinity;
        for (double a = 1e-4; a < 1e5; a *= 1.1)
        {
            double bound = Chernoff(a, LogM(a), 2 * least);
            if (!(bound < best)) break;
            (best, _a) = (bound, a / 1.3);
        }
        _logM = LogM(_a);
    }

    /// <summary>log Σ exp.</summary>
    public static double LogSum(double[] terms) => terms.Max() is var top ? top + Math.Log(terms.Sum(term => Math.Exp(term - top))) : 0;

    /// <summary>The least ε from <paramref name="least"/> on with δ(ε) ≤ δ.</summary>
    public double Epsilon(long T, double least)
    {
        double high = Chernoff(_a, _logM, T);
        if (high <= least) return least;
        // few releases fade slowly. One more release, Gaussian and tiny, ends the integral and can only raise ε
        _line ??= Line();
        double μ2 = 2 * Math.Max(0, Negligible + T * _logEnd) / Math.Pow(_line[^1].S.Imaginary, 2);
        for (double low; high > least; high = low)
            if (Excess(low = Math.Max(least, high - 1 / _a)) > 0) return Brent.TryFindRoot(Excess, low, high, 1e-12, 100, out double root) ? root : high;
        return least;

        // the power T multiplies rounding errors, which count against the claim
        double Excess(double ε) => _line.Select(at => Complex.Exp(T * at.LogM + μ2 * at.S * (at.S + 1) / 2 - ε * at.S + at.LogWeight)).Sum(term => term.Real + 1e-16 * T * Math.Abs(term.Real)) / _δ - 1;
    }

    private double LogM(double a) => LogSum(Grid(a, 0).LogWeights);

    private double Chernoff(double a, double logM, double T) => (T * logM - Math.Log(_δ * (a + 1))) / a - Math.Log(1 + 1 / a);

    /// <summary>The loss on a grid of the noise, fine enough for Im s up to t, with the logarithms of its terms in M(a).</summary>
    private (double[] Losses, double[] LogWeights) Grid(double a, double t)
    {
        double h = 2 * Math.PI / ((t + 2 * Tails) / _σ + Tails), from = -Tails - (_isRemoved ? 0 : Math.Min(a / _σ, 3 * Tails)), to = Tails + (_isRemoved ? (a + 1) / _σ : 0);
        double[] losses = new double[(int)((to - from) / h)], weights = new double[losses.Length];
        for (int k = 0; k < losses.Length; k++)
        {
            double z = from + k * h, u = (z - 0.5 / _σ) / _σ, loss = u > 500 ? u + Math.Log(_q) : Math.Log(1 + _q * (Math.Exp(u) - 1));
            (losses[k], weights[k]) = (_isRemoved ? loss : -loss, (_isRemoved ? a + 1 : -a) * loss - z * z / 2 + Math.Log(h / Constants.Sqrt2Pi));
        }
        return (losses, weights);
    }

    private (Complex, Complex, Complex)[] Line()
    {
        // steps of 2π/P add δ(ε ± P)e^(±aP) to δ(ε). Chernoff's bound at any b > a says which P makes both negligible
        double digits = Negligible - Math.Log(_δ), P = ((double[])[1.1, 1.3, 1.5, 2, 3]).Min(k => (2 * _least * LogM(k * _a) + digits) / ((k - 1) * _a));
        double dt = 2 * Math.PI / Math.Max(P, digits / _a);
        for (int points = 32; ; points *= 2)
        {
            Complex[] m = new Complex[points];
            foreach ((double loss, double share) in Tilted(points * dt))
            {
                (Complex term, Complex turn) = (share, Complex.FromPolarCoordinates(1, dt * loss));
                for (int k = 0; k < points; k++, term *= turn) m[k] += term;
            }
            _logEnd = Math.Log(m[^(points / 8)..].Max(value => value.Magnitude));
            if (!(_least * _logEnd < -Negligible) && points < MostPoints) continue;
            return [.. m.Select((value, k) => new Complex(_a, k * dt) is var s
                ? (s, _logM + Complex.Log(value + 1e-300), Complex.Log((k == 0 ? 0.5 : 1) * dt / Math.PI / (s * (s + 1)))) : default)];
        }
    }

    private (double Loss, double Share)[] Tilted(double t) =>
        Grid(_a, t) is var (losses, weights) ? [.. losses.Zip(weights, (loss, weight) => (loss, Share: Math.Exp(weight - _logM))).Where(p => p.Share > 1e-22)] : [];
}
