using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Data.Tables;
using Gossip.Objectives.Kernels;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Losses;

/// <summary>
/// f(x) = (1/m) Σᵣ φᵣ(t) + (l2/2)|x|² on compressed rows, with the predictions t_c = aᵣᵀx_c of C outputs. The parameters of output c stand at
/// x[c·p], …, x[c·p + p − 1], as for dense rows. A pass costs O(C·entries + d). μ = l2, and L = max φ″·λmax(AᵀA)/m + l2.
/// </summary>
internal abstract unsafe class SparseModel : IRowHessians, IClippedRows, IRowLosses
{
    /// <summary>Predictions of up to so many outputs fit on the stack.</summary>
    private const int FewOutputs = 1024;

    private readonly Lazy<double> _l;

    protected SparseModel(Table data, int outputs, double l2, double maxCurvature)
    {
        (A, Targets, Outputs, L2, MaxCurvature) = (data.Sparse!, data.Targets, outputs, l2, maxCurvature);
        Capacity.Require(outputs, data.Width, data.Source);
        Dimension = outputs * data.Width;
        _l = new(() => maxCurvature * A.GreatestOfGram() / Rows + l2);
    }

    public int Dimension { get; }

    public int Rows => A.Rows;

    public int Width => A.Width;

    public int Outputs { get; }

    public double L2 { get; }

    public double Mu => L2;

    public double L => _l.Value;

    public double MaxCurvature { get; }

    public abstract bool IsQuadratic { get; }

    public AlignedMatrix? Features => null;

    public long NumbersRead => (long)Outputs * A.Values.Length + Dimension;

    public SparseRows A { get; }

    protected double[] Targets { get; }

    /// <summary>f(x), from the loss of each row.</summary>
    protected double ValueOf(double[] losses, ReadOnlySpan<double> x) => losses.Sum() / Rows + L2 / 2 * InOrder.Dot(x[..Dimension], x);

    public double SquareOf(int row) => A.SquareOf(row);

    public void CopyRow(int row, Span<double> to) => A.CopyRow(row, to);

    public double Value(ReadOnlySpan<double> x)
    {
        double[] losses = new double[Rows];
        RowLosses(x, losses);
        return ValueOf(losses, x);
    }

    public void RowLosses(ReadOnlySpan<double> x, Span<double> losses)
    {
        double[] t = new double[Outputs];
        for (int r = 0; r < Rows; r++)
        {
            Predict(r, x, t);
            losses[r] = LossOf(r, t);
        }
    }

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        int length = PaddedLayout.Check(Dimension, x, gradient);
        fixed (
            double* from = x,
                to = gradient
        )
            PaddedLayout.Scale(L2, from, to, length);
        Span<int> rows = stackalloc int[64];
        for (int first = 0; first < Rows; first += rows.Length)
        {
            int count = Math.Min(rows.Length, Rows - first);
            for (int i = 0; i < count; i++)
                rows[i] = first + i;
            AddRowGradients(x, rows[..count], 1.0 / Rows, gradient);
        }
    }

    public virtual void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        Span<double> t = Outputs <= FewOutputs ? stackalloc double[Outputs] : new double[Outputs];
        foreach (int row in rows)
        {
            Predict(row, x, t);
            ToSlopes(row, t);
            AddRow(row, scale, t, gradient);
        }
    }

    /// <summary>A row's gradient is slopes ⊗ a, whose length is the product of theirs.</summary>
    public void AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        Span<double> t = Outputs <= FewOutputs ? stackalloc double[Outputs] : new double[Outputs];
        foreach (int row in rows)
        {
            Predict(row, x, t);
            ToSlopes(row, t);
            Clipping.Shorten(t, clip / Clipping.Length(A.ValuesOf(row)));
            AddRow(row, 1, t, sum);
        }
    }

    public void AddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        for (int k = 0; k < Dimension; k++)
            result[k] += scale * L2 * v[k];
        (double[] t, double[] along) = (new double[Outputs], new double[Outputs]);
        for (int r = 0; r < Rows; r++)
        {
            Predict(r, x, t);
            Predict(r, v, along);
            MultiplyByCurvature(r, t, along);
            AddRow(r, scale / Rows, along, result);
        }
    }

    public void AddHessian(ReadOnlySpan<double> x, double scale, Matrix<double> h)
    {
        (double[] t, double[] column) = (new double[Outputs], new double[Outputs]);
        for (int r = 0; r < Rows; r++)
        {
            for (int c = 0; c < Outputs; c++)
            {
                Predict(r, x, t);
                Array.Clear(column);
                column[c] = scale / Rows;
                MultiplyByCurvature(r, t, column);
                for (int e = 0; e < Outputs; e++)
                    AddOuterProduct(r, column[e], h, e * Width, c * Width);
            }
        }
        for (int k = 0; k < Dimension; k++)
            h[k, k] += scale * L2;
    }

    public double Divergence(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        double[] delta = new double[Dimension];
        for (int k = 0; k < Dimension; k++)
            delta[k] = x[k] - y[k];
        (double[] t, double[] step, double sum) = (new double[Outputs], new double[Outputs], 0);
        for (int r = 0; r < Rows; r++)
        {
            Predict(r, y, t);
            Predict(r, delta, step);
            sum += DivergenceOf(r, t, step);
        }
        return sum / Rows + L2 / 2 * InOrder.Dot(delta, delta);
    }

    public void RowFactors(ReadOnlySpan<double> x, int row, Span<double> factors)
    {
        (double[] t, double[] root) = (new double[Outputs], new double[Outputs]);
        factors.Clear();
        for (int e = 0; e < Outputs; e++)
        {
            Predict(row, x, t);
            RootOfCurvature(row, t, e, root);
            AddRow(row, 1, root, factors[(e * Dimension)..]);
        }
    }

    /// <summary>φᵣ(t).</summary>
    protected abstract double LossOf(int row, double[] t);

    /// <summary>t ← ∇φᵣ(t).</summary>
    protected abstract void ToSlopes(int row, Span<double> t);

    /// <summary>v ← ∇²φᵣ(t) v. It may overwrite t.</summary>
    protected abstract void MultiplyByCurvature(int row, double[] t, double[] v);

    /// <summary>Writes a column of a matrix F with FFᵀ = ∇²φᵣ(t). It may overwrite t.</summary>
    protected abstract void RootOfCurvature(int row, double[] t, int column, double[] to);

    /// <summary>φᵣ(t + Δ) − φᵣ(t) − ∇φᵣ(t)ᵀΔ, without cancellation.</summary>
    protected abstract double DivergenceOf(int row, double[] t, double[] step);

    protected void Predict(int row, ReadOnlySpan<double> x, Span<double> t)
    {
        for (int c = 0; c < Outputs; c++)
            t[c] = A.Dot(row, x[(c * Width)..]);
    }

    private void AddRow(int row, double scale, ReadOnlySpan<double> slopes, Span<double> to)
    {
        for (int c = 0; c < Outputs; c++)
            A.AddTo(row, scale * slopes[c], to[(c * Width)..]);
    }

    private void AddOuterProduct(int row, double weight, Matrix<double> h, int top, int left)
    {
        ReadOnlySpan<int> columns = A.ColumnsOf(row);
        ReadOnlySpan<double> values = A.ValuesOf(row);
        for (int j = 0; j < columns.Length && weight != 0; j++)
        {
            for (int i = 0; i < columns.Length; i++)
                h[top + columns[i], left + columns[j]] += weight * values[i] * values[j];
        }
    }
}
