using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Kernels;
using Gossip.Objectives.Losses;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives;

/// <summary>
/// f(x) = (1/m) Σᵣ φ(aᵣᵀx; bᵣ) + (l2/2)|x|², one loss φ of a linear prediction. With λ the eigenvalues of AᵀA,
/// μ = min φ″·λmin/m + l2 and L = max φ″·λmax/m + l2.
/// </summary>
public abstract unsafe class LinearModel<TLink> : IRowHessians, IPrefetchable, IClippedRows, IRowLosses, IFreesRows
    where TLink : struct, IPointwiseLoss
{
    private readonly TLink _link;
    private readonly AlignedMatrix _targets;

    /// <summary>The rows, if they stay in their file until they are used. Others are copied at once, since they may change.</summary>
    private readonly Table? _inFile;
    private readonly Lazy<(double Least, double Greatest)> _eigenvalues;
    private readonly FeatureBlocks? _blocks;
    private AlignedMatrix? _a;
    private AlignedMatrix? _gramOfProducts;
    private object? _loading;
    private double[]? _lengths;

    private protected LinearModel(Table data, double l2, bool byFeatures, TLink link = default)
    {
        _link = link;
        (Dimension, Rows, L2) = (data.Width, data.Rows, l2);
        _inFile = data.InFile is null ? null : data;
        _a = _inFile is null ? data.ToMatrix() : null;
        _targets = AlignedMatrix.OfLength(Rows);
        data.Targets.CopyTo(new Span<double>(_targets.Pointer, Rows));
        if (byFeatures && _inFile is null) _blocks = new FeatureBlocks(A);
        _eigenvalues = new(() => KnownGram is { } gram ? ExtremeEigenvalues.OfProducts(gram) : ExtremeEigenvalues.OfGram(A));
    }

    /// <inheritdoc/>
    public int Dimension { get; }

    /// <inheritdoc/>
    public int Rows { get; }

    /// <inheritdoc/>
    public double L2 { get; }

    /// <inheritdoc/>
    public double Mu => _link.MinCurvature == 0 ? L2 : _link.MinCurvature * _eigenvalues.Value.Least / Rows + L2;

    /// <inheritdoc/>
    public double L => _link.MaxCurvature * _eigenvalues.Value.Greatest / Rows + L2;

    /// <inheritdoc/>
    public bool IsQuadratic => _link.MinCurvature == _link.MaxCurvature;

    /// <inheritdoc/>
    public virtual (nint Address, long Bytes) Data =>
        _blocks is null ? ((nint)A.Pointer, A.Bytes) : ((nint)_blocks.Pointer, _blocks.Bytes);

    AlignedMatrix IRowHessians.Features => A;

    int IRowHessians.Width => Dimension;

    bool IRowHessians.IsInFile => _inFile is not null;

    AlignedMatrix? IRowHessians.KnownGram => KnownGram;

    double IRowHessians.MaxCurvature => _link.MaxCurvature;

    int IRowHessians.Outputs => 1;

    /// <summary>The features, one sample a row.</summary>
    private protected AlignedMatrix A => _a ?? LazyInitializer.EnsureInitialized(ref _a, ref _loading, _inFile!.ToMatrix);

    /// <inheritdoc cref="IRowHessians.KnownGram"/>
    private protected AlignedMatrix? KnownGram => _inFile?.InFile?.Gram?.Invoke();

    void IFreesRows.FreeRows()
    {
        if (_inFile is null) return;
        _a = null;
        _inFile.Free();
    }

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x)
    {
        double sum = 0, square = 0;
        for (int r = 0; r < Rows; r++) sum += _link.Value(Predict(r, x), _targets.Pointer[r]);
        for (int k = 0; k < Dimension; k++) square += x[k] * x[k];
        return sum / Rows + L2 / 2 * square;
    }

    /// <inheritdoc/>
    public void RowLosses(ReadOnlySpan<double> x, Span<double> losses)
    {
        for (int r = 0; r < Rows; r++) losses[r] = _link.Value(Predict(r, x), _targets.Pointer[r]);
    }

    /// <inheritdoc/>
    public virtual void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        int length = PaddedLayout.Check(Dimension, x, gradient);
        fixed (double* from = x, to = gradient)
        {
            PaddedLayout.Scale(L2, from, to, length);
            if (_blocks is null) AddAll(from, 1.0 / Rows, to, length);
            else _blocks.AddGradient(_link, _targets.Pointer, from, 1.0 / Rows, to);
        }
        GC.KeepAlive(this);
    }

    /// <inheritdoc/>
    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        int length = PaddedLayout.Check(Dimension, x, gradient);
        double** eight = stackalloc double*[8];
        double* b = stackalloc double[8];
        AlignedMatrix a = A;
        fixed (double* from = x, to = gradient)
        {
            for (int first = 0; first < rows.Length; first += 8)
            {
                for (int i = 0; i < 8; i++)
                {
                    int row = first + i < rows.Length ? rows[first + i] : Rows;
                    eight[i] = a.Row(row);
                    b[i] = row < Rows ? _targets.Pointer[row] : 0;
                }
                Vector512<double> slope = _link.Slope(EightRows.Dot(eight, from, length), Vector512.Load(b));
                EightRows.Add(eight, slope * Vector512.Create(scale), to, length);
            }
        }
        GC.KeepAlive(a);
        GC.KeepAlive(this);
    }

    /// <summary>A row's gradient is its slope times its features, so the slope alone is clipped.</summary>
    void IClippedRows.AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        double[] lengths = _lengths ??= [.. Enumerable.Range(0, Rows).Select(r => Clipping.Length(A[r]))];
        Span<double> t = stackalloc double[8], b = stackalloc double[8];
        for (int first = 0; first < rows.Length; first += 8)
        {
            ReadOnlySpan<int> some = rows.Slice(first, Math.Min(8, rows.Length - first));
            for (int i = 0; i < some.Length; i++) (t[i], b[i]) = (Predict(some[i], x), Target(some[i]));
            _link.Slope(Vector512.Create<double>(t), Vector512.Create<double>(b)).CopyTo(t);
            for (int i = 0; i < some.Length; i++)
                if (clip / lengths[some[i]] is var most && double.IsFinite(t[i])) Streams.RowLoss.Add(Math.Clamp(t[i], -most, most), A[some[i]], sum);
        }
    }

    /// <inheritdoc/>
    public void AddHessian(ReadOnlySpan<double> x, double scale, Matrix<double> h)
    {
        var weights = new double[Rows];
        for (int r = 0; r < Rows; r++) weights[r] = scale / Rows * _link.Curvature(Predict(r, x), _targets.Pointer[r]);
        AlignedMatrix sum = Gram.OfColumns(A, weights);
        for (int i = 0; i < Dimension; i++)
            for (int j = 0; j < Dimension; j++)
                h[i, j] += sum[i][j] + (i == j ? scale * L2 : 0);
    }

    /// <inheritdoc/>
    public void AddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        for (int k = 0; k < Dimension; k++) result[k] += scale * L2 * v[k];
        if (IsQuadratic && (_gramOfProducts ??= KnownGram) is { } gram)
        {
            for (int k = 0; k < Dimension; k++) result[k] += scale / Rows * _link.MaxCurvature * InOrder.Dot(gram[k], v);
            return;
        }
        for (int r = 0; r < Rows; r++)
        {
            double weight = scale / Rows * _link.Curvature(Predict(r, x), _targets.Pointer[r]) * Predict(r, v);
            Span<double> row = A[r];
            for (int k = 0; k < row.Length; k++) result[k] += weight * row[k];
        }
    }

    /// <inheritdoc/>
    public double Divergence(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        var delta = new double[Padding.Of(Dimension)];
        double sum = 0, square = 0;
        for (int k = 0; k < Dimension; k++)
        {
            delta[k] = x[k] - y[k];
            square += delta[k] * delta[k];
        }
        for (int r = 0; r < Rows; r++) sum += _link.Divergence(Predict(r, y), Predict(r, delta), _targets.Pointer[r]);
        return sum / Rows + L2 / 2 * square;
    }

    void IRowHessians.RowFactors(ReadOnlySpan<double> x, int row, Span<double> factors)
    {
        double root = Math.Sqrt(_link.Curvature(Predict(row, x), _targets.Pointer[row]));
        for (int k = 0; k < Dimension; k++) factors[k] = root * A[row][k];
    }

    /// <summary>bᵣ.</summary>
    private protected double Target(int row) => _targets.Pointer[row];

    /// <summary>aᵣᵀx.</summary>
    private protected double Predict(int row, ReadOnlySpan<double> x)
    {
        int length = PaddedLayout.Check(Dimension, x);
        AlignedMatrix a = A;
        Vector512<double> t = default;
        for (int k = 0; k < length; k += 8) t = Vector512.FusedMultiplyAdd(Vector512.Load(a.Row(row) + k), Vector512.Create(x[k..]), t);
        GC.KeepAlive(a);
        return Lanes.Sum(t);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddAll(double* x, double scale, double* gradient, int length)
    {
        TLink link = _link;
        AlignedMatrix a = A;
        double** eight = stackalloc double*[8];
        for (int first = 0; first < Rows; first += 8)
        {
            for (int i = 0; i < 8; i++) eight[i] = a.Row(Math.Min(first + i, Rows));
            Vector512<double> b = Vector512.Load(_targets.Pointer + first);
            Vector512<double> slope = link.Slope(EightRows.Dot(eight, x, length), b);
            EightRows.Add(eight, slope * Vector512.Create(scale), gradient, length);
        }
        GC.KeepAlive(a);
    }
}
