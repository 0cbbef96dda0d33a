using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Preparation;

/// <summary>Columns that are probably not meant to be learnt from: constants, numbers of rows, and copies of the target.</summary>
internal static class ColumnDoubts
{
    /// <summary>So many columns are named.</summary>
    private const int Few = 5;

    /// <summary>Fewer rows may be so by chance.</summary>
    private const int FewRows = 10;

    /// <summary>How exactly a line through two rows has to meet the others.</summary>
    private const double Accuracy = 1e-9;

    /// <summary>A sentence for each kind of them. Columns that are <paramref name="unfitted"/>, such as weights, are none.</summary>
    public static IEnumerable<string> Note(IReadOnlyList<Table> tables, bool isOfClasses, bool isStandardised, IReadOnlyList<string> unfitted)
    {
        // features without names are pixels, words and the like
        if (tables[0].Columns is NumberedNames && tables[0].Lines is null || tables.Sum(table => table.Rows) < FewRows) yield break;
        IEnumerable<int> candidates = tables[0].Sparse is null ? Enumerable.Range(0, tables[0].Width) : Frequent(tables);
        // standardising tells of constants itself
        string[] constant = isStandardised ? [] : Where(column => column.First().X is not (0 or 1) and var first && column.All(pair => pair.X == first));
        if (constant.Length > 0) yield return $"constant features: {WordList.Of(constant, Few)}; problem.drop removes them";
        string[] counting = tables.Count > 1 ? [] : Where(column => column.First().X is 0 or 1 && column.Zip(column.Skip(1)).All(two => two.Second.X == two.First.X + 1));
        if (counting.Length > 0) yield return $"row numbers among the features: {WordList.Of(counting, Few)}; problem.drop removes them";
        string[] telling = tables[0].Outputs > 1 ? [] : Where(column => isOfClasses ? IsRenamed(column) : IsLine(column));
        if (telling.Length > 0) yield return $"features that determine the target one to one: {WordList.Of(telling, Few)}; problem.drop removes them";

        string[] Where(Func<IEnumerable<(double X, double Y)>, bool> holds) => [.. candidates.Where(k => holds(Column(k))).Select(k => tables[0].Columns[k]).Where(name => !unfitted.Contains(name))];

        IEnumerable<(double X, double Y)> Column(int k)
        {
            foreach (Table table in tables)
                for (int r = 0; r < table.Rows; r++) yield return (table.At(r, k), table.Targets[r]);
        }
    }

    /// <summary>The columns of compressed rows with entries in a tenth of the rows. There are few, so each can be read whole.</summary>
    private static int[] Frequent(IReadOnlyList<Table> tables)
    {
        long[] entries = new long[tables[0].Width];
        foreach (Table table in tables)
            foreach (int column in table.Sparse!.Columns) entries[column]++;
        long rows = tables.Sum(table => (long)table.Rows);
        return [.. Enumerable.Range(0, tables[0].Width).Where(k => 10 * entries[k] >= rows)];
    }

    /// <summary>Whether every value has a class of its own, and every class a value.</summary>
    private static bool IsRenamed(IEnumerable<(double X, double Y)> column)
    {
        Dictionary<double, double> classes = [], values = [];
        foreach ((double x, double y) in column)
        {
            if (!classes.TryAdd(x, y) && classes[x] != y || !values.TryAdd(y, x) && values[y] != x) return false;
        }
        return classes.Count > 1;
    }

    private static bool IsLine(IEnumerable<(double X, double Y)> column)
    {
        (double X, double Y)? first = null, second = null;
        foreach ((double x, double y) in column)
        {
            if (first is not { } a) first = (x, y);
            else if (second is not { } b)
            {
                if (x == a.X != (y == a.Y)) return false;
                if (x != a.X) second = (x, y);
            }
            else if (Math.Abs(a.Y + (x - a.X) * (b.Y - a.Y) / (b.X - a.X) - y) > Accuracy * (Math.Abs(y) + Math.Abs(b.Y - a.Y))) return false;
        }
        return second is not null;
    }
}
