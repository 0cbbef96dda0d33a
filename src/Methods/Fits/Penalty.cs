using System.Runtime.CompilerServices;

namespace Gossip.Methods.Fits;

/// <summary>r(x) = Σₖ l2ₖxₖ²/2 + l1ₖ|xₖ|, with lowₖ ≤ xₖ ≤ highₖ.</summary>
/// <param name="L2">The weights of the squares.</param>
/// <param name="Kinks">The weight of the absolute value and the bounds of each parameter; null where r is smooth.</param>
internal sealed record Penalty(double[] L2, Kink[]? Kinks = null)
{
    /// <summary>Whether r is zero everywhere.</summary>
    public bool IsZero => Kinks is null && Array.TrueForAll(L2, weight => weight == 0);

    /// <summary>c·r.</summary>
    public Penalty Times(double c)
    {
        double[] l2 = new double[L2.Length];
        FitVectors.Add(c, L2, l2);
        return new(l2, Kinks is null ? null : Array.ConvertAll(Kinks, kink => kink with { L1 = c * kink.L1 }));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double Value(double[] x)
    {
        double sum = 0;
        for (int k = 0; k < x.Length; k++)
            sum += L2[k] * x[k] * x[k];
        return sum / 2 + KinkValue(x);
    }

    /// <summary>Σₖ l1ₖ|xₖ|.</summary>
    public double KinkValue(double[] x)
    {
        double sum = 0;
        for (int k = 0; k < Kinks?.Length; k++)
            sum += Kinks[k].L1 * Math.Abs(x[k]);
        return sum;
    }

    /// <summary>The gradient of the loss and the squares together.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddSlopes(double[] x, Span<double> gradient)
    {
        for (int k = 0; k < x.Length; k++)
            gradient[k] += L2[k] * x[k];
    }

    /// <summary>The nearest point within the bounds.</summary>
    public double[] Clamp(double[] x) => Kinks is null ? x : [.. x.Zip(Kinks, (each, kink) => Math.Clamp(each, kink.Low, kink.High))];
}
