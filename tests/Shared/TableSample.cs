using System.Runtime.CompilerServices;

namespace Gossip.Tests;

/// <summary>Chooses the rows of a long table that a shorter run tries.</summary>
internal static class TableSample
{
    /// <summary>
    /// A third of the rows, or as many more as it takes for every value of every column to occur. Rows are tuples, or cells by their heads.
    /// A column with more values than half the rows holds names or results, and does not count. A plain list gives every third entry.
    /// </summary>
    public static IEnumerable<T> Of<T>(T[] rows)
    {
        Cell[][] cells = [.. rows.Select(row => CellsOf(row).ToArray())];
        Dictionary<Cell, int> uses = cells
            .SelectMany(row => row)
            .Distinct()
            .GroupBy(cell => cell.Column)
            .Where(values => values.Count() > 1 && 2 * values.Count() <= rows.Length)
            .SelectMany(values => values)
            .ToDictionary(cell => cell, _ => 0);
        if (uses.Count == 0)
            return rows.Where((_, k) => k % 3 == 0);

        cells = [.. cells.Select(row => row.Where(uses.ContainsKey).ToArray())];
        SortedSet<int> chosen = [];
        while (3 * chosen.Count < rows.Length || uses.ContainsValue(0))
        {
            // The row with the most new values comes first, and then the one with the rarest.
            int next = Enumerable
                .Range(0, rows.Length)
                .Except(chosen)
                .MinBy(k => (-cells[k].Count(cell => uses[cell] == 0), cells[k].Sum(cell => uses[cell])));
            chosen.Add(next);
            foreach (Cell cell in cells[next])
                uses[cell]++;
        }
        return chosen.Select(k => rows[k]);
    }

    private static IEnumerable<Cell> CellsOf(object? row) =>
        row switch
        {
            ITuple tuple => Enumerable.Range(0, tuple.Length).Select(k => new Cell(k, tuple[k])),
            IReadOnlyDictionary<string, string> named => named.Select(pair => new Cell(pair.Key, pair.Value)),
            _ => [],
        };

    private sealed record Cell(object Column, object? Value);
}
