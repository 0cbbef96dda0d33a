using System.Runtime.CompilerServices;

namespace Gossip.Data.Tables;

/// <summary>The cells of a lent matrix, followed by some further columns such as the target. Only <see cref="Wide"/> copies them.</summary>
/// <param name="matrix">The first columns.</param>
/// <param name="further">The cells of the other columns, row after row.</param>
internal sealed class LentCells(LentMatrix matrix, double[] further) : RowNumbers
{
    private readonly int _furtherWidth = further.Length / matrix.Rows;
    private double[]? _wide;

    public LentMatrix Matrix => matrix;

    public override int Rows => matrix.Rows;

    public override int Width => matrix.Width + _furtherWidth;

    public override bool HasGaps => Sums is null || HasGap(further);

    /// <summary>The sums of the matrix's columns; null where they have gaps, or nobody has looked.</summary>
    public ColumnSums[]? Sums { get; init; }

    /// <summary>The first cells of a row, as many as there is room for. They may be written into that room.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReadOnlySpan<double> Row(int row, Span<double> room)
    {
        if (room.Length <= matrix.Width)
            return matrix.Row(row, room);
        CopyRow(row, room);
        return room;
    }

    public override void CopyRow(int row, Span<double> to)
    {
        matrix.Row(row, to[..matrix.Width]).CopyTo(to);
        further.AsSpan(row * _furtherWidth, to.Length - matrix.Width).CopyTo(to[matrix.Width..]);
    }

    public override double At(int row, int column, int width) =>
        column < matrix.Width ? matrix[row, column] : further[row * _furtherWidth + column - matrix.Width];

    public override double[] Wide() => _wide ??= base.Wide();

    public override Numbers Take(ReadOnlySpan<int> rows, int width) => new RowView(this, Width).Take(rows, width);
}
