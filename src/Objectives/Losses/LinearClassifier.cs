using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives;

/// <summary>A linear model of classes. One prediction chooses −1 or 1 by its sign. Of several, the largest wins.</summary>
public class LinearClassifier : LinearObjective, IClassifier
{
    internal LinearClassifier(Table data, RowProducts rows, PredictionLoss loss, double l2)
        : base(data, rows, loss, l2)
    {
        if (Outputs == 1 && !data.Targets.All(b => b is 1 or -1))
            throw new ArgumentException("targets must be -1 or 1", nameof(data));
        if (Outputs > 1 && !data.Targets.All(b => double.IsInteger(b) && b >= 0 && b < Classes))
            throw new ArgumentException($"targets must be 0 to {Classes - 1}", nameof(data));
    }

    /// <inheritdoc/>
    public int Classes => Math.Max(2, Outputs);

    /// <inheritdoc/>
    public IEnumerable<(int Known, int Predicted)> Classify(ReadOnlySpan<double> x)
    {
        using Predictions t = new(this, x);
        (int, int)[] rows = new (int, int)[Rows];
        for (int r = 0; r < Rows; r++)
            rows[r] = (Known(Target(r, 0)), Chosen(t[r]));
        return rows;
    }

    /// <inheritdoc/>
    public double Accuracy(ReadOnlySpan<double> x) => (double)Classify(x).Count(row => row.Known == row.Predicted) / Rows;

    (double Value, double Accuracy) IClassifier.Measure(ReadOnlySpan<double> x)
    {
        RowScore score = ((IScoredRows)this).Score(x);
        return (score.Loss + Penalty(x), score.Accuracy);
    }

    /// <summary>Multinomial logistic regression, for the targets 0, …, <paramref name="classes"/> − 1.</summary>
    internal static LinearClassifier OfSoftmax(Table data, int classes, double l2 = 0)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(classes, 2);
        return new(data, RowProducts.Of(data), new Softmax(classes), l2);
    }

    /// <summary>The class of a target.</summary>
    internal static int Known(double target) => Math.Max(0, (int)target);

    /// <summary>The class of some predictions; the lowest of those that tie.</summary>
    internal static int Chosen(ReadOnlySpan<double> t)
    {
        int best = t is [> 0] ? 1 : 0;
        for (int c = 1; c < t.Length; c++)
            best = t[c] > t[best] ? c : best;
        return best;
    }
}
