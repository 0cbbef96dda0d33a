namespace Gossip.Data.Tables;

/// <summary>Ties times that differ only by rounding, such as differences of ages, as <c>aeqSurv</c> of R's package survival does.</summary>
internal static class NearTimes
{
    /// <summary>The square root of the precision of a double.</summary>
    private const double Tolerance = 1.0 / (1 << 26);

    /// <summary>Each time as the least of its chain of near times. Near is within the tolerance, or that share of the mean time.</summary>
    public static double[] Tied(double[] times)
    {
        double[] distinct = [.. ValueCounts.Of(times).Keys.Where(time => !double.IsNaN(time))];
        Array.Sort(distinct);
        double near = Tolerance * Math.Max(1, distinct.Sum(Math.Abs) / distinct.Length);
        Dictionary<double, double> tied = [];
        for (int k = 1; k < distinct.Length; k++)
            if (distinct[k] - distinct[k - 1] <= near)
                tied[distinct[k]] = tied.GetValueOrDefault(distinct[k - 1], distinct[k - 1]);
        return tied.Count == 0 ? times : Array.ConvertAll(times, time => tied.GetValueOrDefault(time, time));
    }
}
