using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Measures;

/// <summary>The models of a run at one moment. What several measures need is worked out once.</summary>
public sealed class Snapshot
{
    private readonly double[] _mean;
    private readonly Lazy<ModelMetrics> _score;
    private readonly Func<double> _r2;
    private readonly Lazy<double[]> _accuracies;

    /// <summary>So many models on a problem, with their mean, padded, and what its score is worked out by.</summary>
    public Snapshot(Problem problem, double[] mean, int models, ModelOf model, Func<ModelMetrics> score, Func<double> r2)
    {
        (Problem, _mean, _score, _r2) = (problem, mean, new(score), r2);
        _accuracies = new(() =>
        {
            double[] x = new double[mean.Length];
            return
            [
                .. problem.Objectives.Select((f, i) =>
                {
                    model(Math.Min(i, models - 1), x);
                    return WeightedRows.Split(Minibatch.WholeOf(f)).Plain is IClassifier classifier ? classifier.Measure(x).Accuracy : double.NaN;
                }),
            ];
        });
    }

    /// <summary>What is minimised, by those that take part.</summary>
    public Problem Problem { get; }

    /// <summary>The mean of the nodes' models, or the server's model; padded.</summary>
    public ReadOnlySpan<double> Mean => _mean;

    /// <summary>η of the run's steps along gradients, before any warm-up or decay; NaN where it has none, or their length does not follow the gradient's.</summary>
    public double StepSize { get; init; } = double.NaN;

    /// <summary>The first number in a row of the method's state, by the row's name, at the first node; NaN where there is no such row.</summary>
    public Func<string, double> State { get; init; } = _ => double.NaN;

    /// <summary>The mean of <see cref="State"/> over all nodes.</summary>
    public Func<string, double> MeanState { get; init; } = _ => double.NaN;

    /// <summary>How good that is as a model of the nodes' rows.</summary>
    public ModelMetrics Score => _score.Value;

    /// <summary>Whether somebody has asked for the score.</summary>
    public bool IsScored => _score.IsValueCreated;

    /// <summary>R² of the mean, see <see cref="ModelEvaluator.R2"/>.</summary>
    public double R2 => _r2();

    /// <summary>Works out <see cref="NodeScores"/>.</summary>
    internal Func<(double Loss, double Accuracy)[]> ScoreNodes { get; init; } = () => [(double.NaN, double.NaN)];

    /// <summary>The scores of each node's model, see <see cref="ModelEvaluator.OfEach"/>.</summary>
    internal IReadOnlyList<(double Loss, double Accuracy)> NodeScores => field ??= ScoreNodes();

    /// <summary>The share of each node's own rows that its model, or the server's, classifies rightly; NaN where it does not classify.</summary>
    public IReadOnlyList<double> Accuracies => _accuracies.Value;
}
