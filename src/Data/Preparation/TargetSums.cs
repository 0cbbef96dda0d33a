using System.Globalization;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Preparation;

/// <summary>
/// What an intercept needs to know of the targets: the means of numbers, or the counts of classes. These sums travel apart from those of
/// the feature columns, which may have any names.
/// </summary>
internal static class TargetSums
{
    private const string OfNumbers = "the target",
        OfClass = "the class ";

    /// <summary>The sums of a node's training rows, before labels become classes.</summary>
    public static Dictionary<string, ColumnSums> Of(Table table, bool hasClasses)
    {
        if (!hasClasses)
            return Enumerable.Range(0, table.Outputs).ToDictionary(NameOf, output => SumsOf(table, output));
        // Amounts are refused as labels later on, and must not leave a site as the names of classes.
        KeyValuePair<double, long>[] counts = [.. ValueCounts.Of(table.Targets).OrderBy(count => count.Key)];
        bool areLabels = counts.Length <= ClassLabels.MostClasses && counts.All(count => double.IsInteger(count.Key));
        return areLabels ? counts.ToDictionary(count => NameOf(table, count.Key), count => new ColumnSums(count.Value, 0, 0, null)) : [];
    }

    /// <summary>The mean of each target; empty where the sums have none.</summary>
    public static double[] Means(IReadOnlyDictionary<string, ColumnSums>? sums) =>
        sums?.ContainsKey(OfNumbers) == true ? [.. Enumerable.Range(0, sums.Count).Select(output => sums[NameOf(output)].Mean)] : [];

    /// <summary>The share of the rarest class; 1/2 where the sums have no classes.</summary>
    public static double RarestShare(IReadOnlyDictionary<string, ColumnSums>? sums)
    {
        long[] counts = sums is null || sums.ContainsKey(OfNumbers) ? [] : [.. sums.Values.Select(each => each.Count)];
        return counts.Length < 2 ? 0.5 : (double)counts.Min() / counts.Sum();
    }

    /// <summary>The count, the mean and the squared deviations of one target.</summary>
    public static ColumnSums SumsOf(Table table, int output) =>
        ColumnSums.Of(Enumerable.Range(0, table.Rows).Select(row => table.Target(row)[output]));

    private static string NameOf(int output) => output == 0 ? OfNumbers : $"{OfNumbers} {output + 1}";

    private static string NameOf(Table table, double label) =>
        OfClass + (table.Texts?[(int)label] ?? label.ToString(CultureInfo.InvariantCulture));
}
