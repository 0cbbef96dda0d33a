using System.Numerics;
using System.Runtime.CompilerServices;
using Gossip.Core;

namespace Gossip.Data.Tables;

/// <summary>
/// The embeddings of a file, of which only some rows are in memory, as float32. One pass checks all rows, sums the columns, and keeps the
/// rows of the own nodes. Rows are freed once an objective has its copy. Whoever needs others causes a further pass.
/// </summary>
internal sealed class RowFile(IListColumn lists, ReadOptions? reading)
{
    /// <summary>Rows are kept in arrays of at most so many numbers, which are freed with their last row.</summary>
    private const int BlockNumbers = 1 << 22;

    private readonly Lock _gate = new();
    private readonly Memory<float>[] _kept = new Memory<float>[lists.Rows];
    private readonly double[] _wide = new double[lists.Width + Vector<double>.Count];
    private readonly double[] _weights = [.. Enumerable.Range(0, lists.Width + Vector<double>.Count).Select(k => Math.Sqrt(2 + k))];
    private int[] _own = [];
    private ReadOptions? _reading = reading;

    public int Width => lists.Width;

    public int Rows => lists.Rows;

    /// <summary>A weighted sum of each row's numbers, which tells rows apart. It is known after <see cref="Survey"/>.</summary>
    public double[] Marks { get; } = new double[lists.Rows];

    /// <summary>The <see cref="RowsHash"/> of the features. It is known after <see cref="Survey"/>.</summary>
    public uint Hash { get; private set; }

    /// <summary>The passes over the file so far.</summary>
    public int Passes { get; private set; }

    /// <summary>The first pass. Returns the sums of each column; null where a row has no finite numbers of the right count.</summary>
    /// <param name="summed">The rows that count in the sums.</param>
    /// <param name="own">The rows to keep, node after node.</param>
    /// <param name="visit">Sees all rows as well; null for nobody.</param>
    public ColumnSums[]? Survey(int[] summed, int[] own, RowVisitor? visit = null)
    {
        bool[] counts = new bool[Rows];
        foreach (int row in summed)
            counts[row] = true;
        // Sums are taken around the first row, so that a large mean cancels no digits.
        double[]? origins = null;
        double[] sums = new double[_wide.Length];
        double[] squares = new double[_wide.Length];
        // A process without nodes needs no rows, or all.
        _own = own is [] ? summed : own;
        if (!TryKeep(own, Take, _reading) || !Array.TrueForAll(Marks, double.IsFinite))
            return null;
        double n = Math.Max(1, summed.Length);
        return [.. Enumerable.Range(0, Width).Select(SumsOf)];

        void Take(int row, ReadOnlySpan<float> numbers)
        {
            Marks[row] = Mark(numbers);
            Hash = RowsHash.Add(Hash, row, numbers);
            if (counts[row])
                Add(_wide, origins ??= [.. _wide], sums, squares);
            visit?.Invoke(row, numbers);
        }

        ColumnSums SumsOf(int k) =>
            new(summed.Length, (origins?[k] ?? 0) + sums[k] / n, Math.Max(0, squares[k] - sums[k] * sums[k] / n), null);
    }

    /// <summary>The numbers of a row. If it is not in memory, a pass fetches all own rows, or else the others of its table.</summary>
    /// <exception cref="InputException">The file has changed since the first pass.</exception>
    public ReadOnlySpan<float> Row(int row, int[] table)
    {
        lock (_gate)
        {
            if (_kept[row].IsEmpty)
                PassAgain(table.Union(_own.Contains(row) ? _own : []), (_, _) => { });
            return _kept[row].Span;
        }
    }

    /// <summary>A further pass, which shows all rows and keeps none.</summary>
    /// <exception cref="InputException">The file has changed since the first pass.</exception>
    public void Visit(RowVisitor visit)
    {
        lock (_gate)
            PassAgain([], visit, _reading);
    }

    /// <summary>Takes the rows of other nodes as the own ones. A further pass fetches the added rows, unless they are in memory.</summary>
    /// <exception cref="InputException">The file has changed since the first pass.</exception>
    public void Load(int[] own, int[] added, ReadOptions? watcher)
    {
        lock (_gate)
        {
            _own = own;
            _reading = watcher;
            if (Array.Exists(added, row => _kept[row].IsEmpty))
                PassAgain(added, (_, _) => { }, watcher);
        }
    }

    public void Free(IEnumerable<int> rows)
    {
        lock (_gate)
            foreach (int row in rows)
                _kept[row] = default;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Add(double[] row, double[] origins, double[] sums, double[] squares)
    {
        for (int k = 0; k + Vector<double>.Count <= row.Length; k += Vector<double>.Count)
        {
            Vector<double> apart = new Vector<double>(row, k) - new Vector<double>(origins, k);
            (new Vector<double>(sums, k) + apart).CopyTo(sums, k);
            (new Vector<double>(squares, k) + apart * apart).CopyTo(squares, k);
        }
    }

    private void PassAgain(IEnumerable<int> rows, RowVisitor visit, ReadOptions? watcher = null)
    {
        int[] absent = [.. rows.Where(row => _kept[row].IsEmpty)];
        bool isSame = true;
        try
        {
            if (!TryKeep(absent, Compare, watcher) || !isSame)
                throw InputException.At(
                    lists.Path,
                    "other rows than when the run began",
                    "a file that stays as it is; start the run again"
                );
        }
        catch
        {
            // A pass that was stopped has not filled its rows.
            Free(absent);
            throw;
        }

        void Compare(int row, ReadOnlySpan<float> numbers)
        {
            isSame &= Mark(numbers) == Marks[row];
            visit(row, numbers);
        }
    }

    /// <summary>A pass that keeps some rows, and shows all.</summary>
    private bool TryKeep(int[] rows, RowVisitor visit, ReadOptions? watcher)
    {
        Passes++;
        bool[] isNew = new bool[Rows];
        foreach (int[] some in rows.Chunk(Math.Max(1, BlockNumbers / Width)))
        {
            float[] block = GC.AllocateUninitializedArray<float>(some.Length * Width);
            foreach ((int k, int row) in some.Index())
            {
                _kept[row] = block.AsMemory(k * Width, Width);
                isNew[row] = true;
            }
        }
        return lists.TryVisit(Take, watcher);

        void Take(int row, ReadOnlySpan<float> numbers)
        {
            if (isNew[row])
                numbers.CopyTo(_kept[row].Span);
            visit(row, numbers);
        }
    }

    /// <summary>Widens a row into <see cref="_wide"/>, and returns its mark.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private double Mark(ReadOnlySpan<float> numbers)
    {
        int k = 0;
        for (; k + Vector<float>.Count <= numbers.Length; k += Vector<float>.Count)
        {
            Vector.Widen(new Vector<float>(numbers[k..]), out Vector<double> low, out Vector<double> high);
            low.CopyTo(_wide, k);
            high.CopyTo(_wide, k + Vector<double>.Count);
        }
        for (; k < numbers.Length; k++)
            _wide[k] = numbers[k];
        Vector<double> sum = default;
        for (k = 0; k < numbers.Length; k += Vector<double>.Count)
            sum += new Vector<double>(_wide, k) * new Vector<double>(_weights, k);
        return Vector.Sum(sum);
    }
}

/// <summary>Sees the numbers of a row, which stay valid only during the call.</summary>
internal delegate void RowVisitor(int row, ReadOnlySpan<float> numbers);

/// <summary>A file's column of equally long lists, which can be read in parts, as often as needed.</summary>
internal interface IListColumn
{
    string Path { get; }

    /// <summary>The name of the column, or of the array.</summary>
    string Name { get; }

    int Rows { get; }

    int Width { get; }

    /// <summary>Shows all rows in their order. Returns false at a list that is missing, has gaps, or has another length.</summary>
    bool TryVisit(RowVisitor visit, ReadOptions? reading);
}
