using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Objectives.Kernels;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Losses;

/// <summary>Rows with all their numbers, in a padded copy.</summary>
internal sealed unsafe class DenseProducts : RowProducts
{
    /// <summary>Up to this width, a pass with one output is faster on a copy that is stored by features.</summary>
    private const int Narrow = 64;

    private const long CacheBytes = 1 << 20;

    /// <summary>Parameters, sums of gradients, slopes and targets, each with a padded line for every output.</summary>
    [ThreadStatic]
    private static AlignedMatrix? t_scratch;

    /// <summary>The rows, if their file can give them when they are used. Others are copied at once, since they may change.</summary>
    private readonly Table? _inFile;
    private bool _wantsBlocks;
    private FeatureBlocks? _blocks;
    private AlignedMatrix? _a;
    private object? _loading;

    public DenseProducts(Table data)
        : base(data.Rows, data.Width)
    {
        _inFile = data is { InFile: null, Shared: null } ? null : data;
        _a = _inFile is null ? data.ToMatrix() : null;
    }

    public AlignedMatrix A => _a ?? Load();

    public override long Entries => (long)Rows * Width;

    public bool IsInFile => _inFile?.InFile is not null;

    /// <inheritdoc cref="IRowHessians.KnownGram"/>
    public AlignedMatrix? KnownGram => _inFile?.InFile?.Gram?.Invoke();

    /// <summary>The memory that a gradient of all rows reads.</summary>
    public (nint Address, long Bytes) Data => Blocks is { } blocks ? ((nint)blocks.Pointer, blocks.Bytes) : ((nint)A.Pointer, A.Bytes);

    private FeatureBlocks? Blocks => _wantsBlocks ? _blocks ??= new(A) : null;

    /// <summary>Prepares for passes over all rows with one output.</summary>
    public void ExpectPasses() => _wantsBlocks = Width <= Narrow && !IsInFile;

    /// <summary>Frees the copy of rows that stay in their file.</summary>
    public void Free()
    {
        if (_inFile is null)
            return;
        (_a, _blocks) = (null, null);
        _inFile.Free();
    }

    public override (double Least, double Greatest) Eigenvalues(bool needsLeast) =>
        KnownGram is { } gram ? ExtremeEigenvalues.OfProducts(gram)
        : needsLeast ? ExtremeEigenvalues.OfGram(A)
        : (0, ExtremeEigenvalues.GreatestOfGram(A));

    public override double SquareOf(int row) => InOrder.Dot(A[row], A[row]);

    public override void CopyRow(int row, Span<double> to) => A[row].CopyTo(to);

    public override double Dot(int row, ReadOnlySpan<double> x)
    {
        AlignedMatrix a = A;
        double product = Reals.Dot(a[row], x);
        GC.KeepAlive(a);
        return product;
    }

    /// <summary>It rounds each product, unlike <see cref="Reals.Add"/>. Stored fingerprints hash optima that were found so.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddRow(int row, double c, Span<double> sum)
    {
        AlignedMatrix a = A;
        double* features = a.Row(row);
        int width = Width;
        fixed (double* to = sum[..width])
        {
            int k = 0;
            for (; k + 8 <= width; k += 8)
                (Vector512.Load(to + k) + Vector512.Load(features + k) * c).Store(to + k);
            for (; k < width; k++)
                to[k] += c * features[k];
        }
        GC.KeepAlive(a);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddGram(double[] weights, double ridge, Matrix<double> h, (int Output, int Other)[] blocks)
    {
        AlignedMatrix sum = Gram.OfColumns(A, weights);
        foreach ((int output, int other) in blocks)
            for (int j = 0; j < Width; j++)
            for (int i = 0; i < Width; i++)
                h[output * Width + i, other * Width + j] += sum[j][i] + (i == j ? ridge : 0);
        GC.KeepAlive(sum);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Predict(int first, int outputs, ReadOnlySpan<double> x, Span<double> t)
    {
        AlignedMatrix a = A;
        if (outputs > 1)
        {
            BlockedProducts.Predict(a, first, outputs, x, t);
            return;
        }
        int length = PaddedLayout.Check(Width, x);
        double** eight = stackalloc double*[8];
        fixed (double* from = x)
        {
            for (int r = first; r < Math.Min(first + Block, Rows); r += 8)
            {
                for (int i = 0; i < 8; i++)
                    eight[i] = a.Row(Math.Min(r + i, Rows));
                EightRows.Dot(eight, from, length, After(a, r)).CopyTo(t[(r - first)..]);
            }
        }
        GC.KeepAlive(a);
    }

    public override void AddRows(int first, int outputs, ReadOnlySpan<double> slopes, Span<double> sum) =>
        BlockedProducts.Add(A, first, outputs, slopes, sum);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddGradients(PredictionLoss loss, AlignedMatrix targets, RowBatch batch, ReadOnlySpan<double> x, Span<double> sum)
    {
        fixed (
            double* from = x,
                to = sum
        )
        {
            if (loss.Outputs > 1)
                AddOfSeveral(loss, targets, batch, x, sum);
            else if (batch.IsAll && Blocks is { } blocks)
                AddByFeatures(blocks, loss, targets.Pointer, batch.Scale, from, to);
            else
                AddOfOne(loss, targets.Pointer, batch, from, to);
        }
        GC.KeepAlive(targets);
    }

    /// <summary>The rows that follow eight others; null for a matrix that may well be in the cache.</summary>
    private static double* After(AlignedMatrix a, int first) => a.Bytes > CacheBytes ? a.Row(first + 8) : null;

    [MethodImpl(MethodImplOptions.AggressiveOptimization), SkipLocalsInit]
    private static void AddByFeatures(FeatureBlocks blocks, PredictionLoss loss, double* targets, double scale, double* x, double* sum)
    {
        double* room = stackalloc double[FeatureBlocks.Most + 8];
        double* t = (double*)(((nint)room + 63) & -64);
        for (int first = 0; blocks.CountFrom(first) is > 0 and var count; first += count)
        {
            blocks.Predict(first, x, t);
            loss.ToSlopes(new(t, 0), new(targets + first, 0), count, scale);
            blocks.Add(first, t, sum);
        }
        GC.KeepAlive(blocks);
    }

    /// <summary>Eight rows at a time. The row of zeros fills the last eight.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization), SkipLocalsInit]
    private void AddOfOne(PredictionLoss loss, double* targets, RowBatch batch, double* x, double* sum)
    {
        AlignedMatrix a = A;
        int length = Padding.Of(Width);
        double** eight = stackalloc double*[8];
        double* t = stackalloc double[8];
        double* b = stackalloc double[8];
        for (int first = 0; first < batch.Count; first += 8)
        {
            for (int i = 0; i < 8; i++)
            {
                int row = first + i < batch.Count ? batch[first + i] : Rows;
                eight[i] = a.Row(row);
                b[i] = row < Rows ? targets[row] : 0;
            }
            EightRows.Dot(eight, x, length, batch.IsAll ? After(a, first) : null).Store(t);
            loss.ToSlopes(new(t, 0), new(b, 0), 8, batch.Scale);
            EightRows.Add(eight, Vector512.Load(t), sum, length);
        }
        GC.KeepAlive(a);
    }

    /// <summary>A block of rows at a time, so that the model is read once for all of them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddOfSeveral(PredictionLoss loss, AlignedMatrix targets, RowBatch batch, ReadOnlySpan<double> x, Span<double> sum)
    {
        AlignedMatrix a = A;
        (int outputs, int length) = (loss.Outputs, Padding.Of(Width));
        if (t_scratch is not { } scratch || scratch.Rows < 3 * outputs + loss.Targets || scratch.Columns != length)
            t_scratch = scratch = new(3 * outputs + loss.Targets, length);
        for (int c = 0; c < outputs; c++)
        {
            x.Slice(c * Width, Width).CopyTo(scratch[c]);
            scratch[c][Width..].Clear();
            scratch[outputs + c].Clear();
        }
        double** block = stackalloc double*[Block];
        RowTiles.Lines t = RowTiles.Lines.Of(scratch, 2 * outputs);
        RowTiles.Lines b = RowTiles.Lines.Of(scratch, 3 * outputs);
        // Most runs begin at the origin, where all predictions are zero.
        bool isOrigin = !x[..(outputs * Width)].ContainsAnyExcept(0);
        for (int first = 0, most = Math.Clamp(length, 8, Block); first < batch.Count; first += most)
        {
            int count = Math.Min(most, Padding.Of(batch.Count - first));
            for (int i = 0; i < count; i++)
            {
                int row = first + i < batch.Count ? batch[first + i] : Rows;
                block[i] = a.Row(row);
                for (int c = 0; c < targets.Rows; c++)
                    b[c][i] = row < Rows ? targets.Row(c)[row] : 0;
            }
            if (isOrigin)
                for (int c = 0; c < outputs; c++)
                    new Span<double>(t[c], count).Clear();
            else
                RowTiles.Dot(block, count, outputs, length, RowTiles.Lines.Of(scratch, 0), t);
            loss.ToSlopes(t, b, count, batch.Scale);
            RowTiles.Add(block, count, outputs, length, t, RowTiles.Lines.Of(scratch, outputs));
        }
        for (int c = 0; c < outputs; c++)
            Reals.Add(1, scratch[outputs + c][..Width], sum[(c * Width)..]);
        GC.KeepAlive(a);
    }

    private AlignedMatrix Load() => LazyInitializer.EnsureInitialized(ref _a, ref _loading, _inFile!.ToMatrix);
}
