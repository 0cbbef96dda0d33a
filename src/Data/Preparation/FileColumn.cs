using System.Globalization;
using System.Text.Json.Serialization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Preparation;

/// <summary>What a column of a file has, for people.</summary>
/// <param name="Name">Its name, or x1, x2, … by its number.</param>
/// <param name="Role">feature, target, client, or unused.</param>
/// <param name="Kind">numbers, text, or mixed.</param>
/// <param name="Gaps">How many rows have no value.</param>
/// <param name="Values">From where to where numbers go, or the first texts.</param>
/// <param name="First">The first rows as they are understood.</param>
internal sealed record FileColumn(string Name, string Role, string Kind, int Gaps, string Values, IReadOnlyList<string> First)
{
    private const int Rows = 5, Texts = 5, MostLabels = 100;

    /// <summary>Whether it is a feature that says something of new rows: no gaps alone, no names or numbers of rows.</summary>
    public bool IsUsable => !HasFlaw;

    private bool HasFlaw { get; init; }

    /// <summary>All different values, if there are at most a hundred; else null. Of two classes the negative one stands first.</summary>
    [JsonIgnore]
    public IReadOnlyList<string>? Labels { get; private init; }

    /// <summary>All columns of a file.</summary>
    internal static IReadOnlyList<FileColumn> Of(RawData data, ColumnRoles roles)
    {
        bool isSparse = SparseShape.Of(data)?.StaysSparse() == true;
        List<FileColumn> columns = isSparse ? OfSparse(data, RoleOf) : OfDense(data, RoleOf);
        if (data.Labels is { } labels)
            columns.InsertRange(0, OfDense(labels, _ => "target").Select(column => column with { Name = "labels" }));
        return columns;

        string RoleOf(int k) => k == roles.Client ? "client" : roles.Targets.Contains(k) ? "target" : Array.BinarySearch(roles.Features, k) >= 0 ? "feature" : "unused";
    }

    /// <summary>The columns of compressed rows, in one pass over the entries. Only a target or a client column is read whole.</summary>
    private static List<FileColumn> OfSparse(RawData data, Func<int, string> roleOf)
    {
        var rows = (SparseRows)data.Content;
        (double Least, double Most, int Entries)[] ranges = new (double, double, int)[data.Width];
        foreach ((int k, double value) in rows.Pairs())
            ranges[k] = ranges[k] is { Entries: > 0 } seen ? (Math.Min(seen.Least, value), Math.Max(seen.Most, value), seen.Entries + 1) : (value, value, 1);
        return [.. ranges.Select((range, k) =>
        {
            if (roleOf(k) is "target" or "client" && data.CellsOf(k).ToArray() is var cells)
                return OfDense(new(data.Source, [data.FeatureOf(k)], 1, new Numbers<double>(cells), null), _ => roleOf(k))[0];
            (double least, double most) = range.Entries == data.Rows ? (range.Least, range.Most) : (Math.Min(0, range.Least), Math.Max(0, range.Most));
            return new FileColumn(data.FeatureOf(k), roleOf(k), "numbers", 0, $"{Number(least)} to {Number(most)}", [.. data.CellsOf(k).Take(Rows).Select(cell => cell == 0 ? "0" : Number(cell))]);
        })];
    }

    private static List<FileColumn> OfDense(RawData data, Func<int, string> roleOf)
    {
        double[] values = data.Values;
        return [.. PooledColumn.Of(data, values).Select((sums, k) => Column(data, values, k, roleOf(k), sums))];
    }

    private static FileColumn Column(RawData data, double[] values, int column, string role, PooledColumn sums)
    {
        string[]? words = data.Words.GetValueOrDefault(column);
        (int gaps, double least, double most) = ((int)sums.Gaps, sums.Least, sums.Most);
        string[]? mixed = data.Mixed.GetValueOrDefault(column);
        string numbers = double.IsFinite(least) ? $"{Number(least)} to {Number(most)}" : "",
            range = words is not null ? WordList.Of(words, Texts) : mixed is not null ? $"{numbers}; {WordList.Of(mixed, Texts)}" : numbers;
        return new(data.FeatureOf(column), role, mixed is not null ? "mixed" : words is null ? "numbers" : "text", gaps, range,
            [.. Enumerable.Range(0, Math.Min(Rows, data.Rows)).Select(row => Text(values[row * data.Width + column]))])
        {
            HasFlaw = !sums.IsUsable,
            Labels = words is [var first, var second] && ClassLabels.MeansNo(second) ? [second, first] : words ?? (mixed is null ? Different(data, values, column) : null),
        };

        string Text(double cell) => Cells.TextOf(cell) is { } text ? mixed![text] : double.IsNaN(cell) ? "" : words?[(int)cell] ?? Number(cell);
    }

    private static string[]? Different(RawData data, double[] cells, int column)
    {
        // A gap counts as one more value.
        IEnumerable<double> values = ValueCounts.Of(cells.AsSpan(Math.Min(column, cells.Length)), data.Width, MostLabels + 1).Keys;
        SortedSet<double> found = [.. values.Where(double.IsFinite)];
        return found.Count > MostLabels ? null : [.. found.Select(value => value.ToString(CultureInfo.InvariantCulture))];
    }

    private static string Number(double value) => value.ToString("G6", CultureInfo.InvariantCulture);
}
