using System.Runtime.CompilerServices;
using Gossip.Core;

namespace Gossip.Data.Tables;

/// <summary>
/// A read-only view of the array into which a file was read, or of lent cells. The tables of all nodes share these, each with a list of
/// its rows. Their features are never stored: some <see cref="RowStep"/>s make them whenever a row is asked for.
/// </summary>
internal sealed class RowView : RowNumbers
{
    private readonly double[] _cells;
    private readonly LentCells? _lent;
    private readonly int _stride;
    private readonly int _used;
    private readonly int[]? _places;
    private readonly RowStep[] _steps = [];

    /// <param name="cells">The array.</param>
    /// <param name="rows">Its rows.</param>
    /// <param name="stride">The cells of a row.</param>
    /// <param name="width">How many of them, from the first on, are the row's features.</param>
    public RowView(double[] cells, int rows, int stride, int width)
    {
        (_cells, _stride, _used) = (cells, stride, width);
        (Rows, Width) = (rows, width);
    }

    /// <summary>A view of the first columns of lent cells.</summary>
    public RowView(LentCells cells, int width)
        : this([], cells.Rows, cells.Width, width) => _lent = cells;

    private RowView(RowView like, int[]? places, RowStep[] steps)
        : this(like._cells, places?.Length ?? like.Rows, like._stride, like._used)
    {
        (_lent, _places, _steps) = (like._lent, places, steps);
        Width = steps is [.., var last] ? last.Width : _used;
    }

    public override int Rows { get; }

    public override int Width { get; }

    public override bool HasGaps
    {
        get
        {
            double[] room = new double[Width];
            return Enumerable.Range(0, Rows).Any(row => HasGap(Row(row, room)));
        }
    }

    /// <summary>The sums of the features, where the pass that checked lent cells has found them; else null.</summary>
    public FeatureSums? Sums => _places is null && _steps is [] && _lent?.Sums?.Length >= _used ? new(Rows, k => _lent.Sums[k]) : null;

    /// <summary>What makes the features of cells that stand side by side, if at most a bias follows it; else null.</summary>
    public Standardisation? OfPlainCells =>
        _steps is [Standardisation] or [Standardisation, Bias] && Rows > 0 && _used > 0 && CellsOf(0).Length >= _used
            ? (Standardisation)_steps[0]
            : null;

    /// <summary>The same rows after a further step.</summary>
    public RowView Then(RowStep step) => new(this, _places, [.. _steps, step]);

    /// <summary>The same rows in an array of their own.</summary>
    public RowView Apart()
    {
        double[] cells = LargeArray.Of(Rows * _used);
        for (int row = 0; row < Rows; row++)
            CellsOf(row, cells.AsSpan(row * _used)).CopyTo(cells.AsSpan(row * _used));
        return new(new(cells, Rows, _used, _used), places: null, _steps);
    }

    /// <summary>The cells that a row is made of, where they stand side by side; else none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReadOnlySpan<double> CellsOf(int row) => _lent is null ? CellsOf(row, []) : _lent.Matrix.Stored(PlaceOf(row));

    /// <summary>The features of a row: its cells themselves, or else a copy in some room.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReadOnlySpan<double> Row(int row, Span<double> room)
    {
        ReadOnlySpan<double> features = CellsOf(row, room);
        foreach (RowStep step in _steps)
        {
            Span<double> next = room[..step.Width];
            step.Apply(features, next);
            features = next;
        }
        return features;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public override void CopyRow(int row, Span<double> to)
    {
        ReadOnlySpan<double> features = Row(row, to);
        if (_steps.Length == 0)
            features.CopyTo(to);
    }

    public override double At(int row, int column, int width) => After(_steps.Length, row, column);

    public override Numbers Take(ReadOnlySpan<int> rows, int width) => new Numbers<double>(Share(rows.ToArray(), width).Wide());

    public override Numbers Share(int[] rows, int width) =>
        new RowView(this, _places is null ? rows : Array.ConvertAll(rows, row => _places[row]), _steps);

    /// <summary>Refuses to copy rows of a table that fits into the memory only once.</summary>
    public void RequireRoomForCopies(string source) =>
        Capacity.Require(_lent?.Rows ?? (_stride == 0 ? Rows : _cells.Length / _stride), Width, source);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int PlaceOf(int row) => _places?[row] ?? row;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<double> CellsOf(int row, Span<double> room) =>
        _lent is null ? _cells.AsSpan(PlaceOf(row) * _stride, _used) : _lent.Row(PlaceOf(row), room[.._used]);

    /// <summary>One feature of a row after so many steps.</summary>
    private double After(int steps, int row, int feature)
    {
        if (steps == 0)
            return _lent?.At(PlaceOf(row), feature, _stride) ?? CellsOf(row)[feature];
        RowStep step = _steps[steps - 1];
        int source = step.SourceOf(feature);
        return step.ValueOf(feature, source < 0 ? 0 : After(steps - 1, row, source));
    }
}
