namespace Gossip.Topology.Spectra;

/// <summary>
/// The linear programming bound on λ₂ of all graphs with n nodes and degrees up to d, at rate 1 on every edge. Moore graphs and projective planes attain it.
/// It is d − θ, with θ the largest root of P_l + sP_(l−1), where P₀ = 1 and P_(i+1) = xP_i − (d − 1)P_(i−1). P₁ = x + 1 gives the bound of Cioabă, Koolen, Nozaki
/// and Vermette (SIAM J. Discrete Math. 30, 2016). Just above a Moore number their quadrature has a node below −d; P₁ = x fixes it at −d, as in Levenshtein's even bounds.
/// </summary>
internal static class DegreeBound
{
    /// <summary>The bound, for 2 ≤ d &lt; n.</summary>
    public static double Lambda2(int nodes, int degree)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(degree, 2);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(degree, nodes);
        // a tree of that degree has full layers around a node, and the rest of the nodes in one more
        (double rest, double layer, int layers) = (nodes - 1, degree, 1);
        for (; rest > layer; layers++) (rest, layer) = (rest - layer, layer * (degree - 1));
        double branch = layer / degree;
        return degree - (rest < branch ? LargestRoot(degree, 0, layers - 1, (branch - rest) / (branch + rest)) : LargestRoot(degree, 1, layers, layer / rest - 1));
    }

    /// <summary>By bisection: x is above all roots if all P_i(x) and the sum are positive.</summary>
    private static double LargestRoot(int degree, double offset, int l, double s)
    {
        (double low, double high) = (-degree, degree);
        for (int k = 0; k < 60; k++)
        {
            double x = (low + high) / 2, ratio = x + offset;
            int i = 1;
            for (; i < l && ratio > 0; i++) ratio = x - (degree - 1) / ratio;
            (low, high) = i == l && ratio + s > 0 ? (low, x) : (x, high);
        }
        return high;
    }
}
