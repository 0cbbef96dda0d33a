using Gossip.Sdp.Algebra;

namespace Gossip.Sdp.Design;

/// <summary>What a rate between any two nodes would be worth to a network, and what it would cost: a dual point.</summary>
internal sealed class Prices(int n)
{
    /// <summary>The share of the mean price that even an idle node charges for a new link, which will make it busy.</summary>
    private const double Idle = 0.5;

    /// <summary>eᵀSe is the worth of a unit of rate.</summary>
    public Dense S { get; } = new(n, n);

    /// <summary>w: a unit of rate costs ℓ(w_i + w_j).</summary>
    public double[] W { get; } = new double[n];

    /// <summary>The mean of w.</summary>
    public double Mean { get; set; }

    /// <summary>The worth of a link over its cost.</summary>
    public double Gain(int i, int j, double time) => GreenPowers.Form(S, i, j) / (time * (W[i] + W[j] + 2 * Idle * Mean));

    public void CopyFrom(Prices other)
    {
        S.CopyFrom(other.S);
        other.W.CopyTo(W, 0);
        Mean = other.Mean;
    }
}
