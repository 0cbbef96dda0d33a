namespace Gossip.Methods.Fits;

/// <summary>The part of one parameter's penalty that is not smooth: l1·|x|, with low ≤ x ≤ high.</summary>
internal readonly record struct Kink(double L1, double Low, double High)
{
    /// <summary>The minimiser of h(y − x)²/2 + g(y − x) + l1|y| within the bounds.</summary>
    public double Minimiser(double x, double g, double h)
    {
        double pull = h * x - g;
        return Math.Clamp((pull - Math.Clamp(pull, -L1, L1)) / h, Low, High);
    }

    /// <summary>Whether x is at a bound, or at the corner of the absolute value.</summary>
    public bool Holds(double x) => x == Low || x == High || (x == 0 && L1 > 0);

    /// <summary>The subgradient of least size at x, where the smooth part has the slope g.</summary>
    public double Slope(double x, double g)
    {
        double right = g + (x >= 0 ? L1 : -L1);
        double left = g + (x > 0 ? L1 : -L1);
        return right < 0 && x < High ? right
            : left > 0 && x > Low ? left
            : 0;
    }

    /// <summary>Where a move from x to y ends if it stops at the first bound or corner.</summary>
    public double Stop(double x, double y) => Math.Clamp(L1 > 0 && x * y < 0 ? 0 : y, Low, High);
}
