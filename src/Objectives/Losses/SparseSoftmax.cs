using Gossip.Core;

namespace Gossip.Objectives.Losses;

/// <summary><see cref="Softmax"/> on compressed rows.</summary>
internal sealed class SparseSoftmax : SparseModel, IClassifier
{
    public SparseSoftmax(Table data, int classes, double l2)
        : base(data, classes, l2, maxCurvature: 0.5)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(classes, 2);
        if (!data.Targets.All(b => double.IsInteger(b) && b >= 0 && b < classes))
            throw new ArgumentException($"targets must be 0 to {classes - 1}", nameof(data));
    }

    public int Classes => Outputs;

    public override bool IsQuadratic => false;

    public IEnumerable<(int Known, int Predicted)> Classify(ReadOnlySpan<double> x)
    {
        (int, int)[] rows = new (int, int)[Rows];
        double[] t = new double[Classes];
        for (int r = 0; r < Rows; r++)
        {
            Predict(r, x, t);
            rows[r] = (ClassOf(r), Array.IndexOf(t, t.Max()));
        }
        return rows;
    }

    public double Accuracy(ReadOnlySpan<double> x) => (double)Classify(x).Count(row => row.Known == row.Predicted) / Rows;

    public (double Value, double Accuracy) Measure(ReadOnlySpan<double> x)
    {
        (double[] t, double[] losses, double right) = (new double[Classes], new double[Rows], 0);
        for (int r = 0; r < Rows; r++)
        {
            Predict(r, x, t);
            losses[r] = LossOf(r, t);
            right += Array.IndexOf(t, t.Max()) == ClassOf(r) ? 1 : 0;
        }
        return (ValueOf(losses, x), right / Rows);
    }

    protected override double LossOf(int row, double[] t)
    {
        (double largest, double sum) = (t.Max(), 0);
        foreach (double each in t)
            sum += Math.Exp(each - largest);
        return Math.Log(sum) + largest - t[ClassOf(row)];
    }

    protected override void ToSlopes(int row, Span<double> t)
    {
        Softmax.Normalise(t);
        t[ClassOf(row)]--;
    }

    /// <summary>The curvature is diag(q) − qqᵀ, with the probabilities q.</summary>
    protected override void MultiplyByCurvature(int row, double[] t, double[] v)
    {
        Softmax.Normalise(t);
        double mean = InOrder.Dot(t, v);
        for (int c = 0; c < Classes; c++)
            v[c] = t[c] * (v[c] - mean);
    }

    /// <summary>F = (I − q1ᵀ)diag(√q).</summary>
    protected override void RootOfCurvature(int row, double[] t, int column, double[] to)
    {
        Softmax.Normalise(t);
        for (int c = 0; c < Classes; c++)
            to[c] = ((c == column ? 1 : 0) - t[c]) * Math.Sqrt(t[column]);
    }

    protected override double DivergenceOf(int row, double[] t, double[] step) => Softmax.RowDivergence(t, step, new double[Classes]);

    private int ClassOf(int row) => (int)Targets[row];
}
