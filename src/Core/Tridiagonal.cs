namespace Gossip.Core;

/// <summary>A symmetric tridiagonal matrix.</summary>
/// <param name="alpha">The diagonal α₀, …, αₖ₋₁.</param>
/// <param name="beta">The entries β₀, …, βₖ₋₂ beside it, none below zero. Further ones do not count.</param>
internal sealed class Tridiagonal(double[] alpha, double[] beta)
{
    /// <summary>A matrix whose eigenvalues have the opposite sign. The entries of its eigenvectors differ only by signs.</summary>
    public Tridiagonal Negated() => new(Array.ConvertAll(alpha, entry => -entry), beta);

    /// <summary>The largest eigenvalue, by bisection on the signs of the pivots.</summary>
    public double Largest()
    {
        double low = alpha.Max();
        double high = low;
        for (int i = 0; i < alpha.Length; i++)
            high = Math.Max(high, alpha[i] + (i > 0 ? beta[i - 1] : 0) + (i < alpha.Length - 1 ? beta[i] : 0));
        while (low + (high - low) / 2 is var middle && middle > low && middle < high)
        {
            if (IsAbove(middle))
                high = middle;
            else
                low = middle;
        }
        return high;
    }

    public double Least() => -Negated().Largest();

    /// <summary>The unit vector of an eigenvalue, by a twisted factorisation (Dhillon and Parlett, 2004).</summary>
    public double[] VectorOf(double value)
    {
        int k = alpha.Length;
        double[] down = new double[k];
        double[] up = new double[k];
        for (int i = 0; i < k; i++)
            down[i] = Solid(alpha[i] - value - (i > 0 ? beta[i - 1] * beta[i - 1] / down[i - 1] : 0));
        for (int i = k - 1; i >= 0; i--)
            up[i] = Solid(alpha[i] - value - (i < k - 1 ? beta[i] * beta[i] / up[i + 1] : 0));
        int twist = 0;
        for (int i = 1; i < k; i++)
            twist = Gap(i) < Gap(twist) ? i : twist;
        double[] s = new double[k];
        s[twist] = 1;
        for (int i = twist - 1; i >= 0; i--)
            s[i] = -beta[i] * s[i + 1] / down[i];
        for (int i = twist + 1; i < k; i++)
            s[i] = -beta[i - 1] * s[i - 1] / up[i];
        Reals.Scale(1 / Reals.Norm(s), s);
        return s;

        double Gap(int i) => Math.Abs(down[i] + up[i] - (alpha[i] - value));

        // A pivot of zero is a rounding away from a tiny one.
        double Solid(double pivot) => pivot != 0 ? pivot : -1e-300 * (value == 0 ? 1 : Math.Abs(value));
    }

    private bool IsAbove(double value)
    {
        double pivot = alpha[0] - value;
        for (int i = 1; i < alpha.Length && pivot < 0; i++)
            pivot = alpha[i] - value - beta[i - 1] * beta[i - 1] / pivot;
        return pivot < 0;
    }
}
