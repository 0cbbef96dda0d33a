using Gossip.Core;

namespace Gossip.Sdp.Saddle;

/// <summary>
/// The dual of a maximum, by a method of multipliers. Weight k is max(0, (m_k + s_k)(x_k/level)^power − s_k), and the memory m follows the weights
/// slowly. So they gather on the largest x_k although the power stays small. The shift s_k lets a weight of zero come back at once.
/// </summary>
internal sealed class Multipliers(int count, double power)
{
    /// <summary>Once the largest x_k is near the mean, those that stay near the largest get a higher power, step by step.</summary>
    private const double Near = 1.05, Rise = 1.03, Fall = 0.99, MostBoost = 12;

    private readonly double[] _memory = [.. Enumerable.Repeat(1.0 / count, count)], _sum = new double[count], _boost = [.. Enumerable.Repeat(1.0, count)];

    /// <summary>Weights that sum to one.</summary>
    public double[] Weights { get; } = [.. Enumerable.Repeat(1.0 / count, count)];

    /// <summary>Finds the weights for x, and moves the memory by a share of the way to them.</summary>
    public void Follow(double[] x, double[] shifts, double share)
    {
        double largest = x.Max(), mean = Reals.Dot(_memory, x), factor = double.PositiveInfinity;
        double high = largest < Near * mean ? (mean + largest) / 2 : largest, unit = 1 / Math.Max(mean, largest / 100);
        for (int k = 0; k < count; k++)
        {
            _boost[k] = x[k] > high ? Math.Min(MostBoost, Rise * _boost[k]) : Math.Max(1, Fall * _boost[k]);
            Weights[k] = (_memory[k] + shifts[k]) * Math.Pow(unit * x[k], power * _boost[k]);
        }
        // Newton's method for the level, from above
        for (double before = double.NaN; !(factor > before * (1 - 1e-9));)
        {
            (double sum, double shifted) = (0, 1);
            for (int k = 0; k < count; k++)
                if (factor * Weights[k] > shifts[k]) (sum, shifted) = (sum + Weights[k], shifted + shifts[k]);
            (before, factor) = (factor, sum > 0 ? shifted / sum : throw new ArithmeticException("the duals are not finite"));
        }
        for (int k = 0; k < count; k++)
        {
            Weights[k] = Math.Max(0, factor * Weights[k] - shifts[k]);
            _sum[k] += _memory[k] += share * (Weights[k] - _memory[k]);
        }
    }

    /// <summary>Replaces the memory by its mean since the last restart.</summary>
    public void Restart()
    {
        double total = _sum.Sum();
        for (int k = 0; k < count && total > 0; k++) (_memory[k], _sum[k]) = (_sum[k] / total, 0);
    }
}
