using Gossip.Core.Kernels;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Losses;

/// <summary>
/// w(f(x) − (l2/2)|x|²) + (l2/2)|x|²: rows that count w times as much as those of other nodes, on a graph whose nodes count the same. Its sum
/// over nodes whose w have the mean 1 is that of the w·f. The penalty of <paramref name="free"/> intercepts is subtracted, as a part of every
/// row's loss, so that all who add l2·x to the gradients of rows get the right sum.
/// </summary>
internal sealed class WeightedRows(IRowHessians rows, double weight, FreeIntercepts free = default) : IRowHessians
{
    private double? _freeMu;

    /// <summary>The objective on the host without its weight, and the weight; 1 for others.</summary>
    public static (IObjective Plain, double Weight) Split(IObjective objective) => objective switch
    {
        WeightedRows weighted => (Split(weighted.Plain).Plain, weighted.Weight),
        DeviceObjective onDevice => (onDevice.Host, 1),
        Contracts.IWeighable network => network.Parts,
        _ => (objective, 1),
    };

    /// <summary>The rows of each node, where the nodes are weighted; else null.</summary>
    public static IReadOnlyDictionary<int, long>? RowsOf(IReadOnlyList<IObjective> objectives) =>
        objectives.Select(Minibatch.WholeOf).OfType<WeightedRows>().Index().ToDictionary(node => node.Index, node => (long)node.Item.Rows) is { Count: > 0 } rows ? rows : null;

    /// <summary>Some nodes' objectives with weights whose mean is 1 again, so that their mean is the objective of their pooled rows.</summary>
    public static IObjective[] Pooled(IObjective[] objectives)
    {
        WeightedRows[] weighted = [.. objectives.Select(Minibatch.WholeOf).OfType<WeightedRows>()];
        double mean = weighted.Length == 0 ? 1 : Pooling.Of(weighted.Average(f => f.Weight), 0).MeanWeight;
        return mean == 1 ? objectives : [.. weighted.Select(f => new WeightedRows(f.Plain, f.Weight / mean, f.Free))];
    }

    public IRowHessians Plain => rows;

    public double Weight => weight;

    public FreeIntercepts Free => free;

    public int Dimension => rows.Dimension;

    public int Rows => rows.Rows;

    public double L2 => rows.L2;

    public double Mu => free.AreNone ? weight * (rows.Mu - L2) + L2 : _freeMu ??= FreeMu();

    public double L => weight * (rows.L - L2) + L2;

    public bool IsQuadratic => rows.IsQuadratic;

    public int RowsAtOnce => rows.RowsAtOnce;

    AlignedMatrix? IRowHessians.Features => rows.Features;

    bool IRowHessians.IsInFile => rows.IsInFile;

    int IRowHessians.Width => rows.Width;

    long IRowHessians.NumbersRead => rows.NumbersRead;

    double IRowHessians.SquareOf(int row) => rows.SquareOf(row);

    void IRowHessians.CopyRow(int row, Span<double> to) => rows.CopyRow(row, to);

    double IRowHessians.MaxCurvature => weight * rows.MaxCurvature;

    int IRowHessians.Outputs => rows.Outputs;

    public double Value(ReadOnlySpan<double> x) => weight * rows.Value(x) + (1 - weight) * L2 / 2 * Square(x, default) - free.Penalty(x);

    public double Divergence(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        double sum = weight * rows.Divergence(x, y) + (1 - weight) * L2 / 2 * Square(x, y);
        for (int output = 0; output < free.Outputs; output++) sum -= L2 / 2 * Math.Pow(x[free.PlaceOf(output)] - y[free.PlaceOf(output)], 2);
        return sum;
    }

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        rows.Gradient(x, draw, gradient);
        double rest = (1 - weight) * L2;
        for (int k = 0; k < gradient.Length; k++) gradient[k] = weight * gradient[k] + rest * x[k];
        free.Release(1, x, gradient);
    }

    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> some, double scale, Span<double> gradient)
    {
        rows.AddRowGradients(x, some, weight * scale, gradient);
        free.Release(scale * some.Length, x, gradient);
    }

    public void AddHessian(ReadOnlySpan<double> x, double scale, Matrix<double> h)
    {
        rows.AddHessian(x, weight * scale, h);
        for (int k = 0; k < Dimension; k++) h[k, k] += scale * (1 - weight) * L2;
        for (int output = 0; output < free.Outputs; output++) h[free.PlaceOf(output), free.PlaceOf(output)] -= scale * L2;
    }

    public void AddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        rows.AddHessianProduct(x, v, weight * scale, result);
        for (int k = 0; k < Dimension; k++) result[k] += scale * (1 - weight) * L2 * v[k];
        free.Release(scale, v, result);
    }

    void IRowHessians.RowFactors(ReadOnlySpan<double> x, int row, Span<double> factors)
    {
        rows.RowFactors(x, row, factors);
        foreach (ref double factor in factors) factor *= Math.Sqrt(weight);
    }

    /// <summary>
    /// A lower bound on μ with free intercepts. Only a quadratic loss has one above 0. With its curvature c and the mean row ā, its Hessian is
    /// at least c·āāᵀ plus the penalty, and the least eigenvalue of that is at least c·l2/(c|ā|² + l2).
    /// </summary>
    private double FreeMu()
    {
        if (!IsQuadratic) return 0;
        double[] intercept = new double[Core.Padding.Of(Dimension)], column = new double[intercept.Length];
        intercept[free.PlaceOf(0)] = 1;
        // The Hessian's column of an intercept is c·ā.
        AddHessianProduct(intercept, intercept, 1, column);
        double c = column[free.PlaceOf(0)];
        return c > 0 ? Math.Max(weight * (rows.Mu - L2), c * L2 / (Square(column, default) / c + L2)) : 0;
    }

    /// <summary>|x − y|², or |x|² where there is no y.</summary>
    private double Square(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        double sum = 0;
        for (int k = 0; k < Dimension; k++) sum += Math.Pow(y.IsEmpty ? x[k] : x[k] - y[k], 2);
        return sum;
    }
}
