using System.Globalization;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>New rows that a calling program has made a matrix of. A text stands there as its place among the texts of its column.</summary>
/// <param name="Matrix">The cells.</param>
/// <param name="Names">The names of the columns; null for none.</param>
internal sealed record NewCells(LentMatrix Matrix, string[]? Names)
{
    private const int TileRows = 256;

    /// <summary>Whether the names are 0, 1, 2, … in some order, as a frame has them that was made of an array.</summary>
    public bool AreNumbered { get; init; }

    /// <summary>The columns with texts, and these.</summary>
    public (int Column, string[] Texts)[] Texts { get; init; } = [];

    public ListColumn[] Lists { get; init; } = [];

    /// <summary>The rows as a model takes them.</summary>
    public ModelRows For(IPredictor model)
    {
        FeatureMap map = model.Features;
        string[]? names = AreNumbered ? NamesOfNumbered(Names!, map) : Names;
        IReadOnlyList<string> columns = names ?? (Texts.Length > 0 ? map.Sources : []);
        // Texts are read as the fields of a file are: a level stays as it is spelt, and another text may be a number.
        IReadOnlyDictionary<string, IReadOnlyList<string>> levels = map.Matrix?.Levels ?? map.Categories;
        int[] codes = [.. Texts.Select(each => each.Column).Where(k => k < columns.Count && levels.ContainsKey(columns[k]))];
        ColumnOptions options = map.Reading with { Codes = codes, KeepsSpelling = map.HashBits is not null };
        Cells cells = new(GivenRows.Title, names ?? (IReadOnlyList<string>)new NumberedNames(Matrix.Width), options, Cells.Record);
        cells.AddRows(Matrix.Rows);
        Fill(cells);
        return ModelRows.Of(cells.Done(names, lastIsFirst: false) with { Lists = Lists }, model);
    }

    /// <summary>Unless training had such names, they are the places of the columns. In that order, the rows have none.</summary>
    private static string[]? NamesOfNumbered(string[] names, FeatureMap map)
    {
        int[] places = Array.ConvertAll(names, name => int.Parse(name, CultureInfo.InvariantCulture));
        IReadOnlyList<string> own = map.Sources;
        return map.HashBits is null && own.Intersect(names).Any() ? names
            : places.SequenceEqual(places.Order()) ? null
            : ModelColumns.NumbersOf([.. own]) is null ? names
            : Array.ConvertAll(places, place => $"x{place + 1}");
    }

    private void Fill(Cells cells)
    {
        double[] room = new double[Matrix.Width];
        double[] codes = new double[TileRows];
        double?[][] known = Array.ConvertAll(Texts, each => new double?[each.Texts.Length]);
        for (int first = 0; first < Matrix.Rows; first += TileRows)
        {
            int count = Math.Min(TileRows, Matrix.Rows - first);
            for (int row = first; row < first + count; row++)
                cells.SetRow(row, 0, Matrix.Row(row, room));
            for (int k = 0; k < Texts.Length; k++)
            {
                (int column, string[] texts) = Texts[k];
                for (int r = 0; r < count; r++)
                    codes[r] = Matrix[first + r, column];
                cells.SetCodes(first, column, codes.AsSpan(0, count), known[k], (row, code) =>
                    cells.SetNumberOrText(row, column, texts[code])
                );
            }
        }
    }
}
