using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Kernels;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Losses;

/// <summary>
/// Multinomial logistic regression: f(x) = (1/m) Σᵣ [log Σ_c exp(aᵣᵀx_c) − aᵣᵀx_{bᵣ}] + (l2/2)|x|², the parameters x_c
/// of class c at x[c·p], …, x[c·p + p − 1] for p features, d = C·p. μ = l2 and L = λmax(AᵀA)/(2m) + l2, since the Hessian
/// of log-sum-exp, diag(q) − qqᵀ, is at most 1/2 (Böhning, 1992).
/// </summary>
internal sealed unsafe class Softmax : IRowHessians, IClassifier, IClippedRows, IRowLosses, IScoredRows, IFreesRows
{
    [ThreadStatic]
    private static AlignedMatrix? _scratch;

    /// <summary>The rows, if they stay in their file until they are used. Others are copied at once, since they may change.</summary>
    private readonly Table? _inFile;
    private readonly Lazy<double> _l;
    private readonly int[] _labels;
    private readonly int _features;
    private AlignedMatrix? _a;
    private object? _loading;

    /// <summary>The loss of the rows of <paramref name="data"/>, whose targets are 0, …, <paramref name="classes"/> − 1.</summary>
    public Softmax(Table data, int classes, double l2 = 0)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(classes, 2);
        if (!data.Targets.All(b => double.IsInteger(b) && b >= 0 && b < classes))
            throw new ArgumentException($"targets must be 0 to {classes - 1}", nameof(data));
        (Classes, Rows, L2, _features) = (classes, data.Rows, l2, data.Width);
        Dimension = checked(classes * data.Width);
        _inFile = data.InFile is null ? null : data;
        _a = _inFile is null ? data.ToMatrix() : null;
        _labels = [.. data.Targets.Select(b => (int)b)];
        _l = new(() => GreatestEigenvalue() / (2.0 * Rows) + l2);
    }

    /// <summary>C, the number of classes.</summary>
    public int Classes { get; }

    /// <inheritdoc/>
    public int Rows { get; }

    /// <inheritdoc/>
    public double L2 { get; }

    /// <inheritdoc/>
    public int Dimension { get; }

    /// <inheritdoc/>
    public double Mu => L2;

    /// <inheritdoc/>
    public double L => _l.Value;

    /// <inheritdoc/>
    public bool IsQuadratic => false;

    AlignedMatrix IRowHessians.Features => A;

    int IRowHessians.Width => _features;

    bool IRowHessians.IsInFile => _inFile is not null;

    /// <inheritdoc cref="IRowHessians.KnownGram"/>
    private AlignedMatrix? KnownGram => _inFile?.InFile?.Gram?.Invoke();

    AlignedMatrix? IRowHessians.KnownGram => KnownGram;

    double IRowHessians.MaxCurvature => 0.5;

    int IRowHessians.Outputs => Classes;

    private AlignedMatrix A => _a ?? LazyInitializer.EnsureInitialized(ref _a, ref _loading, _inFile!.ToMatrix);

    void IFreesRows.FreeRows()
    {
        if (_inFile is null) return;
        _a = null;
        _inFile.Free();
    }

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x) => ((IClassifier)this).Measure(x).Value;

    (double Value, double Accuracy) IClassifier.Measure(ReadOnlySpan<double> x)
    {
        RowScore score = ((IScoredRows)this).Score(x);
        double square = 0;
        for (int k = 0; k < Dimension; k++) square += x[k] * x[k];
        return (score.Loss + L2 / 2 * square, score.Accuracy);
    }

    RowScore IScoredRows.Score(ReadOnlySpan<double> x, double scale, Span<double> gradient)
    {
        using BlockedProducts products = new(A, Classes);
        double[] t = new double[Classes];
        (double sum, double right) = (0, 0);
        for (int r = 0; r < Rows; r++)
        {
            products.Predict(r, x, t);
            sum += LossOf(r, t);
            if (Array.IndexOf(t, t.Max()) == _labels[r]) right++;
            if (gradient.IsEmpty) continue;
            Normalise(t);
            t[_labels[r]]--;
            products.Add(r, scale / Rows, t, gradient);
        }
        return new(sum / Rows, right / Rows, []);
    }

    /// <inheritdoc/>
    public void RowLosses(ReadOnlySpan<double> x, Span<double> losses)
    {
        using BlockedProducts products = new(A, Classes);
        var t = new double[Classes];
        for (int r = 0; r < Rows; r++)
        {
            products.Predict(r, x, t);
            losses[r] = LossOf(r, t);
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(int Known, int Predicted)> Classify(ReadOnlySpan<double> x)
    {
        using BlockedProducts products = new(A, Classes);
        (int, int)[] rows = new (int, int)[Rows];
        var t = new double[Classes];
        for (int r = 0; r < Rows; r++)
        {
            products.Predict(r, x, t);
            rows[r] = (_labels[r], Array.IndexOf(t, t.Max()));
        }
        return rows;
    }

    /// <inheritdoc/>
    public double Accuracy(ReadOnlySpan<double> x) => (double)Classify(x).Count(row => row.Known == row.Predicted) / Rows;

    /// <inheritdoc/>
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        int length = PaddedLayout.Check(Dimension, x, gradient);
        fixed (double* from = x, to = gradient) PaddedLayout.Scale(L2, from, to, length);
        AddRowGradients(x, [], Rows, 1.0 / Rows, gradient);
    }

    /// <inheritdoc/>
    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        PaddedLayout.Check(Dimension, x, gradient);
        AddRowGradients(x, rows, rows.Length, scale, gradient);
    }

    /// <inheritdoc/>
    public void AddHessian(ReadOnlySpan<double> x, double scale, Matrix<double> h)
    {
        int p = _features;
        double[] q = new double[Classes], weights = new double[Rows];
        var all = new double[Rows][];
        for (int r = 0; r < Rows; r++)
        {
            Probabilities(r, x, q);
            all[r] = [.. q];
        }
        for (int c = 0; c < Classes; c++)
        {
            for (int e = 0; e <= c; e++)
            {
                for (int r = 0; r < Rows; r++) weights[r] = scale / Rows * all[r][c] * ((c == e ? 1 : 0) - all[r][e]);
                AlignedMatrix sum = Gram.OfColumns(A, weights);
                for (int i = 0; i < p; i++)
                {
                    for (int j = 0; j < p; j++)
                    {
                        h[c * p + i, e * p + j] += sum[i][j];
                        if (e < c) h[e * p + j, c * p + i] += sum[i][j];
                    }
                }
            }
        }
        for (int k = 0; k < Dimension; k++) h[k, k] += scale * L2;
    }

    /// <inheritdoc/>
    public void AddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        double[] q = new double[Classes], t = new double[Classes];
        for (int k = 0; k < Dimension; k++) result[k] += scale * L2 * v[k];
        for (int r = 0; r < Rows; r++)
        {
            Probabilities(r, x, q);
            Predict(r, v, t);
            double mean = 0;
            for (int c = 0; c < Classes; c++) mean += q[c] * t[c];
            ReadOnlySpan<double> row = A[r];
            for (int c = 0; c < Classes; c++)
            {
                double weight = scale / Rows * q[c] * (t[c] - mean);
                Span<double> part = result.Slice(c * _features, _features);
                for (int k = 0; k < row.Length; k++) part[k] += weight * row[k];
            }
        }
    }

    /// <inheritdoc/>
    public double Divergence(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        var delta = new double[Dimension];
        double[] start = new double[Classes], t = new double[Classes], q = new double[Classes];
        double sum = 0, square = 0;
        for (int k = 0; k < Dimension; k++)
        {
            delta[k] = x[k] - y[k];
            square += delta[k] * delta[k];
        }
        for (int r = 0; r < Rows; r++)
        {
            Predict(r, delta, t);
            Predict(r, y, start);
            sum += RowDivergence(start, t, q);
        }
        return sum / Rows + L2 / 2 * square;
    }

    /// <summary>The divergence of one row whose predictions move from <paramref name="start"/> by <paramref name="t"/>; <paramref name="q"/> is room to work in.</summary>
    internal static double RowDivergence(double[] start, double[] t, double[] q)
    {
        double length = t.Max() - t.Min();
        if (length > 1)
        {
            // log Σ q exp(t) − Σ q t, by the logarithms of q: q itself may be too small for a number
            double largest = start.Max(), rest = Math.Log(start.Sum(each => Math.Exp(each - largest))), top = double.NegativeInfinity, exps = 0, mean = 0;
            for (int c = 0; c < q.Length; c++)
            {
                q[c] = start[c] - (largest + rest);
                top = Math.Max(top, q[c] + t[c]);
            }
            for (int c = 0; c < q.Length; c++)
            {
                exps += Math.Exp(q[c] + t[c] - top);
                mean += Math.Exp(q[c]) * t[c];
            }
            return top + Math.Log(exps) - mean;
        }
        return Segment.Remainder(length, s =>
        {
            for (int c = 0; c < q.Length; c++) q[c] = start[c] + s * t[c];
            Normalise(q);
            double mean = 0, variance = 0;
            for (int c = 0; c < q.Length; c++) mean += q[c] * t[c];
            for (int c = 0; c < q.Length; c++) variance += q[c] * (t[c] - mean) * (t[c] - mean);
            return variance;
        });
    }

    /// <summary>A row's gradient is (q − e_b) ⊗ a, whose length is the product of theirs.</summary>
    void IClippedRows.AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        Span<double> slopes = Classes <= 1024 ? stackalloc double[Classes] : new double[Classes];
        foreach (int row in rows)
        {
            Probabilities(row, x, slopes);
            slopes[_labels[row]]--;
            Clipping.Shorten(slopes, clip / Clipping.Length(A[row]));
            for (int c = 0; c < Classes; c++) Streams.RowLoss.Add(slopes[c], A[row], sum[(c * _features)..]);
        }
    }

    /// <summary>diag(q) − qqᵀ = FFᵀ with F = (I − q1ᵀ)diag(√q).</summary>
    void IRowHessians.RowFactors(ReadOnlySpan<double> x, int row, Span<double> factors)
    {
        double[] q = new double[Classes];
        Probabilities(row, x, q);
        ReadOnlySpan<double> a = A[row];
        for (int e = 0; e < Classes; e++)
            for (int c = 0; c < Classes; c++)
                for (int k = 0; k < a.Length; k++)
                    factors[e * Dimension + c * _features + k] = ((c == e ? 1 : 0) - q[c]) * Math.Sqrt(q[e]) * a[k];
    }

    /// <summary>t_c = aᵣᵀx_c, four classes at a time: their sums do not wait for each other.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Predict(int row, ReadOnlySpan<double> x, Span<double> t)
    {
        ReadOnlySpan<double> a = A[row];
        for (int c0 = 0, p = a.Length, last = Classes - 1; c0 <= last; c0 += 4)
        {
            int c1 = Math.Min(c0 + 1, last), c2 = Math.Min(c0 + 2, last), c3 = Math.Min(c0 + 3, last);
            ReadOnlySpan<double> x0 = x.Slice(c0 * p, p), x1 = x.Slice(c1 * p, p), x2 = x.Slice(c2 * p, p), x3 = x.Slice(c3 * p, p);
            double t0 = 0, t1 = 0, t2 = 0, t3 = 0;
            for (int k = 0; k < p; k++)
            {
                (t0, t1) = (Math.FusedMultiplyAdd(a[k], x0[k], t0), Math.FusedMultiplyAdd(a[k], x1[k], t1));
                (t2, t3) = (Math.FusedMultiplyAdd(a[k], x2[k], t2), Math.FusedMultiplyAdd(a[k], x3[k], t3));
            }
            (t[c0], t[c1], t[c2], t[c3]) = (t0, t1, t2, t3);
        }
    }

    private double GreatestEigenvalue() =>
        KnownGram is { } gram ? ExtremeEigenvalues.OfProducts(gram).Greatest : ExtremeEigenvalues.GreatestOfGram(A);

    private double LossOf(int row, double[] t)
    {
        double max = t.Max(), exps = 0;
        foreach (double each in t) exps += Math.Exp(each - max);
        return Math.Log(exps) + max - t[_labels[row]];
    }

    /// <summary>The classes' probabilities of a row.</summary>
    private void Probabilities(int row, ReadOnlySpan<double> x, Span<double> q)
    {
        Predict(row, x, q);
        Normalise(q);
    }

    /// <summary>From predictions to probabilities.</summary>
    internal static void Normalise(Span<double> q)
    {
        double max = double.NegativeInfinity, sum = 0;
        for (int c = 0; c < q.Length; c++) max = Math.Max(max, q[c]);
        for (int c = 0; c < q.Length; c++) sum += q[c] = Math.Exp(q[c] - max);
        for (int c = 0; c < q.Length; c++) q[c] /= sum;
    }

    /// <summary>A block of rows at a time; no rows named means all of them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, int count, double scale, Span<double> gradient)
    {
        int p = _features, padded = Padding.Of(p), classes = Classes;
        AlignedMatrix a = A;
        // parameters, then sums of gradients, both padded class by class, then probabilities of a block of rows
        if (_scratch is not { } scratch || scratch.Rows < 3 * classes || scratch.Columns != padded)
            _scratch = scratch = new AlignedMatrix(3 * classes, padded);
        for (int c = 0; c < classes; c++)
        {
            x.Slice(c * p, p).CopyTo(scratch[c]);
            scratch[c][p..].Clear();
            scratch[classes + c].Clear();
        }
        double** block = stackalloc double*[RowTiles.Block];
        int* labels = stackalloc int[RowTiles.Block];
        RowTiles.Lines t = RowTiles.Lines.Of(scratch, 2 * classes);
        // most runs begin at the origin, where all predictions are zero
        bool isOrigin = !x[..Dimension].ContainsAnyExcept(0);
        for (int first = 0, most = Math.Clamp(padded, 8, RowTiles.Block); first < count; first += most)
        {
            int some = Math.Min(most, Padding.Of(count - first));
            for (int i = 0; i < some; i++)
            {
                int row = first + i >= count ? Rows : rows.IsEmpty ? first + i : rows[first + i];
                block[i] = a.Row(row);
                labels[i] = row < Rows ? _labels[row] : 0;
            }
            if (isOrigin)
                for (int c = 0; c < classes; c++) new Span<double>(t[c], some).Clear();
            else
                RowTiles.Dot(block, some, classes, padded, RowTiles.Lines.Of(scratch, 0), t);
            for (int r = 0; r < some; r += 8)
            {
                Vector512<double> max = Vector512.Create(double.NegativeInfinity), sum = Vector512<double>.Zero;
                for (int c = 0; c < classes; c++) max = Vector512.Max(max, Vector512.Load(t[c] + r));
                for (int c = 0; c < classes; c++)
                {
                    Vector512<double> e = VectorMath.Exp(Vector512.Load(t[c] + r) - max);
                    e.Store(t[c] + r);
                    sum += e;
                }
                Vector512<double> factor = Vector512.Create(scale) / sum;
                for (int c = 0; c < classes; c++) (Vector512.Load(t[c] + r) * factor).Store(t[c] + r);
            }
            for (int i = 0; i < some; i++) t[labels[i]][i] -= scale;
            RowTiles.Add(block, some, classes, padded, t, RowTiles.Lines.Of(scratch, classes));
        }
        for (int c = 0; c < classes; c++)
        {
            Span<double> part = gradient.Slice(c * p, p), from = scratch[classes + c];
            for (int k = 0; k < p; k++) part[k] += from[k];
        }
        GC.KeepAlive(a);
    }
}
