using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Gossip.Objectives.Losses;

/// <summary>Compressed rows whose loss is the sum of φ(t_c; b_c) over their targets.</summary>
internal abstract class SparsePointwise<TLink>(Table data, double l2, TLink link) : SparseModel(data, data.Outputs, l2, link.MaxCurvature)
    where TLink : struct, IPointwiseLoss
{
    private const int Lanes = 8;

    public override bool IsQuadratic => link.MinCurvature == link.MaxCurvature;

    /// <summary>Eight rows share one vectorised slope, and are still in the cache when their gradients are added.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        Span<double> t = stackalloc double[Lanes];
        Span<double> b = stackalloc double[Lanes];
        for (int first = 0; first < rows.Length; first += Lanes)
        {
            ReadOnlySpan<int> some = rows.Slice(first, Math.Min(Lanes, rows.Length - first));
            for (int c = 0; c < Outputs; c++)
            {
                for (int i = 0; i < some.Length; i++)
                    (t[i], b[i]) = (A.Dot(some[i], x[(c * Width)..]), Target(some[i], c));
                (link.Slope(Vector512.Create<double>(t), Vector512.Create<double>(b)) * scale).CopyTo(t);
                for (int i = 0; i < some.Length; i++)
                    A.AddTo(some[i], t[i], gradient[(c * Width)..]);
            }
        }
    }

    public double Target(int row, int output) => Targets[row * Outputs + output];

    protected override double LossOf(int row, double[] t)
    {
        double sum = 0;
        for (int c = 0; c < Outputs; c++)
            sum += link.Value(t[c], Target(row, c));
        return sum;
    }

    protected override void ToSlopes(int row, Span<double> t)
    {
        for (int c = 0; c < Outputs; c++)
            t[c] = link.Slope(Vector512.Create(t[c]), Vector512.Create(Target(row, c)))[0];
    }

    protected override void MultiplyByCurvature(int row, double[] t, double[] v)
    {
        for (int c = 0; c < Outputs; c++)
            v[c] *= link.Curvature(t[c], Target(row, c));
    }

    protected override void RootOfCurvature(int row, double[] t, int column, double[] to)
    {
        Array.Clear(to);
        to[column] = Math.Sqrt(link.Curvature(t[column], Target(row, column)));
    }

    protected override double DivergenceOf(int row, double[] t, double[] step)
    {
        double sum = 0;
        for (int c = 0; c < Outputs; c++)
            sum += link.Divergence(t[c], step[c], Target(row, c));
        return sum;
    }
}
