using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Kernels;
using Gossip.Objectives.Streams;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Losses;

/// <summary>
/// f(X) = (1/m) Σᵣ |Xᵀaᵣ − bᵣ|² + (l2/2)|X|² with several targets bᵣ a row, the parameters x_c of target c at x[c·p], …, x[c·p + p − 1] for
/// p features. Every target has the Hessian H = 2AᵀA/m + l2·I. Where p ≤ 2m the gradients Hx_c − h_c come from one H, formed once.
/// </summary>
internal sealed unsafe class MultiOutput : IRowHessians, IRegression, IPrefetchable, IScoredRows
{
    /// <summary>The parameters of all targets, then their gradients, each padded.</summary>
    [ThreadStatic]
    private static AlignedMatrix? t_scratch;

    private readonly AlignedMatrix _a, _targets;
    private readonly AlignedMatrix? _linear;
    private readonly SymmetricForm? _form;

    /// <summary>The loss of the rows of <paramref name="data"/>.</summary>
    public MultiOutput(Table data, double l2 = 0)
    {
        (Rows, Outputs, L2, Dimension) = (data.Rows, data.Outputs, l2, checked(data.Width * data.Outputs));
        (_a, _targets) = (data.ToMatrix(), new(Outputs, Rows));
        for (int r = 0; r < Rows; r++)
            for (int c = 0; c < Outputs; c++) _targets[c][r] = data.Target(r)[c];
        (double least, double greatest) = ExtremeEigenvalues.OfGram(_a);
        (Mu, L) = (2 * least / Rows + l2, 2 * greatest / Rows + l2);
        if (data.Width > 2 * Rows) return;
        AlignedMatrix h = Gram.OfColumns(_a, Weights(1));
        for (int k = 0; k < data.Width; k++) h[k][k] += l2;
        _form = new SymmetricForm(h, new double[data.Width]);
        _linear = new(Outputs, data.Width);
        for (int c = 0; c < Outputs; c++)
            for (int r = 0; r < Rows; r++) Gram.AddScaled(2 * _targets[c][r] / Rows, _a.Row(r), _linear.Row(c), 0, data.Width);
    }

    /// <inheritdoc/>
    public int Dimension { get; }

    /// <inheritdoc/>
    public int Rows { get; }

    /// <inheritdoc/>
    public int Outputs { get; }

    /// <inheritdoc/>
    public double L2 { get; }

    /// <inheritdoc/>
    public double Mu { get; }

    /// <inheritdoc/>
    public double L { get; }

    /// <inheritdoc/>
    public bool IsQuadratic => true;

    /// <inheritdoc/>
    public (nint Address, long Bytes) Data => _form is { } form ? ((nint)form.Pointer, form.Bytes) : ((nint)_a.Pointer, _a.Bytes);

    AlignedMatrix IRowHessians.Features => _a;

    double IRowHessians.MaxCurvature => 2;

    private int Features => _a.Columns;

    /// <inheritdoc/>
    public double Target(int row, int output) => _targets[output][row];

    /// <inheritdoc/>
    public double Predict(int row, int output, ReadOnlySpan<double> x)
    {
        ReadOnlySpan<double> a = _a[row];
        double sum = 0;
        for (int k = 0; k < a.Length; k++) sum = Math.FusedMultiplyAdd(a[k], x[output * a.Length + k], sum);
        return sum;
    }

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x) => Loss(x, 1);

    /// <inheritdoc/>
    public double Divergence(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        var delta = new double[Dimension];
        for (int k = 0; k < Dimension; k++) delta[k] = x[k] - y[k];
        return Loss(delta, 0);
    }

    /// <inheritdoc/>
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        int length = PaddedLayout.Check(Dimension, x, gradient);
        fixed (double* from = x, to = gradient)
        {
            if (_linear is not null)
            {
                ByForm(from, to, length);
                return;
            }
            PaddedLayout.Scale(L2, from, to, length);
        }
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
        AlignedMatrix sum = Gram.OfColumns(_a, Weights(scale));
        for (int c = 0; c < Outputs; c++)
            for (int i = 0; i < Features; i++)
                for (int j = 0; j < Features; j++)
                    h[c * Features + i, c * Features + j] += sum[i][j] + (i == j ? scale * L2 : 0);
    }

    /// <inheritdoc/>
    public void AddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        for (int k = 0; k < Dimension; k++) result[k] += scale * L2 * v[k];
        for (int r = 0; r < Rows; r++)
            for (int c = 0; c < Outputs; c++)
            {
                double weight = 2 * scale / Rows * Predict(r, c, v);
                for (int k = 0; k < Features; k++) result[c * Features + k] += weight * _a[r][k];
            }
    }

    void IRowHessians.RowFactors(ReadOnlySpan<double> x, int row, Span<double> factors)
    {
        factors[..(Outputs * Dimension)].Clear();
        // the Hessian of a row is 2aaᵀ for each target
        for (int c = 0; c < Outputs; c++) RowLoss.Add(Math.Sqrt(2), _a[row], factors[(c * Dimension + c * Features)..]);
    }

    RowScore IScoredRows.Score(ReadOnlySpan<double> x, double scale, Span<double> gradient)
    {
        using BlockedProducts products = new(_a, Outputs);
        double[] t = new double[Outputs], squares = new double[Outputs];
        for (int r = 0; r < Rows; r++)
        {
            products.Predict(r, x, t);
            for (int c = 0; c < Outputs; c++)
            {
                t[c] -= _targets[c][r];
                squares[c] += t[c] * t[c] / Rows;
            }
            if (!gradient.IsEmpty) products.Add(r, 2 * scale / Rows, t, gradient);
        }
        return new(squares.Sum(), double.NaN, squares);
    }

    private double[] Weights(double scale) => [.. Enumerable.Repeat(2 * scale / Rows, Rows)];

    /// <summary>Mean |Xᵀa − s·b|² + (l2/2)|X|².</summary>
    private double Loss(ReadOnlySpan<double> x, double s)
    {
        double sum = 0, square = 0;
        using BlockedProducts products = new(_a, Outputs);
        double[] t = new double[Outputs];
        for (int r = 0; r < Rows; r++)
        {
            products.Predict(r, x, t);
            for (int c = 0; c < Outputs; c++) sum += Math.Pow(t[c] - s * _targets[c][r], 2);
        }
        for (int k = 0; k < Dimension; k++) square += x[k] * x[k];
        return sum / Rows + L2 / 2 * square;
    }

    /// <summary>Hx_c − h_c, one after another: what one writes beyond its end the next one writes again. The last ones have no room for that.</summary>
    private void ByForm(double* x, double* gradient, int length)
    {
        ref readonly SymmetricForm form = ref Nullable.GetValueRefOrDefaultRef(in _form);
        int p = Features, padded = Padding.Of(p), c = 0;
        for (; c * p + padded <= length; c++) form.Apply(_linear!.Row(c), x + c * p, gradient + c * p);
        if (c < Outputs)
        {
            AlignedMatrix scratch = Scratch();
            for (; c < Outputs; c++)
            {
                new Span<double>(x + c * p, p).CopyTo(scratch[0]);
                form.Apply(_linear!.Row(c), scratch.Row(0), scratch.Row(1));
                scratch[1].CopyTo(new(gradient + c * p, p));
            }
        }
        new Span<double>(gradient + Dimension, length - Dimension).Clear();
        GC.KeepAlive(this);
    }

    /// <summary>The thread's own matrix, with the parameters in it.</summary>
    private AlignedMatrix Spread(ReadOnlySpan<double> x)
    {
        AlignedMatrix scratch = Scratch();
        for (int c = 0; c < Outputs; c++) x.Slice(c * Features, Features).CopyTo(scratch[c]);
        return scratch;
    }

    private AlignedMatrix Scratch() =>
        t_scratch is { } scratch && scratch.Rows >= 2 * Outputs && scratch.Columns == Features ? scratch : t_scratch = new(2 * Outputs, Features);

    /// <summary>Eight rows at a time; no rows named means all of them.</summary>
    private void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, int count, double scale, Span<double> gradient)
    {
        int padded = Padding.Of(Features);
        AlignedMatrix scratch = Spread(x);
        for (int c = 0; c < Outputs; c++) scratch[Outputs + c].Clear();
        double** eight = stackalloc double*[8];
        double* b = stackalloc double[8];
        for (int first = 0; first < count; first += 8)
        {
            for (int c = 0; c < Outputs; c++)
            {
                for (int i = 0; i < 8; i++)
                {
                    int row = first + i >= count ? Rows : rows.IsEmpty ? first + i : rows[first + i];
                    eight[i] = _a.Row(row);
                    b[i] = row < Rows ? _targets.Row(c)[row] : 0;
                }
                Vector512<double> residual = EightRows.Dot(eight, scratch.Row(c), padded) - Vector512.Load(b);
                EightRows.Add(eight, residual * Vector512.Create(2 * scale), scratch.Row(Outputs + c), padded);
            }
        }
        for (int c = 0; c < Outputs; c++)
        {
            Span<double> part = gradient.Slice(c * Features, Features), from = scratch[Outputs + c];
            for (int k = 0; k < part.Length; k++) part[k] += from[k];
        }
        GC.KeepAlive(this);
    }
}
