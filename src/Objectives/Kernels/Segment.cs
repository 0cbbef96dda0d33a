using MathNet.Numerics.Integration;

namespace Gossip.Objectives;

/// <summary>Taylor's remainder in integral form, for differences that subtraction would lose.</summary>
public static class Segment
{
    private static readonly GaussLegendreRule Long = new(0, 1, 12), Short = new(0, 1, 5), Tiny = new(0, 1, 3);

    /// <summary>∫₀¹ (1 − s) curvature(s) ds by twelve Gauss points: all terms positive, so nothing cancels.</summary>
    public static double Remainder(Func<double, double> curvature) => Remainder(1, curvature);

    /// <summary>
    /// The same with fewer points where they give all digits: the segment is short, of a <paramref name="length"/> in units over which the
    /// curvature changes by a factor e at most.
    /// </summary>
    public static double Remainder(double length, Func<double, double> curvature)
    {
        GaussLegendreRule rule = length < 2e-3 ? Tiny : length < 0.1 ? Short : Long;
        double sum = 0;
        for (int k = 0; k < rule.Order; k++)
        {
            double s = rule.GetAbscissa(k);
            sum += rule.GetWeight(k) * (1 - s) * curvature(s);
        }
        return sum;
    }
}
