namespace Gossip.Runs.Drawing;

/// <summary>The axis of what a plot shows, upwards in its frame.</summary>
internal interface IAxis
{
    /// <summary>Below this share of the largest value what is negative is a rounding error.</summary>
    private const double Rounding = 1e-9;

    /// <summary>How it is divided, in a word.</summary>
    string Kind { get; }

    /// <summary>
    /// The axis that shows all of <paramref name="measured"/>, and of <paramref name="bounds"/> what is not far away: logarithmic, or linear
    /// if something is below zero, or if all values are within a factor of ten.
    /// </summary>
    static IAxis Covering(IEnumerable<double> measured, IEnumerable<double> bounds)
    {
        double[] all = [.. measured.Where(double.IsFinite)], beside = [.. bounds];
        if (beside.Length == 0 && all.Length > 0 && all.Min() > 0 && all.Max() < 10 * all.Min()) return ValueAxis.Covering(all);
        return all.Length > 0 && all.Min() < -Rounding * all.Max(Math.Abs) ? ValueAxis.Covering(all, beside) : LogAxis.Covering(all, beside);
    }

    /// <summary>0 at the low end, 1 at the high end; values beyond may be outside.</summary>
    double Position(double value);

    /// <summary>Draws labels on the left of a plot's frame, and the grid to its right end.</summary>
    void Draw(Markup svg, double right = PlotPanel.Right);
}
