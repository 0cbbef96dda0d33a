using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Losses;

/// <summary>
/// The whitening whose cost is linear in the columns, for sparse and very wide tables. It takes out of each column j the multiple mⱼ of
/// the last column p that explains it best, and scales the rest. If the last column is the intercept, this centres the others without
/// filling their zeros. With the squared scales dⱼ, uⱼ = √dⱼ·xⱼ and uₚ = √dₚ·(xₚ + mᵀx).
/// </summary>
internal sealed class DiagonalWhitening : Whitening
{
    /// <param name="sums">The sums of <see cref="SumsOf"/>.</param>
    /// <param name="curvature">c, a typical second derivative of a row's loss.</param>
    /// <param name="model">The shape and the penalty of the model.</param>
    public DiagonalWhitening(double[] sums, double curvature, WhitenedModel model)
        : base(model)
    {
        Shifts = new double[Width];
        SquaredScales = new double[Width];
        double last = DiagonalAt(Width - 1);
        for (int j = 0; j < Width; j++)
        {
            double product = j < Width - 1 ? curvature * sums[Width + j] : 0;
            Shifts[j] = last > 0 ? product / last : 0;
            double rest = Math.Max(DiagonalAt(j) - Shifts[j] * product, Rounding * DiagonalAt(j));
            // An empty column without a penalty has no gradient, so any scale serves it.
            SquaredScales[j] = rest > 0 ? rest : 1;
            Cancellation = Math.Max(Cancellation, Math.Sqrt(DiagonalAt(j) / SquaredScales[j]));
        }

        double DiagonalAt(int j) => curvature * sums[j] + model.Penalties[j];
    }

    /// <summary>m, whose last entry is 0.</summary>
    public double[] Shifts { get; }

    /// <summary>d.</summary>
    public double[] SquaredScales { get; }

    public override bool IsWhole => false;

    /// <summary>The diagonal and then the last row of Σ w·AᵀA/rows over some nodes, where w is a node's weight.</summary>
    public static double[] SumsOf(IReadOnlyList<IRowHessians> nodes)
    {
        int width = nodes[0].Width;
        double[] sums = new double[2 * width];
        foreach (IRowHessians node in nodes)
        {
            double scale = WeightedRows.Split(node).Weight / node.Rows;
            SparseRows? sparse = SparseRowsOf(node);
            int[] all = sparse is null ? [.. Enumerable.Range(0, width)] : [];
            for (int r = 0; r < node.Rows; r++)
            {
                ReadOnlySpan<int> columns = sparse is null ? all : sparse.ColumnsOf(r);
                ReadOnlySpan<double> values = sparse is null ? node.Features![r] : sparse.ValuesOf(r);
                double last = sparse is null ? values[width - 1] : sparse[r, width - 1];
                for (int e = 0; e < columns.Length; e++)
                {
                    sums[columns[e]] += scale * values[e] * values[e];
                    sums[width + columns[e]] += scale * values[e] * last;
                }
            }
        }
        return sums;
    }

    public override void Precondition(Span<double> g)
    {
        for (int k = 0; k < Outputs; k++)
            PreconditionOutput(g.Slice(k * Width, Width));
    }

    public override void Turn(Span<double> x)
    {
        for (int k = 0; k < Outputs; k++)
        {
            Span<double> output = x.Slice(k * Width, Width);
            output[^1] += InOrder.Dot(Shifts, output);
            for (int j = 0; j < Width; j++)
                output[j] *= Math.Sqrt(SquaredScales[j]);
        }
    }

    protected override double StepOf(int column) => 1 / Math.Sqrt(SquaredScales[column]);

    protected override void PreconditionOutput(Span<double> g)
    {
        double last = g[Width - 1];
        for (int j = 0; j < Width; j++)
            g[j] = (g[j] - Shifts[j] * last) / SquaredScales[j];
        g[Width - 1] -= InOrder.Dot(Shifts, g[..Width]);
    }
}
