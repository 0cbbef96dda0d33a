using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Losses;

/// <summary>−ln of the probability of class y, which is ∝ exp⟨a, x_y⟩; x holds the classes' weights one after another.</summary>
/// <param name="classes">C.</param>
internal sealed class SoftmaxRowLoss(int classes) : RowLoss
{
    /// <summary>Streams on several threads share one loss: what it works out on the way belongs to the thread.</summary>
    [ThreadStatic]
    private static double[]? t_scores;

    /// <inheritdoc/>
    public override int DimensionFor(int features) => classes * features;

    /// <inheritdoc/>
    public override double Value(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y)
    {
        Span<double> scores = Scores(x, a);
        double own = scores[(int)y[0]];
        return Softmax.Normalise(scores) - own;
    }

    /// <inheritdoc/>
    public override double AddGradient(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, double factor, Span<double> gradient)
    {
        Span<double> p = Scores(x, a);
        double own = p[(int)y[0]];
        double loss = Softmax.Normalise(p) - own;
        for (int c = 0; c < classes; c++) Add(factor * (p[c] - (c == (int)y[0] ? 1 : 0)), a, gradient[(c * a.Length)..]);
        return loss;
    }

    /// <summary>diag p − ppᵀ for the classes' probabilities p.</summary>
    public override void Curvature(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, Span<double> to)
    {
        Span<double> p = Scores(x, a);
        Softmax.Normalise(p);
        for (int c = 0; c < classes; c++)
            for (int e = 0; e < classes; e++) to[c * classes + e] = p[c] * ((c == e ? 1 : 0) - p[e]);
    }

    /// <summary>The likeliest class.</summary>
    public override double Predict(ReadOnlySpan<double> x, ReadOnlySpan<double> a, int output) => LinearClassifier.Chosen(Scores(x, a));

    /// <inheritdoc/>
    public override double Smoothness(double square) => square / 2;

    /// <inheritdoc/>
    public override double GradientBound(double size, double y, double reach) => Math.Sqrt(2) * size;

    /// <summary>The least that Hazan, Koren and Levy's bound leaves: e^(−2·margin).</summary>
    public override double ExpConcavity(double size, double largestTarget, double reach) => Math.Exp(-Math.Min(700, 2 * size * reach));

    /// <inheritdoc/>
    public override string Targets => $"a class from 0 to {classes - 1}";

    /// <inheritdoc/>
    public override double? Target(double given) => double.IsInteger(given) && given >= 0 && given < classes ? given : null;

    private Span<double> Scores(ReadOnlySpan<double> x, ReadOnlySpan<double> a)
    {
        if (t_scores is null || t_scores.Length < classes) t_scores = new double[classes];
        Span<double> scores = t_scores.AsSpan(0, classes);
        for (int c = 0; c < classes; c++) scores[c] = Dot(x[(c * a.Length)..], a);
        return scores;
    }
}
