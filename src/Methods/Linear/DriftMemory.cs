namespace Gossip.Methods.Linear;

/// <summary>
/// A row h that takes the bias of <see cref="GossipSgd"/> away, and is never sent:
/// <code>
/// gradient:  x −= γ(∇f(x) + h)
/// exchange:  h += (κ/2)w
/// </code>
/// The sum of h over all nodes stays zero, so at rest hᵢ = −∇fᵢ(x*). Convergence is measured, not proven.
/// </summary>
public static class DriftMemory
{
    /// <summary>κ = 1/(γ(4χ₂ + 1)): half of what is stable in the mean square on flat objectives, or less.</summary>
    public static double Kappa(double rate, double chi2) => 1 / (rate * (4 * chi2 + 1));

    /// <summary>A method whose first row x takes plain steps, with h as its last row.</summary>
    public static LinearMethod AddTo(LinearMethod plain, double kappa)
    {
        LinearMethod method = plain.WithRows(["h"], [0]);
        int h = plain.Rows.Length;
        method.GradientMatrix[0, h] = plain.GradientGain[0];
        return method with { ExchangeGain = method.ExchangeGain.SetItem(h, kappa / 2), Rest = new(method.WarmStart, [.. new double[h], -1], [.. new double[h], -1]) };
    }
}
