using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;

namespace Gossip.Data.Tables;

/// <summary>A dense matrix in the memory of the calling program, stored by rows or by columns. It is never changed.</summary>
/// <param name="start">The address of the first number.</param>
/// <param name="rows">The number of rows.</param>
/// <param name="width">The number of columns.</param>
/// <param name="rowStep">The bytes from one row to the next.</param>
/// <param name="columnStep">The bytes from one column to the next.</param>
/// <param name="isSingle">Whether the numbers have 32 bits instead of 64.</param>
internal sealed unsafe class LentMatrix(nint start, int rows, int width, nint rowStep, nint columnStep, bool isSingle)
{
    /// <summary>The numbers in a line of the cache, and the rows by which a column is asked for ahead of its use.</summary>
    private const int Line = 8,
        RowsAhead = 32;

    public int Rows => rows;

    public int Width => width;

    private bool HasPlainRows => columnStep == sizeof(double) && !isSingle;

    public double this[int row, int column] =>
        start + row * rowStep + column * columnStep is var at && isSingle ? *(float*)at : *(double*)at;

    /// <summary>The first numbers of a row, as many as there is room for: the caller's own, or else a copy in that room.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReadOnlySpan<double> Row(int row, Span<double> room) =>
        HasPlainRows ? new((double*)(start + row * rowStep), room.Length) : Gathered(row, room);

    /// <summary>A row as it is stored, which is worth asking the processor for; empty unless that is as 64-bit numbers in order.</summary>
    public ReadOnlySpan<double> Stored(int row) => HasPlainRows ? new((double*)(start + row * rowStep), width) : [];

    /// <summary>
    /// The sums of all columns, in one pass; null if some number is not finite. They are summed around the first row, so a large mean
    /// cancels no digits.
    /// </summary>
    public ColumnSums[]? Sums()
    {
        double[] origins = Row(0, new double[width]).ToArray();
        double[] sums = new double[width];
        double[] squares = new double[width];
        AddRows(origins, sums, squares);
        var all = new ColumnSums[width];
        for (int k = 0; k < width; k++)
        {
            if (!double.IsFinite(squares[k]))
                return null;
            double mean = sums[k] / rows;
            all[k] = new(rows, origins[k] + mean, Math.Max(0, squares[k] - mean * sums[k]), null);
        }
        return all;
    }

    /// <summary>Whether each number is a cell as it stands. Infinity is none, and a NaN's spare bits have a meaning in cells.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public bool HasOnlyCells()
    {
        const long SpareBits = (1L << 51) - 1;
        double[] room = new double[width];
        for (int row = 0; row < rows; row++)
        {
            foreach (double number in Row(row, room))
                if (!double.IsFinite(number) && (double.IsInfinity(number) || (BitConverter.DoubleToInt64Bits(number) & SpareBits) != 0))
                    return false;
        }
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRows(double[] origins, double[] sums, double[] squares)
    {
        double[] room = new double[width];
        double[] otherRoom = new double[width];
        Span<Vector<double>> shifts = MemoryMarshal.Cast<double, Vector<double>>(origins.AsSpan());
        Span<Vector<double>> ofSums = MemoryMarshal.Cast<double, Vector<double>>(sums.AsSpan())[..shifts.Length];
        Span<Vector<double>> ofSquares = MemoryMarshal.Cast<double, Vector<double>>(squares.AsSpan())[..shifts.Length];
        // Rows go in pairs. The first row adds nothing, so it is the partner of a last one.
        for (int row = 0; row < rows; row += 2)
        {
            ReadOnlySpan<double> one = Row(row, room);
            ReadOnlySpan<double> other = row + 1 < rows ? Row(row + 1, otherRoom) : origins;
            ReadOnlySpan<Vector<double>> ones = MemoryMarshal.Cast<double, Vector<double>>(one)[..shifts.Length];
            ReadOnlySpan<Vector<double>> others = MemoryMarshal.Cast<double, Vector<double>>(other)[..shifts.Length];
            for (int k = 0; k < shifts.Length; k++)
            {
                (Vector<double> a, Vector<double> b) = (ones[k] - shifts[k], others[k] - shifts[k]);
                ofSums[k] += a + b;
                ofSquares[k] += a * a + b * b;
            }
            for (int k = shifts.Length * Vector<double>.Count; k < width; k++)
            {
                (double a, double b) = (one[k] - origins[k], other[k] - origins[k]);
                sums[k] += a + b;
                squares[k] += a * a + b * b;
            }
        }
    }

    /// <summary>The processor foresees too few columns, so each row asks for the later numbers of some of them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Span<double> Gathered(int row, Span<double> room)
    {
        (nint first, nint step) = (start + row * rowStep, columnStep);
        for (int k = row % Line; Sse.IsSupported && step > rowStep && k < room.Length; k += Line)
            Sse.Prefetch0((void*)(first + k * step + RowsAhead * rowStep));
        if (isSingle)
            for (int k = 0; k < room.Length; k++, first += step)
                room[k] = *(float*)first;
        else
            for (int k = 0; k < room.Length; k++, first += step)
                room[k] = *(double*)first;
        return room;
    }
}
