using MathNet.Numerics.Statistics;

namespace Gossip.Data.Preparation;

/// <summary>The usual size of the differences between numbers, which wild ones do not move.</summary>
internal static class Spread
{
    /// <summary>The median distance from a centre of the numbers that differ from it; null where none does.</summary>
    /// <param name="numbers">The numbers.</param>
    /// <param name="centre">The centre; null takes their median.</param>
    public static double? Of(double[] numbers, double? centre = null)
    {
        double middle = centre ?? numbers.Median();
        double[] distances = [.. numbers.Select(number => Math.Abs(number - middle)).Where(distance => distance > 0)];
        return distances is [] ? null : distances.Median();
    }
}
