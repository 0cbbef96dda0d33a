using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>
/// A matrix with names above and in front, as spreadsheets have it. Its corner may hold a word, its columns may come in any order,
/// and its cells may be blank.
/// </summary>
internal sealed class LabelledMatrix(GraphText file, string corner, string[] columns, List<(int Line, string[] Cells)> rows)
{
    /// <summary>Whether each name stands once above and once in front.</summary>
    public bool HasSameNames => rows.Count == columns.Length && Labels.Intersect(columns).Count() == columns.Length;

    /// <summary>Whether some cells state a unit.</summary>
    public bool HasUnits => rows.Exists(row => row.Cells.Skip(1).Any(CellUnits.HasUnit));

    /// <summary>Why its cells may stand in other columns than they belong to, and what would settle that; else null.</summary>
    public (string Found, string Expected)? Doubt =>
        rows[0].Cells.Length >= columns.Length && rows.Index().All(row => row.Item.Cells.Length == rows[0].Cells.Length - row.Index)
            ? ("rows that get shorter by one cell each", "a cell for each column, also where it is blank")
            : null;

    private IEnumerable<string> Labels => rows.Select(row => row.Cells[0]);

    /// <summary>A symmetric matrix without names and with a blank diagonal begins its rows and its columns with the same numbers.</summary>
    private bool MayBeBare =>
        corner is "" or "-"
        && Labels.SequenceEqual(columns)
        && columns.All(name => LinkMeasurements.ValueOf(name) is not null)
        && !columns.Index().All(name => name.Item == $"{name.Index}")
        && rows.Index().All(row => (row.Item.Cells.ElementAtOrDefault(row.Index + 1) ?? "") == corner);

    /// <summary>The matrix of a file, perhaps with mistakes. Null unless most rows have the name of a column, and most cells a number.</summary>
    public static LabelledMatrix? Of(GraphText file)
    {
        IEnumerable<(int Line, string[] Cells)> lines = EdgeList.Rows(file).Select(row => (row.Line, LineCells.Of(row.Text)));
        if (lines.FirstOrDefault().Cells is not [var corner, _, _, ..] head || IsNumber(corner))
            return null;
        List<(int Line, string[] Cells)> rows = [.. lines.Skip(1).Take(head.Length + 1)];
        if (rows.Count < Math.Max(2, head.Length - 2) || rows.Count > head.Length)
            return null;
        // R leaves the corner out.
        string[] columns = rows.Exists(row => row.Cells is [var label, ..] && label == corner && row.Cells.Length > head.Length)
            ? head
            : head[1..];
        string[] cells = [.. rows.SelectMany(row => row.Cells.Skip(1)).Where(cell => cell != "")];
        bool hasNames = 2 * rows.Select(row => row.Cells.FirstOrDefault("")).Intersect(columns).Count() > Math.Max(2, columns.Length);
        bool hasNumbers = 2 * cells.Count(CellUnits.IsMeasurement) > cells.Length;
        return hasNames && hasNumbers ? new(file, corner, columns, rows) : null;
    }

    /// <summary>The names in the order of the rows, and the numbers in that order; NaN for a blank.</summary>
    /// <exception cref="InputException">A name or a cell spoils the matrix.</exception>
    public (string[] Names, double[][] Rows) Read(LinkWeight? kind)
    {
        string[] names = [.. Labels];
        if (MayBeBare)
            throw InputException.At(
                file.Name,
                "a first row that may be names or measurements",
                "0 on the diagonal, or a word in the corner"
            );
        int[] places = [.. names.Select(name => Array.IndexOf(columns, name))];
        foreach ((int k, (int line, string[] cells)) in rows.Index())
        {
            if (places[k] < 0 || Array.IndexOf(names, names[k]) < k)
                throw file.Wrong(line, $"the row '{names[k]}'", "one row for each name above the columns");
            if (cells.Length > columns.Length + 1)
                throw file.Wrong(line, $"{cells.Length - 1} numbers", $"{columns.Length}, one for each column");
        }
        if (columns.Where((_, place) => !places.Contains(place)).FirstOrDefault() is { } lacking)
            throw InputException.At(file.Name, $"the column '{lacking}' without a row", "one row for each name above the columns");
        return (names, [.. rows.Select(row => places.Select(place => Number(row, place, kind)).ToArray())]);
    }

    /// <summary>A first cell such as nan or inf belongs to a matrix without names.</summary>
    private static bool IsNumber(string corner) => corner is not ("" or "-") && LinkMeasurements.ValueOf(corner) is not null;

    private double Number((int Line, string[] Cells) row, int place, LinkWeight? kind)
    {
        string cell = row.Cells.ElementAtOrDefault(place + 1) ?? "";
        double? number = LinkMeasurements.ValueOf(cell) ?? CellUnits.ValueOf(cell, kind);
        // The diagonal says nothing about links, and people mark it in many ways.
        return number is null && columns[place] != row.Cells[0]
            ? throw file.Wrong(row.Line, $"'{cell}' in the column '{columns[place]}'", "a number or a blank")
            : number ?? double.NaN;
    }
}
