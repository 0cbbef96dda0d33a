using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Finds test files whose rows are also training rows.</summary>
internal static class SeenRows
{
    private const string Beginning = "the test scores are too good, since the training has seen the rows of ";

    /// <summary>So many test rows are sought among the training rows. Fewer might all be found by chance.</summary>
    private const int Sought = 16;

    public static bool IsWarning(string note) => note.StartsWith(Beginning, StringComparison.Ordinal);

    /// <summary>The warning on the test tables that are training tables, or copies of training rows; none where all rows are new.</summary>
    public static IEnumerable<string> Warnings(IReadOnlyList<Table> training, IReadOnlyList<Table> tests)
    {
        HashSet<string> sources = [.. training.Select(table => Path.GetFullPath(table.Source))];
        string[] seen = [.. tests.Select(test => test.Source).Where(source => sources.Contains(Path.GetFullPath(source)))];
        if (seen.Length == 0 && tests.Count > 1)
            seen = [.. tests.Where(test => AreCopies(training, [test])).Select(test => test.Source)];
        if (seen.Length == 0 && AreCopies(training, tests))
            seen = [.. tests.Select(test => test.Source)];
        string names = WordList.Of([.. seen.Select(source => Path.GetFileName(source)).Distinct()], 3);
        return seen.Length == 0 ? [] : [$"{Beginning}{names}; give problem.test other rows, or a share such as 0.2"];
    }

    /// <summary>Whether all sought rows occur in the training. Rows of a few codes do so by chance, but then many times.</summary>
    private static bool AreCopies(IReadOnlyList<Table> training, IReadOnlyList<Table> tests)
    {
        (Table Table, int Row)[] all = [.. tests.SelectMany(test => Enumerable.Range(0, test.Rows).Select(row => (test, row)))];
        if (all.Length < Sought)
            return false;
        int once = 0;
        for (int k = 0; k < Sought; k++)
        {
            (Table test, int row) = all[(int)((long)k * all.Length / Sought)];
            int count = training.Sum(table => Count(table, test, row));
            if (count == 0)
                return false;
            once += count == 1 ? 1 : 0;
        }
        return 2 * once > Sought;
    }

    /// <summary>How often a row of the test rows occurs in a table.</summary>
    private static int Count(Table table, Table test, int row)
    {
        double[] sought = test.Sparse is null ? test.CopyOf(row) : test.Sparse.ValuesOf(row).ToArray();
        double[] other = new double[table.Sparse is null ? table.Width : 0];
        int count = 0;
        for (int r = 0; r < table.Rows; r++)
        {
            if (!table.Target(r).SequenceEqual(test.Target(row)))
                continue;
            if (table.Sparse is null)
                table.CopyRow(r, other);
            bool isSame = table.Sparse is { } sparse
                ? sparse.ValuesOf(r).SequenceEqual(sought)
                    && test.Sparse is { } own
                    && sparse.ColumnsOf(r).SequenceEqual(own.ColumnsOf(row))
                : other.AsSpan().SequenceEqual(sought);
            count += isSame ? 1 : 0;
        }
        return count;
    }
}
