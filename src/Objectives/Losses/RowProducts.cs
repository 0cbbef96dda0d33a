using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Core.Kernels;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Losses;

/// <summary>
/// The features aᵣ of a node's rows, as the products that a linear objective needs. Many threads may use them at once. The parameters of
/// output c stand at x[c·p], …, x[c·p + p − 1] for p features. Numbers of a block of rows stand at <c>c·Block + r</c>.
/// </summary>
internal abstract unsafe class RowProducts(int rows, int width)
{
    public const int Block = RowTiles.Block;

    /// <summary>So many numbers fit on the stack.</summary>
    private const int FewNumbers = 8192;

    private double[]? _lengths;

    public int Rows => rows;

    public int Width => width;

    /// <summary>The numbers that are stored.</summary>
    public abstract long Entries { get; }

    /// <summary>The products of a table's rows, dense or compressed as they are.</summary>
    public static RowProducts Of(Table data) => data.Sparse is { } sparse ? new SparseProducts(sparse) : new DenseProducts(data);

    /// <summary>The least and the greatest eigenvalue of AᵀA, or bounds on them. The least may be given as 0 unless it is needed.</summary>
    public abstract (double Least, double Greatest) Eigenvalues(bool needsLeast);

    /// <summary>|aᵣ|².</summary>
    public abstract double SquareOf(int row);

    /// <summary>Writes aᵣ with its zeros.</summary>
    public abstract void CopyRow(int row, Span<double> to);

    /// <summary>aᵣᵀx.</summary>
    public abstract double Dot(int row, ReadOnlySpan<double> x);

    /// <summary>sum ← sum + c·aᵣ.</summary>
    public abstract void AddRow(int row, double c, Span<double> sum);

    /// <summary>Adds Σᵣ weightᵣ aᵣaᵣᵀ + ridge·I to some blocks of a matrix, each of which belongs to two outputs.</summary>
    public abstract void AddGram(double[] weights, double ridge, Matrix<double> h, (int Output, int Other)[] blocks);

    /// <summary>t_cr = aᵣᵀx_c for the block that begins with a row. t has room for four more outputs.</summary>
    public virtual void Predict(int first, int outputs, ReadOnlySpan<double> x, Span<double> t)
    {
        for (int r = 0; r < Math.Min(Block, rows - first); r++)
        for (int c = 0; c < outputs; c++)
            t[c * Block + r] = Dot(first + r, x[(c * width)..]);
    }

    /// <summary>sum_c ← sum_c + Σᵣ slopes_cr·aᵣ for the block that begins with a row.</summary>
    public virtual void AddRows(int first, int outputs, ReadOnlySpan<double> slopes, Span<double> sum)
    {
        for (int r = 0; r < Math.Min(Block, rows - first); r++)
        for (int c = 0; c < outputs; c++)
            AddRow(first + r, slopes[c * Block + r], sum[(c * width)..]);
    }

    /// <summary>sum ← sum + scale·Σ ∇φ(tᵣ; bᵣ) ⊗ aᵣ over a batch. The targets have a line each.</summary>
    public virtual void AddGradients(
        PredictionLoss loss,
        AlignedMatrix targets,
        RowBatch batch,
        ReadOnlySpan<double> x,
        Span<double> sum
    ) => AddRowByRow(loss, targets, batch, x, clip: null, sum);

    /// <summary>
    /// The same, where each row's gradient may be shortened: its length is the product of those of slopes and features.
    /// Eight rows share one call of the loss, and are still in the cache when their gradients are added.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddRowByRow(
        PredictionLoss loss,
        AlignedMatrix targets,
        RowBatch batch,
        ReadOnlySpan<double> x,
        double? clip,
        Span<double> sum
    )
    {
        int outputs = loss.Outputs;
        int size = 9 * outputs + 8 * loss.Targets;
        Span<double> room = size <= FewNumbers ? stackalloc double[size] : new double[size];
        Span<double> slopes = room[^outputs..];
        fixed (double* start = room)
        {
            RowTiles.Lines t = new(start, 8);
            RowTiles.Lines b = t.From(outputs, 0);
            for (int first = 0; first < batch.Count; first += 8)
            {
                int count = Math.Min(8, batch.Count - first);
                for (int i = 0; i < count; i++)
                {
                    for (int c = 0; c < outputs; c++)
                        t[c][i] = Dot(batch[first + i], x[(c * width)..]);
                    for (int c = 0; c < targets.Rows; c++)
                        b[c][i] = targets[c][batch[first + i]];
                }
                loss.ToSlopes(t, b, 8, batch.Scale);
                for (int i = 0; i < count; i++)
                {
                    for (int c = 0; c < outputs; c++)
                        slopes[c] = t[c][i];
                    if (clip is { } most)
                        Clipping.Shorten(slopes, most / (_lengths ??= Lengths())[batch[first + i]]);
                    for (int c = 0; c < outputs; c++)
                        AddRow(batch[first + i], slopes[c], sum[(c * width)..]);
                }
            }
        }
    }

    private double[] Lengths() => [.. Enumerable.Range(0, rows).Select(row => Math.Sqrt(SquareOf(row)))];
}

/// <summary>The rows of a sum of gradients, and their common factor.</summary>
internal readonly ref struct RowBatch
{
    private readonly ReadOnlySpan<int> _rows;

    /// <summary>The given rows, each as often as it occurs.</summary>
    public RowBatch(ReadOnlySpan<int> rows, double scale)
    {
        _rows = rows;
        Count = rows.Length;
        Scale = scale;
    }

    /// <summary>The mean of all rows.</summary>
    public RowBatch(int rows) => (Count, Scale) = (rows, 1.0 / rows);

    public int Count { get; }

    public double Scale { get; }

    public bool IsAll => _rows.Length < Count;

    public int this[int place] => _rows.IsEmpty ? place : _rows[place];
}
