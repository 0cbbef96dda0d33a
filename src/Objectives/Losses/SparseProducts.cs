using Gossip.Data.Tables;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Losses;

/// <summary>Compressed rows. Each product costs in proportion to their entries.</summary>
internal sealed class SparseProducts(SparseRows a) : RowProducts(a.Rows, a.Width)
{
    public SparseRows A => a;

    public override long Entries => a.Values.Length;

    public override (double Least, double Greatest) Eigenvalues(bool needsLeast) => (0, a.GreatestOfGram());

    public override double SquareOf(int row) => a.SquareOf(row);

    public override void CopyRow(int row, Span<double> to) => a.CopyRow(row, to);

    public override double Dot(int row, ReadOnlySpan<double> x) => a.Dot(row, x);

    public override void AddRow(int row, double c, Span<double> sum) => a.AddTo(row, c, sum);

    public override void AddGram(double[] weights, double ridge, Matrix<double> h, (int Output, int Other)[] blocks)
    {
        foreach ((int output, int other) in blocks)
        {
            (int top, int left) = (output * Width, other * Width);
            for (int r = 0; r < Rows; r++)
            {
                ReadOnlySpan<int> columns = a.ColumnsOf(r);
                ReadOnlySpan<double> values = a.ValuesOf(r);
                for (int j = 0; j < columns.Length && weights[r] != 0; j++)
                for (int i = 0; i < columns.Length; i++)
                    h[top + columns[i], left + columns[j]] += weights[r] * values[i] * values[j];
            }
            for (int k = 0; k < Width; k++)
                h[top + k, left + k] += ridge;
        }
    }
}
