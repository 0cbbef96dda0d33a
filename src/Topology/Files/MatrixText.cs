using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>An adjacency matrix as text: as many rows as columns, with or without names above and in front.</summary>
[Choice("matrix", "an adjacency matrix as CSV, also of pandas with names above and in front")]
internal sealed class MatrixText : GraphFormat
{
    public override bool Knows(GraphText file) =>
        Square(file) is not null || LabelledMatrix.Of(file) is not null || Half(file) is not null;

    public override void Read(GraphText file, GraphDraft to)
    {
        (string[]? names, double[][] rows) = Half(file) ?? Whole(file, to);
        to.Nodes(rows.Length, from: 0);
        if (names is not null)
            for (int node = 0; node < names.Length; node++) to.OfNode(node, "name", to.Labels[node] = names[node]);
        AdjacencyMatrix.Add(to, rows);
    }

    /// <summary>Refuses a file with the shape of a matrix that is too large, before any cell is read. The matrix is held twice.</summary>
    internal static void RequireRoom(GraphText file)
    {
        long lines = file.Bytes.AsSpan().Count((byte)'\n');
        // Half a matrix has a character in each of its cells, and a list of links has far fewer.
        if (2.0 * sizeof(double) * lines * lines <= Capacity.BytesOnce || file.Bytes.Length < lines * lines / 2)
            return;
        IEnumerable<string> ends = file.Lines().Select(line => line.Text).Where((_, k) => k < 3 || k > lines - 3);
        if (ends.Any(text => Math.Abs(LineCells.Of(text).Length - lines) <= 3))
            throw InputException.At(
                file.Name,
                FormattableString.Invariant($"a matrix of {lines:N0} lines"),
                "one that fits in this machine's memory; take fewer nodes, or a list of links");
    }

    /// <summary>Whether a file is a matrix without names that has cells such as nan, which a reader of tables would take for a header.</summary>
    internal static bool IsBareWithGaps(GraphText file) =>
        Square(file) is (null, _, var rows) && !rows.All(row => row.All(double.IsFinite))
        || HalfMatrix.Bare(file) is not null;

    private static (string[]? Names, double[][] Rows)? Half(GraphText file) =>
        HalfMatrix.Bare(file) is { } rows ? (null, rows) : HalfMatrix.Atlas(file);

    private static (string[]? Names, double[][] Rows) Whole(GraphText file, GraphDraft to)
    {
        LabelledMatrix? labelled = LabelledMatrix.Of(file);
        Block? square = Square(file);
        bool goesByName = square is null || labelled is { HasSameNames: true };
        (string[]? names, double[][] rows) = goesByName ? labelled!.Read(to.Reading.Weight) : (square!.Above, square.Rows);
        to.HasBandwidthUnit = to.Reading.Weight == LinkWeight.Bandwidth && goesByName && labelled!.HasUnits;
        (string, string)? doubt = goesByName ? labelled!.Doubt : square!.Doubt;
        return doubt is var (found, expected) ? throw InputException.At(file.Name, found, expected) : (names, rows);
    }

    private static Block? Square(GraphText file)
    {
        string[]? names = null;
        List<string> labels = [];
        List<double[]> rows = [];
        int columns = 0;
        foreach ((int _, string text) in file.Lines())
        {
            if (text.StartsWith('#') || text.StartsWith('%') || string.IsNullOrWhiteSpace(text)) continue;
            string[] cells = LineCells.Of(text);
            if (columns == 0)
            {
                if (cells.Length < 3) return null;
                bool isHead = cells[0].Length == 0 || cells.All(cell => double.IsNaN(GraphText.Number(cell)));
                columns = cells.Length;
                if (isHead && (EdgeList.Head(file, cells) is not null || LinkEnds.AreNamedIn(cells, file.Reading))) return null;
                if (isHead) names = cells[0].Length == 0 ? cells[1..] : cells;
                if (isHead) continue;
            }
            if (names is not null && cells.Length == names.Length + 1)
            {
                labels.Add(cells[0]);
                cells = cells[1..];
            }
            double[] row = [.. cells.Select(LinkMeasurements.ValueOf).OfType<double>()];
            if (row.Length != cells.Length || row.Length != (names?.Length ?? columns) || rows.Count > row.Length) return null;
            rows.Add(row);
        }
        // pandas may write the numbers of the columns above them
        if (rows.Count > 1 && rows.Count == rows[0].Length + 1 && rows[0].Index().All(cell => cell.Item == cell.Index)) rows.RemoveAt(0);
        if (rows.Count < 2 || rows.Count != rows[0].Length) return null;
        bool isLabelled = names is not null && labels.SequenceEqual(names);
        return isLabelled || (rows.Count > 2 && !MayBeEdges(rows)) ? new(names, [.. labels], [.. rows]) : null;
    }

    /// <summary>Whether a small square may be an edge list: with whole numbers in front, and something else than 0 on the diagonal.</summary>
    private static bool MayBeEdges(List<double[]> rows) =>
        rows.Count < 5 && rows.Index().Any(row => row.Item[row.Index] != 0) && rows.All(row => double.IsInteger(row[0]) && double.IsInteger(row[1]));

    /// <summary>A square of numbers, with the names that stand above it and in front of it, if any.</summary>
    private sealed record Block(string[]? Above, string[] Front, double[][] Rows)
    {
        /// <summary>Why its k-th row and its k-th column may be different nodes, and what would settle that; else null.</summary>
        public (string Found, string Expected)? Doubt
        {
            get
            {
                if (Above is not null && Front.SequenceEqual(Above))
                    return null;
                if (HalfMatrix.LacksNode(Rows))
                    return ("a triangle with numbers on its diagonal", "a row and a column for each node, with 0 on the diagonal");
                if (Above is null || Front.Length == 0 || AreSameNodes(Above))
                    return null;
                (string row, string column) = Front.Zip(Above).FirstOrDefault(pair => pair.Item1 != pair.Item2, ("", ""));
                return ($"the row '{row}' in the place of the column '{column}'", "the same names above and in front, or a list of links");
            }
        }

        /// <summary>R and pandas number a side that has no names. Other spellings of the same nodes show by an empty diagonal.</summary>
        private bool AreSameNodes(string[] above)
        {
            bool hasEmptyDiagonal = !HalfMatrix.HasFullDiagonal(Rows);
            bool isShifted = Front.Index().Any(name => Array.IndexOf(above, name.Item) is >= 0 and var place && place != name.Index);
            bool isNumbered = AreNumbers(Front) || AreNumbers(above);
            return isShifted ? isNumbered && hasEmptyDiagonal : isNumbered || hasEmptyDiagonal;
        }

        /// <summary>Whether names only count from 0 or 1, as V1, V2, … do.</summary>
        private static bool AreNumbers(string[] names) =>
            Enumerable.Range(0, 2).Any(first => names.Index().All(name => name.Item.TrimStart('V', 'X') == $"{first + name.Index}"));
    }
}
