using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Measures;

/// <summary>Measures a model by its loss and accuracy, on the nodes' rows and on those that are held out.</summary>
internal sealed class ModelEvaluator(Problem problem)
{
    /// <summary>The objectives, each with what it counts.</summary>
    private readonly (IObjective Plain, double Weight)[] _objectives =
        [.. problem.Objectives.Select((f, i) => WeightedRows.Split(Minibatch.WholeOf(f)) is var (plain, weight) ? (plain, weight * problem.Weight(i)) : default)];

    /// <summary>The devices that score some of these objectives, or the test rows, in their place.</summary>
    private readonly Dictionary<IObjective, Contracts.IGradientsOnDevice> _devices = DevicesOf([.. problem.Objectives, problem.TestRows]);

    private double[]? _spreads;

    /// <summary>Whether it is a model of rows, which has a loss and mostly accuracy or R².</summary>
    public bool IsOfRows => _objectives.All(f => f.Plain is IFiniteSum);

    /// <summary>The score of x; that on the nodes' rows only where <paramref name="onTraining"/>.</summary>
    public ModelMetrics Of(ReadOnlySpan<double> x, bool onTraining, CancellationToken stop = default)
    {
        Dictionary<string, double> named = [];
        (double loss, double accuracy) = onTraining ? OnTraining(x, named, stop) : (double.NaN, double.NaN);
        (double testLoss, double testAccuracy) = problem.Test is { } test ? Of(test, x) : (named.GetValueOrDefault("test_loss", double.NaN), named.GetValueOrDefault("test_accuracy", double.NaN));
        return new(loss, named.GetValueOrDefault("accuracy", accuracy), testLoss, testAccuracy) { Named = named };
    }

    /// <summary>Loss and accuracy of each of some models, on the test rows, or else on the rows of all nodes.</summary>
    internal (double Loss, double Accuracy)[] OfEach(int models, ModelOf model, CancellationToken stop)
    {
        double[] x = new double[Core.Padding.Of(problem.Dimension)];
        var scores = new (double, double)[models];
        for (int k = 0; k < models; k++)
        {
            stop.ThrowIfCancellationRequested();
            model(k, x);
            scores[k] = problem.Test is { } test ? Of(test, x) : OnAllRows(x, stop);
        }
        return scores;
    }

    /// <summary>
    /// As on test rows, every row counts alike and the loss has no penalty. Quadratics have no rows, and a user's program scores itself.
    /// </summary>
    private (double Loss, double Accuracy) OnAllRows(ReadOnlySpan<double> x, CancellationToken stop)
    {
        if (!IsOfRows || _objectives[0].Plain is IMeasured)
        {
            ModelMetrics own = Of(x, onTraining: true, stop);
            return (double.IsNaN(own.TestLoss) ? own.Loss : own.TestLoss, double.IsNaN(own.TestAccuracy) ? own.Accuracy : own.TestAccuracy);
        }
        double squares = InOrder.Dot(x[..problem.Dimension], x);
        double rows = 0, loss = 0, accuracy = 0;
        foreach (IFiniteSum f in _objectives.Select(each => each.Plain).Cast<IFiniteSum>())
        {
            stop.ThrowIfCancellationRequested();
            (double value, double right) = Of(f, x);
            rows += f.Rows;
            loss += f.Rows * (value - f.L2 / 2 * squares);
            accuracy += f.Rows * right;
        }
        return (loss / rows, accuracy / rows);
    }

    /// <summary>
    /// R² of x as a regression: 1 less the squared error over that of the targets' mean, the nodes' rows weighted alike in both. Of several targets it
    /// is the mean of theirs, but for those that are the same in all rows. NaN where there is none.
    /// </summary>
    public double R2(double[] x)
    {
        _spreads ??= Spreads();
        return Enumerable.Range(0, _spreads.Length).Where(output => _spreads[output] > 0)
            .Select(output => 1 - SquaredError(output, (f, row) => f.Predict(row, output, x)) / _spreads[output]).DefaultIfEmpty(double.NaN).Average();
    }

    /// <summary>R² of x on the held-out rows, against the mean of their own targets; NaN where there is none.</summary>
    internal double TestR2(double[] x) =>
        problem.Test is { } test ? new ModelEvaluator(new([test], double.NaN, double.NaN)).R2(x) : double.NaN;

    /// <summary>How many rows of each class (down) x takes for each (across): of those that no node learns from, or else of the nodes'. Null where there are no classes, or too many to be read.</summary>
    public IReadOnlyList<long[]>? Confusion(ReadOnlySpan<double> x, CancellationToken stop = default)
    {
        const int most = 100;
        IClassifier[] of = [.. (problem.Test is { } test ? [test] : _objectives.Select(each => each.Plain)).OfType<IClassifier>()];
        if (of.Length == 0 || of[0].Classes > most) return null;
        long[][] counts = [.. Enumerable.Range(0, of[0].Classes).Select(_ => new long[of[0].Classes])];
        foreach (IClassifier f in of)
        {
            stop.ThrowIfCancellationRequested();
            if (DeviceOf(f) is { } device)
                foreach ((int cell, double count) in device.Confusion(x).Index())
                    counts[cell / f.Classes][cell % f.Classes] += (long)Math.Round(count);
            else
                foreach ((int known, int predicted) in f.Classify(x)) counts[known][predicted]++;
        }
        return counts;
    }

    private (double Loss, double Accuracy) OnTraining(ReadOnlySpan<double> x, Dictionary<string, double> named, CancellationToken stop)
    {
        double loss = problem.Term?.Value(x) ?? 0, accuracy = 0;
        for (int i = 0; i < _objectives.Length; i++)
        {
            stop.ThrowIfCancellationRequested();
            (IObjective f, double weight) = _objectives[i];
            (double value, double right) = f is IMeasured measured ? (Add(measured, x, weight, named), double.NaN) : Of(f, x);
            loss += weight * (value - FreeIntercepts.Of(problem.Objectives[i]).Penalty(x));
            accuracy += weight * right;
        }
        return (loss, accuracy);
    }

    /// <summary>Adds what an objective measures, and returns its value.</summary>
    private static double Add(IMeasured f, ReadOnlySpan<double> x, double weight, Dictionary<string, double> named)
    {
        double[] values = new double[f.MeasureNames.Count];
        double value = f.Measure(x, values);
        foreach ((string name, double each) in f.MeasureNames.Zip(values)) named[name] = named.GetValueOrDefault(name) + weight * each;
        return value;
    }

    private static Dictionary<IObjective, Contracts.IGradientsOnDevice> DevicesOf(IObjective?[] objectives) =>
        objectives.OfType<IObjective>().Select(DeviceObjective.Behind).OfType<DeviceObjective>().Distinct()
            .ToDictionary(f => (IObjective)f.Host, f => f.Device);

    private Contracts.IGradientsOnDevice? DeviceOf(IObjective f) =>
        f is IClassifier && _devices.GetValueOrDefault(f) is { ScoresForHost: true } device ? device : null;

    private (double Loss, double Accuracy) Of(IObjective f, ReadOnlySpan<double> x) =>
        DeviceOf(f)?.Score(x) is { } score
            ? (score.Loss + ((IFiniteSum)f).L2 / 2 * InOrder.Dot(x[..problem.Dimension], x), score.Accuracy)
        : f is IClassifier classifier ? classifier.Measure(x) : (f.Value(x), double.NaN);

    /// <summary>Σ pᵢ times the mean over node i's rows of the squared distance of a target to what is said of it.</summary>
    private double SquaredError(int output, Func<IRegression, int, double> said) => _objectives
        .Select(each => (Rows: (IRegression)each.Plain, each.Weight)).Select(each => each.Weight * Enumerable.Range(0, each.Rows.Rows).Average(row => Math.Pow(each.Rows.Target(row, output) - said(each.Rows, row), 2))).Sum();

    /// <summary>The squared error of each target's mean as a prediction; none where this is no regression.</summary>
    private double[] Spreads()
    {
        if (!_objectives.All(f => f.Plain is IRegression)) return [];
        (IRegression Rows, double Weight)[] nodes = [.. _objectives.Select(each => ((IRegression)each.Plain, each.Weight))];
        return
        [
            .. Enumerable.Range(0, nodes[0].Rows.Outputs).Select(output =>
            {
                double mean = nodes.Sum(each => each.Weight * Enumerable.Range(0, each.Rows.Rows).Average(row => each.Rows.Target(row, output)));
                return SquaredError(output, (_, _) => mean);
            }),
        ];
    }
}
