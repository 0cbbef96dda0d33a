using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Privacy;
using Gossip.Objectives.Programs;

namespace Gossip.Objectives.Streams;

/// <summary>A stream whose losses are means over a few rows of features and targets.</summary>
internal abstract class RowStream(RowLoss loss, int features) : LossStream, IClippedRows
{
    private double[]? _curvature, _one;

    /// <summary>The loss of a row.</summary>
    public RowLoss Loss => loss;

    /// <summary>Features of a row.</summary>
    public int Features => features;

    /// <inheritdoc/>
    public override int Dimension { get; } = loss.DimensionFor(features);

    /// <summary>m_t, rows of the present round.</summary>
    public abstract int Batch { get; }

    /// <summary>What protects the rows from the learner, with q = 1; null for nothing.</summary>
    public GaussianMechanism? Privacy { get; set; }

    int IClippedRows.Rows => Batch;

    /// <summary>What the present round's loss is multiplied by.</summary>
    public virtual double Weight => 1;

    /// <summary>The features of the present round's k-th row.</summary>
    public abstract ReadOnlySpan<double> Row(int k);

    /// <summary>Its targets.</summary>
    public abstract ReadOnlySpan<double> Target(int k);

    /// <inheritdoc/>
    public override double Value(ReadOnlySpan<double> x)
    {
        double sum = 0;
        for (int k = 0; k < Batch; k++) sum += loss.Value(x, Row(k), Target(k));
        return Weight * sum / Batch;
    }

    /// <inheritdoc/>
    public override double Gradient(ReadOnlySpan<double> x, Span<double> gradient)
    {
        gradient.Clear();
        double sum = 0;
        for (int k = 0; k < Batch; k++) sum += loss.AddGradient(x, Row(k), Target(k), Weight / Batch, gradient);
        return Weight * sum / Batch;
    }

    /// <summary>How often the most used row has come in so many rounds; k times in one round count k².</summary>
    public virtual double Uses(long rounds) => Math.Min(1, rounds);

    /// <inheritdoc/>
    public override double Observe(ReadOnlySpan<double> x, Span<double> gradient)
    {
        if (Privacy is null) return Gradient(x, gradient);
        Privacy.Release(this, x, Round - 1, Dimension, gradient);
        foreach (ref double each in gradient) each /= Batch;
        return Value(x);
    }

    /// <inheritdoc/>
    public void AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        foreach (int k in rows)
        {
            Array.Clear(_one ??= new double[Dimension]);
            loss.AddGradient(x, Row(k), Target(k), Weight, _one);
            Clipping.Add(_one, clip, sum);
        }
    }

    /// <inheritdoc/>
    public override bool TryAddHessian(ReadOnlySpan<double> x, double factor, Span<double> h)
    {
        int models = loss.DimensionFor(1);
        _curvature ??= new double[models * models];
        for (int k = 0; k < Batch; k++)
        {
            ReadOnlySpan<double> a = Row(k);
            loss.Curvature(x, a, Target(k), _curvature);
            for (int i = 0; i < Dimension; i++)
                for (int c = 0; c < models; c++)
                    RowLoss.Add(factor * Weight / Batch * _curvature[i / features * models + c] * a[i % features], a, h[(i * Dimension + c * features)..]);
        }
        return true;
    }
}
