namespace Gossip.Topology;

/// <summary>
/// The linear programming bound on λ₂ of all graphs with n nodes and degrees up to d, at rate 1 on every edge, in closed form
/// (Cioabă, Koolen, Nozaki and Vermette, SIAM J. Discrete Math. 30, 2016). Moore graphs and projective planes attain it.
/// </summary>
public static class DegreeBound
{
    /// <summary>The bound, for 2 ≤ d &lt; n.</summary>
    public static double Lambda2(int nodes, int degree)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(degree, 2);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(degree, nodes);
        // a tree of that degree has full layers around a node, and one that is filled to 1/c
        (double rest, double layer, int layers) = (nodes - 1, degree, 1);
        for (; rest > layer; layers++) (rest, layer) = (rest - layer, layer * (degree - 1));
        (double low, double high) = (-degree, degree);
        for (int k = 0; k < 60; k++) (low, high) = IsAboveRoots((low + high) / 2, degree, layers, layer / rest) ? (low, (low + high) / 2) : ((low + high) / 2, high);
        return degree - high;
    }

    /// <summary>Whether x is above all roots of G_l + (c − 1)G_(l−1), where G₀ = 1, G₁ = x + 1 and G_(i+1) = xG_i − (d − 1)G_(i−1).</summary>
    private static bool IsAboveRoots(double x, int degree, int layers, double c)
    {
        double ratio = x + 1;
        for (int i = 1; i < layers; i++)
        {
            if (ratio <= 0) return false;
            ratio = x - (degree - 1) / ratio;
        }
        return ratio + c - 1 > 0;
    }
}
