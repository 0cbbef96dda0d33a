using System.Globalization;
using System.Numerics;
using MathNet.Numerics;
using MathNet.Numerics.RootFinding;

namespace Gossip.Objectives.Privacy;

/// <summary>
/// The least ε for which T releases are (ε, δ)-private. Each release takes every unit with probability q, sums contributions of length at most 1,
/// and adds N(0, σ²I). Neighbouring data differ by one unit, which is there or not. For one thread at a time.
/// </summary>
/// <param name="q">In (0, 1].</param>
/// <param name="sigma">σ &gt; 0.</param>
/// <param name="delta">δ in (0, 1).</param>
internal sealed class Accountant(double q, double sigma, double delta)
{
    /// <summary>With less noise, ε is in the hundreds, and the gain from sampling is left out.</summary>
    private const double LeastSigma = 0.1;

    private static readonly int[] s_orders = [.. Enumerable.Range(2, 63), 80, 96, 128, 256, 512];
    private readonly Dictionary<int, LossIntegral[]> _octaves = [];
    private readonly Dictionary<double, double> _known = [];

    /// <summary>q.</summary>
    public double SamplingRate => q;

    /// <summary>σ.</summary>
    public double Sigma => sigma;

    /// <summary>The accountant with the least noise, to six digits, that keeps so many releases within <paramref name="epsilon"/>.</summary>
    public static Accountant For(double epsilon, double q, double releases, double delta)
    {
        double high = 1 + q * Math.Sqrt(releases);
        while (Excess(high) > 0) high *= 2;
        while (Excess(high / 2) <= 0) high /= 2;
        Brent.TryFindRoot(Excess, high / 2, high, 1e-7 * high, 60, out double σ);
        // rounded, so that all machines agree on it
        for (double step = 1e-6; Excess(σ = double.Parse(σ.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture)) > 0; step *= 2) σ *= 1 + step;
        return new(q, σ, delta);

        double Excess(double noise) => new Accountant(q, noise, delta).Epsilon(releases) - epsilon;
    }

    /// <summary>ε after T releases. Without sampling, T may be any number: a release of sensitivity s counts s².</summary>
    public double Epsilon(double releases)
    {
        if (releases <= 0) return 0;
        if (_known.TryGetValue(releases, out double known)) return known;
        return _known[releases] = q == 1 || sigma < LeastSigma ? OfGaussian(Math.Sqrt(releases) / sigma, delta)
            : releases <= 1 ? OfOne() : OfMany((long)Math.Ceiling(releases));
    }

    /// <summary>The most releases that stay within <paramref name="epsilon"/>, up to 2⁴⁰.</summary>
    public long Releases(double epsilon)
    {
        long step = 1, most = 0;
        while (step < 1L << 40 && Epsilon(step) <= epsilon) step *= 2;
        while ((step /= 2) > 0)
            if (Epsilon(most + step) <= epsilon) most += step;
        return most;
    }

    /// <summary>The usual, looser bound by Rényi divergences of whole orders (Mironov, Talwar and Zhang, 2019; Balle et al., 2020, theorem 21).</summary>
    public double RenyiBound(double releases) => releases <= 0 ? 0 : Math.Max(0, s_orders.Min(a => releases * Renyi(a) + Math.Log(1 - 1.0 / a) - Math.Log(delta * a) / (a - 1)));

    /// <summary>Solves δ = Φ(μ/2 − ε/μ) − e^ε Φ(−μ/2 − ε/μ) (Balle and Wang, 2018).</summary>
    private static double OfGaussian(double μ, double δ) => δ >= 1 ? 0
        : Root(ε => Math.Exp(LogΦ(μ / 2 - ε / μ)) - Math.Exp(ε + LogΦ(-μ / 2 - ε / μ)) - δ, μ * (μ / 2 + Math.Sqrt(-2 * Math.Log(δ))));

    private static double LogΦ(double x) => x > -36 ? Math.Log(SpecialFunctions.Erfc(-x / Constants.Sqrt2) / 2)
        : -x * x / 2 - Math.Log(-x * Constants.Sqrt2Pi) + Math.Log(1 - (1 - (3 - 15 / (x * x)) / (x * x)) / (x * x));

    /// <summary>Where a falling function crosses zero, from above.</summary>
    private static double Root(Func<double, double> excess, double high)
    {
        if (excess(0) <= 0) return 0;
        for (double step = high / 2; step > 1e-15 * high; step /= 2)
            if (excess(high - step) <= 0) high -= step;
        return high;
    }

    /// <summary>Sampling turns (ε, δ/q) into (log(1 − q + q e^ε), δ), and that is tight (Balle, Barthe and Gaboardi, 2018).</summary>
    private double OfOne() => Math.Log(1 - q + q * Math.Exp(OfGaussian(1 / sigma, delta / q)));

    private double OfMany(long T)
    {
        int octave = BitOperations.Log2((ulong)T);
        if (!_octaves.TryGetValue(octave, out LossIntegral[]? both)) _octaves[octave] = both = [new(q, sigma, delta, 1L << octave, isRemoved: true), new(q, sigma, delta, 1L << octave, isRemoved: false)];
        return both[1].Epsilon(T, least: both[0].Epsilon(T, least: 0));
    }

    private double Renyi(int a) => q == 1 ? a / (2 * sigma * sigma) : LossIntegral.LogSum(
        [.. Enumerable.Range(0, a + 1).Select(i => SpecialFunctions.BinomialLn(a, i) + i * Math.Log(q) + (a - i) * Math.Log(1 - q) + (i * i - i) / (2 * sigma * sigma))]) / (a - 1);
}
