using System.Globalization;
using Gossip.Core;
using Gossip.Objectives.Problems;
using MathNet.Numerics.Statistics;
using Line = (string Text, string Why);

namespace Gossip.Runs.Support;

/// <summary>
/// The keys of a first experiment that follow the unit of its target, so that its model does not. Least squares needs none, since its
/// penalty already grows with the unit as its loss does.
/// </summary>
internal static class FirstUnit
{
    /// <summary>What is said where Huber's <c>delta</c> must not be taken from the rows.</summary>
    public const string NoteOfPrivacy = "set problem.delta to a usual residual: a private file takes no number from the targets";

    /// <summary>A learner without a <c>count-unit</c> hardly moves if all counts are below this.</summary>
    private const double LeastPlainCount = 0.01;

    /// <summary>The steps of <c>sea-omd</c> suit counts whose median is at most this.</summary>
    private const double LargestUsualCount = 4;

    /// <summary>The line of <c>problem.l2</c>, for a penalty that weighs about as much as one row.</summary>
    public static Line L2Of(long rows) => (L2Text(1.0 / rows), $"1/N for {rows} training rows, as scikit-learn's C = 1; 0 for no penalty");

    /// <summary>The same for the Poisson loss, whose curvature is the mean count.</summary>
    public static Line L2OfCounts(PreparedTables tables)
    {
        double[] counts = TargetsOf(tables);
        double mean = counts.Average();
        return mean > 0
            ? (L2Text(mean / counts.Length), $"the mean count over N = {counts.Length} training rows; 0 for no penalty")
            : L2Of(counts.Length);
    }

    /// <summary>
    /// The factor for the tolerance of a Poisson fit; null for whole counts. Its standard errors take the targets for counts, so they
    /// grow as the unit shrinks.
    /// </summary>
    public static double? ToleranceOfCounts(PreparedTables tables)
    {
        double[] counts = TargetsOf(tables);
        return counts.Average() is > 0 and < 1 and var mean && !Array.TrueForAll(counts, double.IsInteger) ? Math.Sqrt(mean) : null;
    }

    /// <summary>
    /// The <c>count-unit</c> of a learner: the least positive target, or more if the usual one would then be a large count. It is null
    /// for small whole counts.
    /// </summary>
    public static string? CountUnitOf(PreparedTables tables)
    {
        double[] counts = Array.FindAll(TargetsOf(tables), count => count > 0);
        double unit = counts.Length > 0 ? Math.Max(counts.Min(), ArrayStatistics.MedianInplace(counts) / LargestUsualCount) : 1;
        return unit == 1 ? null : UnitText(unit);
    }

    /// <summary>Refuses counts so small that a learner without a <c>count-unit</c> would stay at a constant.</summary>
    public static void RequirePlainCounts(PreparedTables tables)
    {
        if (TargetsOf(tables).Max() is > 0 and < LeastPlainCount and var most)
            throw InputException.At(
                "--method",
                string.Create(CultureInfo.InvariantCulture, $"a learner, and counts of at most {most:G3}"),
                "sea-omd with an intercept and no domain, or the target in whole counts"
            );
    }

    /// <summary>
    /// Whether that penalty is so far above the squares of standardised columns that whitening would only shrink them beside the intercept.
    /// </summary>
    public static bool SwampsWhitening(PreparedTables tables) => TargetsOf(tables) is var counts && counts.Average() > 10 * counts.Length;

    /// <summary>Huber's <c>delta</c>: the median distance of the other targets from their median, which wild cells do not move.</summary>
    public static string DeltaOf(PreparedTables tables)
    {
        double[] targets = TargetsOf(tables);
        double median = ArrayStatistics.MedianInplace(targets);
        double[] distances = [.. targets.Select(target => Math.Abs(target - median)).Where(distance => distance > 0)];
        double delta = distances.Length > 0 ? ArrayStatistics.MedianInplace(distances) : 1;
        return UnitText(delta);
    }

    private static string UnitText(double size) => size.ToString("0.0##e+0", CultureInfo.InvariantCulture);

    private static double[] TargetsOf(PreparedTables tables) => [.. tables.Nodes.SelectMany(table => table.Targets)];

    private static string L2Text(double l2) => string.Create(CultureInfo.InvariantCulture, $"  l2: {l2:0.0#####e+0}");
}
