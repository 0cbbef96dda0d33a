using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Features.Constraints;

namespace Gossip.Runs.Running;

/// <summary>
/// Measures models: against the exact optimum where that is known, by their loss where it is not or where somebody asked, on a test set where
/// there is one, and by all measures that were asked for.
/// </summary>
/// <param name="setup">Whose run it is.</param>
/// <param name="problem">What those that take part minimise.</param>
/// <param name="theory">What is proven of it.</param>
internal sealed class Recorder(Setup setup, Problem problem, Theory theory)
{
    private readonly ModelEvaluator _scorer = new(problem.Scored);
    private readonly double[] _estimate = new double[Padding.Of(problem.Dimension)];
    private readonly double[] _mean = new double[Padding.Of(problem.Dimension)];
    private ModelMetrics _score;

    /// <summary>The squared distance to x* at the start, which errors are relative to; 1 where the start is the optimum itself. A run from a model.json takes that of the usual start, so that its goals mean the same. Set by the first measurement, or from a checkpoint.</summary>
    public double Origin { get; set; } = double.NaN;

    /// <summary>Whether F is measured in any case; else only where the optimum is not known.</summary>
    public bool IsScored { get; init; }

    /// <summary>Whether the distance is that of the mean of the models; else the mean of their distances.</summary>
    public bool IsOfMean { get; init; }

    /// <summary>The rows of the nodes, where they are at hand.</summary>
    public Nodes.StateVectors? State { get; init; }

    /// <summary>Measures <paramref name="models"/> models, which <paramref name="model"/> writes one by one, after so much time and with so many of whatever is counted.</summary>
    public Row Measure(int models, ModelOf model, double time, CancellationToken stop, params IEnumerable<(string, double)> counts)
    {
        if (setup.Experiment.Nodes.Attack is not null && models == setup.Nodes) return Measure(setup.Honest.Length, (k, x) => model(setup.Honest[k], x), time, stop, counts);
        bool knowsOptimum = setup.KnowsOptimum;
        ReadOnlySpan<double> optimum = knowsOptimum ? problem.Optimum.Point : [];
        int d = problem.Dimension;
        double distance = 0, spread = 0;
        Array.Clear(_mean);
        for (int i = 0; i < models; i++)
        {
            model(i, _estimate);
            if (knowsOptimum && !IsOfMean) distance += SquaredDistance(_estimate, optimum);
            for (int c = 0; c < d; c++) _mean[c] += _estimate[c];
        }
        for (int c = 0; c < d; c++) _mean[c] /= models;
        for (int i = 0; i < models; i++)
        {
            model(i, _estimate);
            spread += SquaredDistance(_estimate, _mean);
        }
        distance = knowsOptimum && IsOfMean ? SquaredDistance(_mean, optimum) : distance / models;
        setup.Snap(problem, _mean);
        Snapshot now = new(problem.Scored, _mean, models, model, () => _scorer.Of(_mean, onTraining: true, stop), () => _scorer.R2(_mean))
        {
            ScoreNodes = () => _scorer.OfEach(models, model, stop),
            StepSize = setup.StepSize,
            State = name => FirstNumber(name, 0),
            MeanState = name => Enumerable.Range(0, models).Average(node => FirstNumber(name, node)),
        };
        (string, double)[] measures = [.. setup.Measures.Select(measure => (Column.Of(measure).Name, measure.Of(now)))];
        ModelMetrics score = _score = IsScored || !knowsOptimum || now.IsScored ? now.Score : _scorer.Of(_mean, onTraining: false, stop);
        if (knowsOptimum && double.IsNaN(Origin)) Origin = OriginOf(setup.Experiment.Start.IsModel ? setup.UsualStarts.Average(start => SquaredDistance(Padding.Copy(start), problem.Optimum.Point)) : distance);
        return setup.Columns.Row(
        [
            ("time", time), .. counts, ("consensus_distance", spread / models),
            ("loss", score.Loss), ("accuracy", score.Accuracy), ("test_loss", score.TestLoss), ("test_accuracy", score.TestAccuracy),
            .. knowsOptimum ? [("relative_squared_distance", distance / Origin), ("mean_squared_distance", distance), ("suboptimality", Suboptimality()), ("bound", theory.Bound(time, Origin))] : ((string, double)[])[],
            .. measures,
        ]);
    }

    private double FirstNumber(string name, int node) => State?.Names.IndexOf(name) is >= 0 and int row ? State.Row(node, row)[0] : double.NaN;

    /// <summary>F(x̄) − F(x*). The form without cancellation holds for convex sets only.</summary>
    private double Suboptimality() => !problem.Scored.IsSmooth ? double.NaN
        : Terms.AreConvex(setup.Experiment) ? problem.Scored.Suboptimality(_mean) : problem.Scored.Value(_mean) - problem.Scored.Value(problem.Scored.Optimum.Point);

    /// <summary>How good the mean of the models is as a model, as of the last measurement; on the nodes' rows too, where there are any.</summary>
    public ModelMetrics Score(CancellationToken stop) =>
        (double.IsNaN(_score.Loss) && _scorer.IsOfRows ? _scorer.Of(_mean, onTraining: true, stop) : _score) with
        {
            R2 = _scorer.R2(_mean),
            TestR2 = _scorer.TestR2(_mean),
            Confusion = _scorer.Confusion(_mean, stop),
        };

    /// <summary>The statistics of the accuracy of the honest nodes' own models, by column.</summary>
    public IEnumerable<(string Column, double Value)> NodeAccuracies(ModelOf model, CancellationToken stop)
    {
        (double, double)[] scores = _scorer.OfEach(setup.Honest.Length, (k, x) => model(setup.Honest[k], x), stop);
        return Gossip.Objectives.Measures.Measure.All.OfType<NodeScore>().Where(measure => measure.Kind == MeasureKind.Quality)
            .Select(measure => (Column.Of(measure).Name, measure.Of(scores)));
    }

    /// <summary>|xᵢ − x*|² of every node, or its distance to x̄ of the last measurement where x* is not known.</summary>
    public double[] NodeDistances(int nodes, ModelOf estimate)
    {
        double[] distances = new double[nodes];
        for (int i = 0; i < distances.Length; i++)
        {
            estimate(i, _estimate);
            distances[i] = SquaredDistance(_estimate, setup.KnowsOptimum ? problem.Optimum.Point : _mean);
        }
        return distances;
    }

    /// <summary>The squared length of the gradient step that a term takes back at the optimum; 0 without one.</summary>
    public double HeldBack => problem.Term is null || !problem.Optimum.IsReached ? 0 : problem.Pull.Sum(g => g * g) * setup.PlainStep * setup.PlainStep;

    /// <summary>
    /// A term may hold the optimum at the start, but for rounding. Then errors are relative to the first steps, which the nodes take all the same.
    /// Where it is only very near, these steps must not look like divergence.
    /// </summary>
    private double OriginOf(double distance) => distance > 1e-24 * HeldBack ? Math.Max(distance, 1e-10 * HeldBack) : HeldBack > 0 ? HeldBack : 1;

    /// <summary>|a − b|², padding included, which is zero.</summary>
    public static double SquaredDistance(ReadOnlySpan<double> a, ReadOnlySpan<double> b)
    {
        double sum = 0;
        for (int c = 0; c < a.Length; c++) sum += (a[c] - b[c]) * (a[c] - b[c]);
        return sum;
    }
}
