using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>https://math.nist.gov/MatrixMarket: places of a sparse matrix, from 1, or all numbers of a dense one by columns.</summary>
[Choice("matrix-market", "Matrix Market's .mtx, as SciPy and SuiteSparse have it")]
internal sealed class MatrixMarket : GraphFormat
{
    public override bool Knows(GraphText file) => file.Start is ['%', ..] && file.Start.TrimStart('%').StartsWith("MatrixMarket", StringComparison.OrdinalIgnoreCase);

    public override void Read(GraphText file, GraphDraft to)
    {
        string[] kind = file.Lines().First().Text.ToLowerInvariant().Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (kind is not [_, "matrix", "coordinate" or "array", "real" or "integer" or "pattern", "general" or "symmetric"])
            throw file.Wrong(1, $"'{string.Join(' ', kind)}'", "matrix coordinate|array real|integer|pattern general|symmetric");
        bool isSparse = kind[2] == "coordinate";
        to.IsDirected = kind[4] == "general";
        int size = 0;
        (int Row, int Column) at = default;
        foreach ((int line, string text) in file.Lines())
        {
            to.Line = line;
            string[] cells = text.Split((char[])[' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            if (cells.Length == 0 || text.StartsWith('%')) continue;
            if (size == 0)
            {
                if (cells.Length < 2 || cells[0] != cells[1]) throw file.Wrong(line, $"'{text}'", "a square matrix");
                size = file.Whole32(line, cells[0], "the number of rows");
                to.Nodes(size, from: 1);
                continue;
            }
            (int row, int column) = isSparse ? (Node(cells[0]), Node(cells.ElementAtOrDefault(1) ?? "")) : at;
            // dense ones go down the columns, symmetric ones from the diagonal on
            at = at.Row + 1 < size ? (at.Row + 1, at.Column) : (to.IsDirected ? 0 : at.Column + 1, at.Column + 1);
            if (column >= size) throw file.Wrong(line, "more numbers", $"{size} by {size}");
            if (row == column || (!isSparse && GraphText.Number(cells[0]) == 0)) continue;
            to.Link(row, column);
            if (kind[3] != "pattern") to.OfLink(LinkWeight.Ignore, cells[^1]);

            int Node(string cell) => file.Whole32(line, cell, "a row's number") is var number && number >= 1 && number <= size ? number - 1 : throw file.Wrong(line, $"'{cell}'", $"1 to {size}");
        }
    }
}
