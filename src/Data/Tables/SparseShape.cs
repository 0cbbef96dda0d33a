namespace Gossip.Data.Tables;

/// <summary>The size of sparse files, from which all who hold some of them choose one width and one storage.</summary>
/// <param name="FirstIndex">The index of the first column; null for files that state their width.</param>
/// <param name="Width">The number of columns.</param>
/// <param name="Rows">The number of rows.</param>
/// <param name="Entries">The number of entries.</param>
internal sealed record SparseShape(int? FirstIndex, int Width, long Rows, long Entries)
{
    /// <summary>The shape of a file; null if it is not sparse.</summary>
    public static SparseShape? Of(RawData file) =>
        file.Content is SparseRows rows ? new(file.FirstIndex, rows.Width, rows.Rows, rows.Values.Length) : null;

    /// <summary>The shape of several files together.</summary>
    public static SparseShape Together(IReadOnlyList<SparseShape> shapes)
    {
        int? first = shapes.Min(shape => shape.FirstIndex);
        int width = shapes.Max(shape => shape.Width + ((shape.FirstIndex - first) ?? 0));
        return new(first, width, shapes.Sum(shape => shape.Rows), shapes.Sum(shape => shape.Entries));
    }

    /// <summary>Whether the rows are held compressed.</summary>
    public bool StaysSparse() => SparseRows.Suit(Rows, Width, Entries);
}
