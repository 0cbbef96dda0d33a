using Gossip.Experiments.Measures;

namespace Gossip.Runs.Results;

/// <summary>How fast the error really fell.</summary>
internal static class Slope
{
    /// <summary>A run whose error gets below this has converged, however long it goes on.</summary>
    private const double Rounding = 1e-16;

    /// <summary>
    /// −d ln(error)/dt by least squares, from a third of the way to the floor, where the error first comes within ten
    /// times its least value (to the end where it still falls); null where that is too short to say.
    /// </summary>
    public static double? Of(IReadOnlyList<Row> points)
    {
        int place = points[0].Columns.IndexOf("relative_squared_distance");
        if (place < 0) return null;
        double Error(Row p) => p.Values[place];
        double least = double.PositiveInfinity;
        foreach (Row p in points)
            if (Error(p) > 0) least = Math.Min(least, Error(p));
        int end = 0;
        while (end < points.Count && !(Error(points[end]) <= 10 * least)) end++;
        double until = Math.Max(end < points.Count ? points[end].Time : 0, least < Rounding ? 0 : points[^1].Time / 10);
        double n = 0, t = 0, y = 0, tt = 0, ty = 0;
        foreach (Row p in points)
        {
            if (p.Time < until / 3 || !(Error(p) > 0)) continue;
            if (p.Time > until) break;
            double log = Math.Log(Error(p));
            (n, t, y, tt, ty) = (n + 1, t + p.Time, y + log, tt + p.Time * p.Time, ty + p.Time * log);
        }
        double spread = n * tt - t * t;
        return n >= 5 && spread > 0 ? -(n * ty - t * y) / spread : null;
    }
}
