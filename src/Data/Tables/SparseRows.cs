using Gossip.Core;

namespace Gossip.Data.Tables;

/// <summary>Compressed rows (CSR): each row lists its entries by ascending column, and all its other numbers are 0.</summary>
internal sealed class SparseRows : RowNumbers
{
    /// <summary>Up to this width, dense rows are small, and their kernels are faster.</summary>
    public const int MostDenseColumns = 300;

    /// <summary>Rows are compressed if at most one in so many numbers is an entry.</summary>
    private const int NumbersPerEntry = 10;

    private readonly int _width;
    private Entries? _entries;
    private SparseRows? _withoutBias;
    private double[]? _changed;

    /// <param name="width">The number of columns.</param>
    /// <param name="starts">Where each row's entries begin, followed by the number of all entries.</param>
    /// <param name="columns">The column of each entry.</param>
    /// <param name="values">The value of each entry; NaN for a gap.</param>
    public SparseRows(int width, ArrayView<int> starts, ArrayView<int> columns, ArrayView<double> values)
        : this(width, starts.Length - 1) => _entries = new(starts, columns, values);

    private SparseRows(int width, int rows) => (_width, Rows) = (width, rows);

    public override int Width => _width;

    public override int Rows { get; }

    /// <summary>The number of entries.</summary>
    public int Count => _withoutBias is { } bare ? checked(bare.Count + Rows) : Stored.Columns.Length;

    public ReadOnlySpan<int> Starts => Stored.Starts.Span;

    public ReadOnlySpan<int> Columns => Stored.Columns.Span;

    /// <summary>The values after the steps. They are made at the first look, which a copy of the rows does not need.</summary>
    public ReadOnlySpan<double> Values => AfterSteps.Span;

    /// <summary>The rows without their last column, as long as that is a bias which nobody has needed as entries; else null.</summary>
    public SparseRows? WithoutBias => _withoutBias;

    /// <summary>The columns that have an entry in every row by construction, such as the numbers beside indicators. Only these are centred.</summary>
    public IReadOnlyList<int> FullColumns { get; init; } = [];

    public override bool HasGaps => HasGap(Values);

    private RowStep[] Steps { get; init; } = [];

    private Entries Stored => _entries ?? StoreBias();

    private ArrayView<double> AfterSteps => Steps.Length == 0 ? Stored.Values : _changed ??= Changed();

    /// <summary>The number at a row and a column.</summary>
    public double this[int row, int column] =>
        _withoutBias is { } bare ? (column == bare.Width ? 1 : bare[row, column])
        : ColumnsOf(row).BinarySearch(column) is >= 0 and var at ? ValuesOf(row)[at]
        : 0;

    /// <summary>Whether a table of this shape is held as compressed rows.</summary>
    public static bool Suit(long rows, int width, long entries) => width > MostDenseColumns && entries * NumbersPerEntry <= rows * width;

    /// <summary>The rows of several parts of one width, in order.</summary>
    public static SparseRows Joined(IReadOnlyList<SparseRows> parts)
    {
        if (parts.Select(part => part._withoutBias).OfType<SparseRows>().ToArray() is var bare && bare.Length == parts.Count)
            return Joined(bare).WithBias();
        SparseBuilder all = new(parts.Sum(part => part.Count));
        foreach (SparseRows part in parts)
        {
            for (int r = 0; r < part.Rows; r++)
                all.AddRow(part, r);
        }
        return all.Build(parts[0].Width, parts[0].FullColumns);
    }

    public ReadOnlySpan<int> ColumnsOf(int row) => Columns[Starts[row]..Starts[row + 1]];

    public ReadOnlySpan<double> ValuesOf(int row) => Values[Starts[row]..Starts[row + 1]];

    /// <summary>The column and the value of each entry.</summary>
    public IEnumerable<(int Column, double Value)> Pairs() => Enumerable.Range(0, Count).Select(e => (Columns[e], Values[e]));

    /// <summary>Writes the values of the entries from one on, as many as there is room for.</summary>
    public void CopyValues(int first, Span<double> to)
    {
        Stored.Values.Span.Slice(first, to.Length).CopyTo(to);
        foreach (RowStep step in Steps)
        {
            ReadOnlySpan<int> columns = Columns[first..];
            for (int e = 0; e < to.Length; e++)
                to[e] = step.ValueOf(columns[e], to[e]);
        }
    }

    /// <summary>|aᵣ|².</summary>
    public double SquareOf(int row) => InOrder.Dot(ValuesOf(row), ValuesOf(row));

    /// <summary>All numbers with their zeros, if the memory allows it.</summary>
    public override double[] Wide()
    {
        Capacity.Require(Rows, Width, "sparse rows, which this model or command needs with all their zeros");
        return base.Wide();
    }

    public override SparseRows Take(ReadOnlySpan<int> rows, int width)
    {
        if (_withoutBias is { } bare)
            return bare.Take(rows, bare.Width).WithBias();
        int entries = 0;
        foreach (int row in rows)
            entries = checked(entries + ColumnsOf(row).Length);
        SparseBuilder taken = new(entries);
        foreach (int row in rows)
            taken.AddRow(this, row);
        return taken.Build(width, FullColumns);
    }

    /// <summary>Consecutive rows share their entries with these.</summary>
    public override SparseRows Share(int[] rows, int width)
    {
        if (_withoutBias is { } bare)
            return bare.Share(rows, bare.Width).WithBias();
        if (rows is [] || rows[^1] - rows[0] + 1 != rows.Length || !rows.SequenceEqual(Enumerable.Range(rows[0], rows.Length)))
            return Take(rows, width);
        int[] starts = Starts.Slice(rows[0], rows.Length + 1).ToArray();
        (int first, int count) = (starts[0], starts[^1] - starts[0]);
        foreach (ref int start in starts.AsSpan())
            start -= first;
        return new(width, starts, Stored.Columns.Slice(first, count), Stored.Values.Slice(first, count))
        {
            FullColumns = FullColumns,
            Steps = Steps,
        };
    }

    /// <summary>Some columns, in ascending order. If they have all entries, they share the values with these rows.</summary>
    public SparseRows Select(int[] chosen)
    {
        if (chosen.Length == Width && chosen.SequenceEqual(Enumerable.Range(0, Width)))
            return this;
        int[] places = new int[Width];
        Array.Fill(places, -1);
        for (int k = 0; k < chosen.Length; k++)
            places[chosen[k]] = k;
        ReadOnlySpan<int> columns = Columns;
        int[] moved = LargeArray.Of<int>(columns.Length);
        for (int e = 0; e < moved.Length; e++)
            moved[e] = places[columns[e]];
        int[] full = [.. FullColumns.Select(column => places[column]).Where(place => place >= 0)];
        return moved.Contains(-1)
            ? Remaining(moved).Build(chosen.Length, full)
            : new(chosen.Length, Stored.Starts, moved, AfterSteps) { FullColumns = full };
    }

    /// <summary>The same rows in another width: further columns are 0, and columns beyond it are left out.</summary>
    public SparseRows Resized(int to) =>
        to >= Width
            ? new(to, Stored.Starts, Stored.Columns, AfterSteps) { FullColumns = FullColumns }
            : Select([.. Enumerable.Range(0, to)]);

    /// <summary>The rows with a further column of ones. They are copied only when their entries are first asked for.</summary>
    public SparseRows WithBias() => new(Width + 1, Rows) { _withoutBias = this, FullColumns = FullColumns };

    public override SparseRows TryDivide(double divisor) => After(new Division(Width, divisor));

    /// <summary>The rows after a step that keeps their width and their zeros.</summary>
    public SparseRows After(RowStep step) =>
        new(Width, Stored.Starts, Stored.Columns, Stored.Values) { FullColumns = FullColumns, Steps = [.. Steps, step] };

    public override double At(int row, int column, int width) => this[row, column];

    public override void CopyRow(int row, Span<double> to)
    {
        to.Clear();
        ReadOnlySpan<int> columns = ColumnsOf(row);
        ReadOnlySpan<double> values = ValuesOf(row);
        for (int e = 0; e < columns.Length; e++)
            to[columns[e]] = values[e];
    }

    private Entries StoreBias()
    {
        // Another thread may just have done it.
        if (Volatile.Read(ref _withoutBias) is not { } bare)
            return _entries!;
        SparseBuilder wider = new(checked(bare.Count + Rows));
        for (int r = 0; r < Rows; r++)
        {
            wider.AddEntries(bare, r);
            wider.Add(bare.Width, 1);
            wider.EndRow();
        }
        _entries = wider.Build(Width).Stored;
        Volatile.Write(ref _withoutBias, null);
        return _entries;
    }

    private double[] Changed()
    {
        double[] changed = LargeArray.Of(Count);
        CopyValues(0, changed);
        return changed;
    }

    /// <summary>The entries in other columns, without those whose column is −1.</summary>
    private SparseBuilder Remaining(int[] moved)
    {
        SparseBuilder kept = new(moved.Length - moved.Count(-1));
        for (int r = 0; r < Rows; r++)
        {
            for (int e = Starts[r]; e < Starts[r + 1]; e++)
            {
                if (moved[e] >= 0)
                    kept.Add(moved[e], Values[e]);
            }
            kept.EndRow();
        }
        return kept;
    }

    private sealed record Entries(ArrayView<int> Starts, ArrayView<int> Columns, ArrayView<double> Values);
}
