namespace Gossip.Data.Tables;

/// <summary>Collects <see cref="SparseRows"/> entry by entry. Within a row, columns must ascend.</summary>
/// <param name="expected">The number of entries to make room for; more may come.</param>
internal sealed class SparseBuilder(int expected)
{
    private readonly List<int> _starts = [0];
    private int[] _columns = LargeArray.Of<int>(expected);
    private double[] _values = LargeArray.Of(expected);

    public int Entries { get; private set; }

    public void Add(int column, double value)
    {
        Reserve(1);
        (_columns[Entries], _values[Entries]) = (column, value);
        Entries++;
    }

    /// <summary>Adds the entries of another table's row to the open row.</summary>
    public void AddEntries(SparseRows from, int row)
    {
        ReadOnlySpan<int> columns = from.ColumnsOf(row);
        Reserve(columns.Length);
        columns.CopyTo(_columns.AsSpan(Entries));
        from.CopyValues(from.Starts[row], _values.AsSpan(Entries, columns.Length));
        Entries += columns.Length;
    }

    public void EndRow() => _starts.Add(Entries);

    public void AddRow(SparseRows from, int row)
    {
        AddEntries(from, row);
        EndRow();
    }

    /// <summary>Subtracts a number from all columns so far.</summary>
    public void CountFrom(int first)
    {
        foreach (ref int column in _columns.AsSpan(0, Entries))
            column -= first;
    }

    /// <summary>The rows so far. The builder must not be used afterwards.</summary>
    public SparseRows Build(int width, IReadOnlyList<int>? fullColumns = null)
    {
        Resize(Entries);
        return new(width, _starts.ToArray(), _columns, _values) { FullColumns = fullColumns ?? [] };
    }

    private void Reserve(int more)
    {
        if (more > _columns.Length - Entries)
            Resize((int)Math.Min(Array.MaxLength, 2L * (Entries + more)));
    }

    private void Resize(int entries)
    {
        Array.Resize(ref _columns, entries);
        Array.Resize(ref _values, entries);
    }
}
