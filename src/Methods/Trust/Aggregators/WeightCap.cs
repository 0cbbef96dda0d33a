namespace Gossip.Methods.Trust.Aggregators;

/// <summary>
/// Weights come from the clients, and liars may be the heaviest. So weights are cut at the largest cap under which the f heaviest have at most
/// a third of all weight, or f/n where that is more.
/// </summary>
/// <param name="Least">The weight that a client without any is given, so that a cap exists.</param>
/// <param name="Most">The cap.</param>
/// <param name="Total">The sum of the weights between these limits.</param>
internal readonly record struct WeightCap(double Least, double Most, double Total)
{
    /// <summary>The cap of ascending weights, the last of which is positive.</summary>
    public static WeightCap Of(ReadOnlySpan<double> ascending, int liars)
    {
        double share = Aggregator.MostWeightOfLiars(liars, ascending.Length);
        double least = Math.Max(ascending[0], 1e-12 * ascending[^1]);
        (double safe, double cap) = (least, ascending[^1]);
        // The share of the heaviest grows with the cap, and is f/n at the least weight: bisection.
        for (int step = 0; step < 64 && !Holds(ascending, cap); step++)
        {
            double middle = Math.Sqrt(safe * cap);
            (safe, cap) = Holds(ascending, middle) ? (middle, cap) : (safe, middle);
        }
        double most = Holds(ascending, cap) ? cap : safe;
        return new(least, most, Sum(ascending, most));

        bool Holds(ReadOnlySpan<double> weights, double limit) => Sum(weights[^liars..], limit) <= share * Sum(weights, limit);

        double Sum(ReadOnlySpan<double> weights, double limit)
        {
            double sum = 0;
            foreach (double weight in weights)
                sum += Math.Min(Math.Max(weight, least), limit);
            return sum;
        }
    }

    /// <summary>A weight within the limits, in units of 2⁻⁵² of the total. Rounding in sums could otherwise let a sliver of a lie through.</summary>
    public double Whole(double weight) => Math.Ceiling(Math.Clamp(weight, Least, Most) / Total * (1L << 52));
}
