using Gossip.Core;

namespace Gossip.Data.Tables;

/// <summary>Compressed rows (CSR): each row lists its entries by ascending column, and all its other numbers are 0.</summary>
/// <param name="width">The number of columns.</param>
/// <param name="starts">Where each row's entries begin, followed by the number of all entries.</param>
/// <param name="columns">The column of each entry.</param>
/// <param name="values">The value of each entry; NaN for a gap.</param>
internal sealed class SparseRows(int width, int[] starts, int[] columns, double[] values) : RowNumbers
{
    /// <summary>Up to this width, dense rows are small, and their kernels are faster.</summary>
    public const int MostDenseColumns = 300;

    /// <summary>Rows are compressed if at most one in so many numbers is an entry.</summary>
    private const int NumbersPerEntry = 10;

    public override int Width => width;

    public override int Rows => starts.Length - 1;

    public int[] Starts => starts;

    public int[] Columns => columns;

    /// <summary>The values after the steps. They are made at the first look, which a copy of the rows does not need.</summary>
    public double[] Values => field ??= Steps is [] ? values : Changed();

    /// <summary>The columns that have an entry in every row by construction, such as the numbers beside indicators. Only these are centred.</summary>
    public IReadOnlyList<int> FullColumns { get; init; } = [];

    public override bool HasGaps => HasGap(Values);

    private RowStep[] Steps { get; init; } = [];

    /// <summary>The number at a row and a column.</summary>
    public double this[int row, int column] => ColumnsOf(row).BinarySearch(column) is >= 0 and var at ? Values[starts[row] + at] : 0;

    /// <summary>Whether a table of this shape is held as compressed rows.</summary>
    public static bool Suit(long rows, int width, long entries) => width > MostDenseColumns && entries * NumbersPerEntry <= rows * width;

    /// <summary>The rows of several parts of one width, in order.</summary>
    public static SparseRows Joined(IReadOnlyList<SparseRows> parts)
    {
        SparseBuilder all = new(parts.Sum(part => part.Columns.Length));
        foreach (SparseRows part in parts)
        {
            for (int r = 0; r < part.Rows; r++)
                all.AddRow(part, r);
        }
        return all.Build(parts[0].Width, parts[0].FullColumns);
    }

    public ReadOnlySpan<int> ColumnsOf(int row) => columns.AsSpan(starts[row]..starts[row + 1]);

    public ReadOnlySpan<double> ValuesOf(int row) => Values.AsSpan(starts[row]..starts[row + 1]);

    /// <summary>Writes the values of the entries from one on, as many as there is room for.</summary>
    public void CopyValues(int first, Span<double> to)
    {
        values.AsSpan(first, to.Length).CopyTo(to);
        foreach (RowStep step in Steps)
        {
            for (int e = 0; e < to.Length; e++)
                to[e] = step.ValueOf(columns[first + e], to[e]);
        }
    }

    /// <summary>|aᵣ|².</summary>
    public double SquareOf(int row) => InOrder.Dot(ValuesOf(row), ValuesOf(row));

    /// <summary>All numbers with their zeros, if the memory allows it.</summary>
    public override double[] Wide()
    {
        Capacity.Require(Rows, width, "sparse rows, which this model or command needs with all their zeros");
        return base.Wide();
    }

    public override SparseRows Take(ReadOnlySpan<int> rows, int width)
    {
        int entries = 0;
        foreach (int row in rows)
            entries = checked(entries + ColumnsOf(row).Length);
        SparseBuilder taken = new(entries);
        foreach (int row in rows)
            taken.AddRow(this, row);
        return taken.Build(width, FullColumns);
    }

    /// <summary>Some columns, in ascending order. If they have all entries, they share the values with these rows.</summary>
    public SparseRows Select(int[] chosen)
    {
        if (chosen.SequenceEqual(Enumerable.Range(0, width)))
            return this;
        int[] places = new int[width];
        Array.Fill(places, -1);
        for (int k = 0; k < chosen.Length; k++)
            places[chosen[k]] = k;
        int[] moved = LargeArray.Of<int>(columns.Length);
        for (int e = 0; e < moved.Length; e++)
            moved[e] = places[columns[e]];
        int[] full = [.. FullColumns.Select(column => places[column]).Where(place => place >= 0)];
        return moved.Contains(-1)
            ? Remaining(moved).Build(chosen.Length, full)
            : new(chosen.Length, starts, moved, Values) { FullColumns = full };
    }

    /// <summary>The same rows in another width: further columns are 0, and columns beyond it are left out.</summary>
    public SparseRows Resized(int to) =>
        to >= width ? new(to, starts, columns, Values) { FullColumns = FullColumns } : Select([.. Enumerable.Range(0, to)]);

    /// <summary>The rows with a further column, which has one value in all of them.</summary>
    public SparseRows WithColumn(double value)
    {
        SparseBuilder wider = new(checked(values.Length + Rows));
        for (int r = 0; r < Rows; r++)
        {
            wider.AddEntries(this, r);
            wider.Add(width, value);
            wider.EndRow();
        }
        return wider.Build(width + 1, FullColumns);
    }

    public override SparseRows TryDivide(double divisor) => After(new Division(width, divisor));

    /// <summary>The rows after a step that keeps their width and their zeros.</summary>
    public SparseRows After(RowStep step) => new(width, starts, columns, values) { FullColumns = FullColumns, Steps = [.. Steps, step] };

    public override double At(int row, int column, int width) => this[row, column];

    public override void CopyRow(int row, Span<double> to)
    {
        to.Clear();
        for (int e = starts[row]; e < starts[row + 1]; e++)
            to[columns[e]] = Values[e];
    }

    private double[] Changed()
    {
        double[] changed = LargeArray.Of(values.Length);
        CopyValues(0, changed);
        return changed;
    }

    /// <summary>The entries in other columns, without those whose column is −1.</summary>
    private SparseBuilder Remaining(int[] moved)
    {
        SparseBuilder kept = new(moved.Length - moved.Count(-1));
        for (int r = 0; r < Rows; r++)
        {
            for (int e = starts[r]; e < starts[r + 1]; e++)
            {
                if (moved[e] >= 0)
                    kept.Add(moved[e], Values[e]);
            }
            kept.EndRow();
        }
        return kept;
    }
}
