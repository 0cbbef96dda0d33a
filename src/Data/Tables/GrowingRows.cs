using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Core.Kernels;

namespace Gossip.Data.Tables;

/// <summary>
/// Rows of numbers while a file is read. A small table, or one whose rows are all added at once, stands in one array. Others continue in
/// blocks outside the heap, each of which is freed as it moves to the final array. So no table is ever held twice.
/// </summary>
/// <param name="width">The numbers of a row.</param>
internal sealed class GrowingRows(int width)
{
    private const int BlockNumbers = 1 << 20;

    private readonly int _blockRows = BlockNumbers / Math.Max(1, width) + 1;
    private readonly List<AlignedBuffer> _blocks = [];
    private double[] _first = [];
    private int _firstRows;

    public int Count { get; private set; }

    public Span<double> this[int row] => From(row)[..width];

    /// <summary>A row, and those that follow it in memory.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Span<double> From(int row)
    {
        if (row < _firstRows)
            return _first.AsSpan(row * width);
        (int block, int within) = Math.DivRem(row - _firstRows, _blockRows);
        return _blocks[block].Slice((long)within * width, (_blockRows - within) * width);
    }

    /// <summary>Adds rows, whose numbers are undefined until they are set.</summary>
    public void Add(int rows)
    {
        int count = Count + rows;
        if (count > _firstRows && (Count == 0 || count <= _blockRows))
        {
            _firstRows = Math.Max(count, Math.Min(2 * _firstRows, _blockRows));
            double[] larger = LargeArray.Of(_firstRows * width);
            _first.CopyTo(larger, 0);
            _first = larger;
        }
        while (_firstRows + (long)_blocks.Count * _blockRows < count)
            _blocks.Add(new((long)_blockRows * width));
        Count = count;
    }

    /// <summary>Sets whole rows from one on.</summary>
    public void Set(int row, ReadOnlySpan<double> numbers)
    {
        while (!numbers.IsEmpty)
        {
            Span<double> room = From(row);
            int count = Math.Min(room.Length, numbers.Length);
            numbers[..count].CopyTo(room);
            numbers = numbers[count..];
            row += count / width;
        }
    }

    /// <summary>Hands over all numbers, row after row. It can be called once.</summary>
    public double[] Release()
    {
        if (Count == _firstRows)
            return _first;
        double[] all = LargeArray.Of(Count * width);
        _first.AsSpan(0, Math.Min(_first.Length, all.Length)).CopyTo(all);
        // The allocator returns memory to the system from the end.
        Cores.For(_blocks.Count, all.Length, k => Move(_blocks.Count - 1 - k, all));
        return all;
    }

    private void Move(int block, double[] all)
    {
        int first = _firstRows + block * _blockRows;
        using AlignedBuffer numbers = _blocks[block];
        numbers.Slice(0, Math.Min(_blockRows, Count - first) * width).CopyTo(all.AsSpan(first * width));
    }
}

/// <summary>Arrays for whole tables.</summary>
internal static class LargeArray
{
    /// <summary>An array whose numbers are undefined. It takes memory only where it is written, in large pages if the system has them.</summary>
    public static unsafe T[] Of<T>(int length)
        where T : unmanaged
    {
        T[] numbers = GC.AllocateUninitializedArray<T>(length);
        fixed (T* start = numbers)
            AlignedBuffer.PreferLargePages(start, (nuint)length * (nuint)sizeof(T));
        return numbers;
    }

    /// <summary>The same of 64-bit numbers.</summary>
    public static double[] Of(int length) => Of<double>(length);
}
