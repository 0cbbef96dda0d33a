using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>
/// Finds the levels that the guards of a site would refuse, column after column. Such a level has few rows in all or in a class, or few
/// rows tell it from a level of an earlier column.
/// </summary>
/// <param name="file">The site's table.</param>
/// <param name="labels">The place of its classes; null where the targets are amounts.</param>
/// <param name="least">The fewest rows that a sum may rest on.</param>
internal sealed class SiteLevels(RawData file, int? labels, int least)
{
    private const int Gap = -1;

    /// <summary>The partitions of the rows by earlier columns. Each has the rows of every row's group.</summary>
    private readonly List<int[][]> _earlier = [];

    /// <summary>The column at a place of the table, in which such levels count as the commonest one.</summary>
    public TextColumn Guarded(TextColumn column, int place)
    {
        string[] words = file.Words.GetValueOrDefault(place) ?? [];
        int[] levels = [.. file.CellsOf(place).Select(cell => double.IsNaN(cell) ? Gap : (int)cell)];
        ILookup<int, int> rowsOf = Enumerable.Range(0, levels.Length).Where(HasLabel).ToLookup(row => levels[row]);
        int commonest = rowsOf
            .Where(rows => rows.Key != Gap && rows.Count() >= least)
            .OrderByDescending(rows => rows.Count())
            .ThenBy(rows => words[rows.Key], StringComparer.Ordinal)
            .Select(rows => rows.Key)
            .FirstOrDefault(Gap);
        HashSet<int> hidden = [.. Enumerable.Range(Gap, words.Length + 1).Where(IsHidden)];
        ILookup<int, int> merged = rowsOf.SelectMany(rows => rows).ToLookup(row => hidden.Contains(levels[row]) ? commonest : levels[row]);
        Remember(merged.Select(rows => rows.ToArray()));
        Remember(merged.SelectMany(ByClass));
        return column with
        {
            Hidden = [.. hidden.Where(level => level != Gap).Select(level => words[level])],
            HidesGaps = hidden.Contains(Gap) && column.KeepsGaps,
            StandIn = commonest == Gap ? null : words[commonest],
        };

        bool IsHidden(int level) =>
            !rowsOf.Contains(level)
                ? level != Gap
                : (level == Gap || level != commonest) && ByClass(rowsOf[level]).Append([.. rowsOf[level]]).Any(RevealsRows);
    }

    private bool RevealsRows(int[] rows) =>
        rows.Length < least || _earlier.Any(groups => rows.Take(least).Any(row => AreNearlyEqual(rows, groups[row])));

    private bool AreNearlyEqual(int[] one, int[] other) =>
        Math.Abs(one.Length - other.Length) < least
        && one.Length + other.Length - 2 * one.Intersect(other).Count() is > 0 and var apart
        && apart < least;

    private void Remember(IEnumerable<int[]> partition)
    {
        int[][] groups = new int[file.Rows][];
        foreach (int[] rows in partition)
        foreach (int row in rows)
            groups[row] = rows;
        _earlier.Add(groups);
    }

    private IEnumerable<int[]> ByClass(IEnumerable<int> rows) => rows.GroupBy(LabelOf).Select(cell => cell.ToArray());

    private bool HasLabel(int row) => !double.IsNaN(LabelOf(row));

    private double LabelOf(int row) => labels is { } place ? file.Values[row * file.Width + place] : 0;
}
