namespace Gossip.Topology.Files;

/// <summary>
/// Matrices whose shape misleads. One without names and with a blank diagonal seems to have names above and in front. The table of a road
/// atlas leaves out its empty row and its empty column, and so seems to have a node less.
/// </summary>
internal static class HalfMatrix
{
    /// <summary>The numbers of a matrix without names whose diagonal is blank; null for other files. NaN is a blank.</summary>
    public static double[][]? Bare(GraphText file)
    {
        if (Grid(file) is not [var head, ..] grid || grid.Count != head.Length)
            return null;
        string[] front = [.. grid.Skip(1).Select(row => row[0])];
        bool mayBeNames = !front.Any(IsBlank) && front.Order().SequenceEqual(head[1..].Order());
        mayBeNames |= AreCounted(front) && AreCounted(head[1..]);
        bool hasBlankDiagonal = grid.Index().All(row => IsBlank(row.Item.ElementAtOrDefault(row.Index) ?? ""));
        return hasBlankDiagonal && !mayBeNames ? Numbers(grid, skipped: 0) : null;
    }

    /// <summary>All nodes of an atlas's table, and the whole matrix of them; null for other files.</summary>
    public static (string[]? Names, double[][] Rows)? Atlas(GraphText file)
    {
        if (Grid(file) is not [[_, .. var above], .. var body] || body.Count != above.Length)
            return null;
        string[] front = [.. body.Select(row => row[0])];
        bool isLower = above.AsSpan(1).SequenceEqual(front.AsSpan(..^1));
        string[] names = isLower ? [above[0], .. front] : [front[0], .. above];
        bool isUpper = front.AsSpan(1).SequenceEqual(above.AsSpan(..^1));
        if (!(isLower || isUpper) || names.Distinct().Count() < names.Length || names.Contains(""))
            return null;
        if (Numbers(body, skipped: 1) is not { } block || !HasFullDiagonal(block) || !IsEmptyBeyondDiagonal(block, isLower))
            return null;
        double[] empty = [.. names.Select(_ => double.NaN)];
        return isLower
            ? (names, [empty, .. block.Select(row => (double[])[.. row, double.NaN])])
            : (names, [.. block.Select(row => (double[])[double.NaN, .. row]), empty]);
    }

    /// <summary>Whether a square is a triangle with measurements on its diagonal, as if it had lost an empty row and column.</summary>
    public static bool LacksNode(double[][] rows) =>
        HasFullDiagonal(rows)
        && rows.Any(row => row.Any(double.IsNaN))
        && (IsEmptyBeyondDiagonal(rows, isLower: true) || IsEmptyBeyondDiagonal(rows, isLower: false));

    /// <summary>Whether most cells of the diagonal have a measurement.</summary>
    public static bool HasFullDiagonal(double[][] rows) => 2 * rows.Index().Count(row => !IsNothing(row.Item[row.Index])) > rows.Length;

    private static bool IsEmptyBeyondDiagonal(double[][] rows, bool isLower) =>
        rows.Index().All(row => (isLower ? row.Item[(row.Index + 1)..] : row.Item[..row.Index]).All(IsNothing));

    /// <summary>Whether some cells count from 0 or from 1, as R and pandas number a side without names.</summary>
    private static bool AreCounted(string[] cells) =>
        GraphText.Number(cells[0]) is (0 or 1) and var first
        && cells.Index().All(cell => GraphText.Number(cell.Item) == first + cell.Index);

    private static bool IsNothing(double number) => number is 0 or double.NaN;

    private static bool IsBlank(string cell) => LinkMeasurements.ValueOf(cell) is double.NaN;

    /// <summary>The cells of a file with three columns or more, and no more lines; else null. A line of tabs is a row.</summary>
    private static List<string[]>? Grid(GraphText file)
    {
        List<string[]> grid = [];
        foreach ((_, string text) in file.Lines())
        {
            if (text is ['#' or '%', ..] || string.IsNullOrWhiteSpace(text) && !text.Contains('\t'))
                continue;
            grid.Add(LineCells.Of(text));
            if (grid[0].Length < 3 || grid.Count > grid[0].Length || grid[^1].Length == 0 || grid[^1].Length > grid[0].Length)
                return null;
        }
        return grid;
    }

    /// <summary>The square of numbers after the first cells of each line; null where a cell is a text, or a line is too short.</summary>
    private static double[][]? Numbers(List<string[]> lines, int skipped)
    {
        double[][] rows = [.. lines.Select(cells => cells.Skip(skipped).Select(LinkMeasurements.ValueOf).OfType<double>().ToArray())];
        return rows.All(row => row.Length == lines.Count) ? rows : null;
    }
}
