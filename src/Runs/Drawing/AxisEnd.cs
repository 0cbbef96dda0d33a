namespace Gossip.Runs.Drawing;

/// <summary>Where a common x-axis ends: curves that go on and on without reaching their target do not squeeze those that reach it.</summary>
internal static class AxisEnd
{
    private const double Beyond = 1.25, Squeezed = 2;

    /// <summary>The end for curves, each with the end of its own and whether it reached its target; infinite where all can be shown.</summary>
    public static double Of(IReadOnlyList<(double End, bool IsReached)> curves)
    {
        double[] reached = [.. curves.Where(curve => curve.IsReached && double.IsFinite(curve.End)).Select(curve => curve.End)];
        if (reached.Length == 0) return double.PositiveInfinity;
        double end = Beyond * reached.Max();
        return end > 0 && curves.Any(curve => curve.End > Squeezed * end) ? end : double.PositiveInfinity;
    }
}
