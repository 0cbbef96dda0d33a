using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Data.Tables;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Likelihoods;

/// <summary>
/// Compressed rows. Each product costs in proportion to their entries. The outputs of a feature stand side by side in its vectors, so that
/// an entry meets them all in a few registers.
/// </summary>
/// <param name="a">The rows.</param>
/// <param name="hasBias">Whether a feature that is always 1 follows their columns.</param>
internal sealed unsafe class SparseDesign(SparseRows a, bool hasBias) : Design
{
    private const int Lanes = 4;

    public override int Rows => a.Rows;

    public override int Width => a.Width + (hasBias ? 1 : 0);

    public override int Stride => Width;

    /// <summary>Some columns of compressed rows, in ascending order.</summary>
    public static SparseDesign Of(SparseRows rows, int[] columns) =>
        rows.WithoutBias is { } bare && columns[^1] == bare.Width
            ? new(bare.Select(columns[..^1]), hasBias: true)
            : new(rows.Select(columns), hasBias: false);

    /// <summary>The number of entries in each column of some tables; null unless all have compressed rows.</summary>
    public static long[]? EntriesByColumn(IReadOnlyList<Table> tables)
    {
        long[] entries = new long[tables[0].Width];
        foreach (Table table in tables)
        {
            if (table.Sparse is not { } rows)
                return null;
            if (rows.WithoutBias is { } bare)
            {
                entries[^1] += rows.Rows;
                rows = bare;
            }
            foreach (int column in rows.Columns)
                entries[column]++;
        }
        return entries;
    }

    public override (int OfOutput, int OfFeature) StepsOf(int outputs) => (1, Expansion.RoomFor(outputs));

    public override void CopyRow(int row, Span<double> features)
    {
        a.CopyRow(row, features);
        if (hasBias)
            features[a.Width] = 1;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Predict(int first, int outputs, ReadOnlySpan<double> x, Span<double> t)
    {
        int room = Expansion.RoomFor(outputs);
        ReadOnlySpan<int> starts = a.Starts.Slice(first, CountFrom(first) + 1);
        fixed (int* columns = a.Columns)
        fixed (
            double* values = a.Values,
                from = x[..(room * Width)]
        )
        {
            double* bias = from + (nint)a.Width * room;
            for (int r = 0; r + 1 < starts.Length; r++)
            {
                if (outputs == 1)
                    t[r] = SparseKernels.Dot(columns, values, starts[r], starts[r + 1], from, hasBias ? bias : null);
                for (int o = 0; outputs > 1 && o < room; o += Lanes)
                {
                    Vector256<double> sum = hasBias ? Vector256.Load(bias + o) : default;
                    for (nint e = starts[r], end = starts[r + 1]; e < end; e++)
                        sum = Vector256.FusedMultiplyAdd(
                            Vector256.Load(from + (nint)columns[e] * room + o),
                            Vector256.Create(values[e]),
                            sum
                        );
                    (t[o * Block + r], t[(o + 1) * Block + r]) = (sum[0], sum[1]);
                    (t[(o + 2) * Block + r], t[(o + 3) * Block + r]) = (sum[2], sum[3]);
                }
            }
        }
    }

    public override void AddRows(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums) =>
        Add(first, outputs, c, sums, squares: false);

    public override void AddSquares(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums) =>
        Add(first, outputs, c, sums, squares: true);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddGram(int first, ReadOnlySpan<double> c, Span<double> gram)
    {
        int width = Width;
        ReadOnlySpan<int> starts = a.Starts.Slice(first, CountFrom(first) + 1);
        fixed (int* columns = a.Columns)
        fixed (
            double* values = a.Values,
                to = gram[..(width * width)]
        )
        {
            for (int r = 0; r + 1 < starts.Length; r++)
            {
                for (int e = starts[r]; e < starts[r + 1]; e++)
                {
                    double* line = to + (nint)columns[e] * width;
                    SparseKernels.Add(columns, values, e, starts[r + 1], c[r] * values[e], line);
                    if (hasBias)
                        line[width - 1] += c[r] * values[e];
                }
                if (hasBias)
                    to[width * width - 1] += c[r];
            }
        }
    }

    /// <summary>Adds the rows of a block, or the squares of their entries, times their numbers in c.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Add(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums, bool squares)
    {
        int room = Expansion.RoomFor(outputs);
        ReadOnlySpan<int> starts = a.Starts.Slice(first, CountFrom(first) + 1);
        fixed (int* columns = a.Columns)
        fixed (
            double* values = a.Values,
                to = sums[..(room * Width)]
        )
        {
            double* bias = to + (nint)a.Width * room;
            for (int r = 0; outputs == 1 && r + 1 < starts.Length; r++)
            {
                if (squares)
                    for (nint e = starts[r], end = starts[r + 1]; e < end; e++)
                        to[columns[e]] += c[r] * values[e] * values[e];
                else
                    SparseKernels.Add(columns, values, starts[r], starts[r + 1], c[r], to);
                if (hasBias)
                    *bias += c[r];
            }
            for (int r = 0; outputs > 1 && r + 1 < starts.Length; r++)
            for (int o = 0; o < room; o += Lanes)
            {
                int at = o * Block + r;
                Vector256<double> factors = Vector256.Create(c[at], c[at + Block], c[at + 2 * Block], c[at + 3 * Block]);
                for (nint e = starts[r], end = starts[r + 1]; e < end; e++)
                {
                    double* sum = to + (nint)columns[e] * room + o;
                    Vector256<double> value = Vector256.Create(squares ? values[e] * values[e] : values[e]);
                    Vector256.FusedMultiplyAdd(factors, value, Vector256.Load(sum)).Store(sum);
                }
                if (hasBias)
                    (Vector256.Load(bias + o) + factors).Store(bias + o);
            }
        }
    }
}
