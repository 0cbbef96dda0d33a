using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Measures;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Hosting.Members;

/// <summary>
/// Scores a model on a process's own rows as sums, and turns the total of all processes into the usual measures. Rows that live on a
/// device are scored there, unless it has failed its check: its zeros would pass for the optimum.
/// </summary>
internal sealed class MemberScore(MemberModel model, Problem problem)
{
    /// <summary>The name of R² on the held-out rows among the measures.</summary>
    public const string TestR2 = "test_r2";

    /// <summary>The largest confusion matrix that a report shows.</summary>
    private const int MostClasses = 100;

    private static readonly string[] s_usual = ["accuracy", "test_loss", "test_accuracy"];

    private (double Mean, double Variance)[][]? _targets;

    /// <summary>The nodes that an order has removed. Their process may live on, but their rows count in no measure.</summary>
    public IReadOnlyList<int> Excluded { get; set; } = [];

    /// <summary>The summed weights of the own nodes.</summary>
    public double Weight => Counted.Sum(k => model.Weights[k]);

    /// <summary>The places of the own nodes that are not excluded.</summary>
    private IEnumerable<int> Counted => Enumerable.Range(0, problem.Nodes).Where(Counts);

    /// <summary>The held-out rows that count here; null for none.</summary>
    private IObjective? TestRows => problem.TestSet?.Without(Excluded);

    private IObjective First => Plain(0).Rows;

    /// <summary>The measures that a program adds.</summary>
    public IEnumerable<string> ProgramMeasures => ((First as IMeasured)?.MeasureNames ?? []).Except(s_usual);

    /// <summary>The summed weights of the own nodes' losses.</summary>
    public double WeightOfRows => Counted.Sum(k => Plain(k).Weight);

    /// <summary>The factor of |x|²/2 in every objective.</summary>
    public double L2 => (First as IFiniteSum)?.L2 ?? 0;

    /// <summary>The intercepts that this penalty leaves out.</summary>
    public FreeIntercepts Free => FreeIntercepts.Of(problem.Objectives[0]);

    /// <summary>Whether a measure needs the accuracy of each node, which no mask hides.</summary>
    public static bool TellsEachAccuracy(Experiment experiment) =>
        experiment.Records("accuracy-least") || experiment.Records("accuracy-median");

    /// <summary>Whether a gradient takes all rows. A program may draw minibatches, which would make its length mean nothing.</summary>
    public bool HasExactGradients(double[] x)
    {
        if (First is IFiniteSum or Quadratic)
            return true;
        (double[] one, double[] other) = (new double[x.Length], new double[x.Length]);
        First.Gradient(x, 0, one);
        First.Gradient(x, 1, other);
        return one.AsSpan().SequenceEqual(other);
    }

    /// <summary>Σ pᵢ∇fᵢ(x) over the own nodes, padded like x.</summary>
    public double[] Gradient(double[] x)
    {
        double[] sum = LongVectors.New(x.Length);
        foreach (int k in Counted)
            AddGradient(k, x, sum);
        return sum;
    }

    /// <summary>The weight of the own rows and the weighted sum of each target, where a measurement has R²; else empty.</summary>
    public double[] TargetSums(bool isLast)
    {
        NamedSums sums = new();
        for (int k = 0; k < problem.Nodes; k++)
        {
            double weight = Counts(k) ? Plain(k).Weight : 0;
            if (Plain(k).Rows is IRegression && (isLast || model.Experiment.Records("r2")))
                sums.Add("targets", [weight, .. TargetsOf(k).Select(target => weight * target.Mean)]);
        }
        return sums.Group("targets");
    }

    /// <summary>Adds the own nodes' part of all measures of x.</summary>
    /// <param name="sums">The sums.</param>
    /// <param name="x">The common model, padded.</param>
    /// <param name="estimates">The own nodes' models, padded; empty where only a server has one, or no measure needs them.</param>
    /// <param name="means">The mean of each target at all sites; empty for no R².</param>
    /// <param name="isLast">Whether x is the result, whose report has more.</param>
    /// <param name="gradient">Where <see cref="Gradient"/> is added; empty for nowhere.</param>
    public void Add(NamedSums sums, double[] x, IReadOnlyList<double[]> estimates, double[] means, bool isLast, double[] gradient)
    {
        (double testRows, ModelMetrics test) = TestRows is IFiniteSum held ? (held.Rows, Metrics(held, x)) : (0, default);
        sums.Add("test", testRows, testRows * test.Loss, testRows * test.Accuracy);
        if (means.Length > 0)
            sums.Add("test squares", TestSquares(x, means));
        for (int k = 0; k < problem.Nodes; k++)
        {
            // All members must add the same groups, also those whose nodes are all excluded.
            NamedSums ofNode = Counts(k) ? sums : new();
            AddNode(ofNode, k);
            if (!Counts(k))
                sums.AddZerosFor(ofNode);
        }
        if (isLast && First is IClassifier { Classes: <= MostClasses and var classes })
            sums.Add("confusion", Confusion(x, classes));

        void AddNode(NamedSums sums, int k)
        {
            (IObjective rows, double weight) = Plain(k);
            RowScore? score = gradient.Length == 0 || !Counts(k) ? null : AddGradient(k, x, gradient);
            score ??= Scorer(problem.Objectives[k])?.Score(x);
            ModelMetrics own = Metrics(problem.Objectives[k], x, score);
            sums.Add("training", weight, weight * (own.Loss - Free.Penalty(x)), weight * own.Accuracy);
            if (double.IsFinite(own.TestLoss) || double.IsFinite(own.TestAccuracy))
                sums.Add("test", weight, weight * own.TestLoss, weight * own.TestAccuracy);
            foreach (string name in ProgramMeasures)
                sums.Add($"program {name}", weight * own.Named![name]);
            if (rows is IRegression regression && means.Length > 0)
                sums.Add("squares", [.. Squares(k, score?.SquaredErrors ?? Errors(regression, x), means).Select(mean => weight * mean)]);
            if (TellsEachAccuracy(model.Experiment))
                sums.Add(
                    "accuracies",
                    AtNode(model.Own[k], 1 + Metrics(problem.Objectives[k], estimates.ElementAtOrDefault(k) ?? x).Accuracy)
                );
        }
    }

    /// <summary>The measures that follow from the total of all processes, by the names of their columns.</summary>
    public IEnumerable<(string Column, double Value)> Measures(NamedSums total, double[] x)
    {
        (double[] training, double[] test) = (total.Group("training"), total.Group("test"));
        yield return (model.Learner is null ? "loss" : "model_loss", training[1] / training[0] + (model.Term?.Value(x) ?? 0));
        yield return ("accuracy", training[2] / training[0]);
        yield return ("test_loss", test[1] / test[0]);
        yield return ("test_accuracy", test[2] / test[0]);
        foreach (string name in ProgramMeasures)
            yield return (name, total[$"program {name}"] / training[0]);
        if (total.Group("squares") is [_, ..] squares)
            yield return ("r2", R2([.. squares.Select(sum => sum / training[0])]));
        if (total.Group("test squares") is [_, ..] held && R2([.. held.Select(sum => sum / test[0])]) is var r2 && double.IsFinite(r2))
            yield return (TestR2, r2);
        // An absent node has 0 in its place, and a present one its accuracy plus 1.
        double[] accuracies = [.. total.Group("accuracies").Where(each => each != 0).Select(each => each - 1).Order()];
        if (accuracies.Length == 0)
            yield break;
        yield return ("accuracy_least", accuracies[0]);
        yield return ("accuracy_median", (accuracies[(accuracies.Length - 1) / 2] + accuracies[accuracies.Length / 2]) / 2);
    }

    /// <summary>The confusion matrix in a total; null where it has none.</summary>
    public static long[][]? Confusion(NamedSums total) =>
        total.Group("confusion") is [_, ..] counts && counts.Sum() > 0
            ? [.. counts.Select(count => (long)count).Chunk((int)Math.Round(Math.Sqrt(counts.Length)))]
            : null;

    private static IObjective RowsOf(IObjective f) => WeightedRows.Split(Minibatch.WholeOf(f)).Plain;

    /// <summary>What scores an objective's rows in one pass: its device, or else blocked products; null for neither.</summary>
    private static IScoredRows? Scorer(IObjective f) =>
        DeviceOf(f) ?? (RowsOf(f) is LinearObjective { Outputs: > 1, Products: DenseProducts } rows ? rows : (IScoredRows?)null);

    private static IGradientsOnDevice? DeviceOf(IObjective f) =>
        DeviceObjective.Behind(f)?.Device is { HasFailedCheck: false } device ? device : null;

    /// <summary>The measures of an objective without its weight. <paramref name="known"/> saves the pass over its rows.</summary>
    private static ModelMetrics Metrics(IObjective f, double[] x, RowScore? known = null)
    {
        if ((known ?? Scorer(f)?.Score(x)) is not { } score)
            return new ModelEvaluator(new([RowsOf(f)], double.NaN, double.NaN)).Of(x, onTraining: true);
        double penalty = ((IFiniteSum)RowsOf(f)).L2 / 2 * Vectors.Dot(x, x);
        return new(score.Loss + penalty, score.Accuracy, double.NaN, double.NaN);
    }

    /// <summary>Adds pₖ∇fₖ(x) to a sum. Returns the score of the node's rows if the same pass has found it.</summary>
    private RowScore? AddGradient(int k, double[] x, double[] sum)
    {
        if (Scorer(problem.Objectives[k]) is { } scorer)
        {
            Vectors.Add(model.Weights[k] * L2, x, sum);
            Free.Release(model.Weights[k], x, sum);
            return scorer.Score(x, Plain(k).Weight, sum);
        }
        double[] one = LongVectors.New(x.Length);
        DeviceObjective.OnHost(Minibatch.WholeOf(problem.Objectives[k])).Gradient(x, 0, one);
        Vectors.Add(model.Weights[k], one, sum);
        return null;
    }

    /// <summary>The mean and the variance of each target of a regression's node, which are computed once.</summary>
    private (double Mean, double Variance)[] TargetsOf(int k)
    {
        _targets ??= [.. problem.Objectives.Select(f => EachTarget((IRegression)RowsOf(f), Moments))];
        return _targets[k];

        static (double, double) Moments(IRegression rows, int output)
        {
            IEnumerable<double> targets = Enumerable.Range(0, rows.Rows).Select(row => rows.Target(row, output));
            double mean = targets.Average();
            return (mean, targets.Average(target => Math.Pow(target - mean, 2)));
        }
    }

    private static T[] EachTarget<T>(IRegression rows, Func<IRegression, int, T> measure) =>
        [.. Enumerable.Range(0, rows.Outputs).Select(output => measure(rows, output))];

    /// <summary>The mean squared error of each target.</summary>
    private static double[] Errors(IRegression regression, double[] x) =>
        EachTarget(regression, (rows, output) =>
            Enumerable.Range(0, rows.Rows).Average(row => Math.Pow(rows.Target(row, output) - rows.Predict(row, output, x), 2))
        );

    /// <summary>For each target: the mean of d = y − ȳ, of d², and of the squared error. Around ȳ, no digits cancel.</summary>
    private IEnumerable<double> Squares(int k, double[] errors, double[] means)
    {
        foreach ((int output, (double mean, double variance)) in TargetsOf(k).Index())
        {
            double d = mean - means[output];
            yield return d;
            yield return variance + d * d;
            yield return errors[output];
        }
    }

    /// <summary>The sums of d, d² and the squared error of each target over the held-out rows; zeros without such rows.</summary>
    private double[] TestSquares(double[] x, double[] means)
    {
        double[] sums = new double[3 * means.Length];
        if (TestRows is not { } test || DeviceObjective.OnHost(test) is not IRegression rows)
            return sums;
        foreach ((int output, double error) in Errors(rows, x).Index())
        {
            double[] d = [.. Enumerable.Range(0, rows.Rows).Select(row => rows.Target(row, output) - means[output])];
            sums[3 * output] = d.Sum();
            sums[3 * output + 1] = d.Sum(each => each * each);
            sums[3 * output + 2] = rows.Rows * error;
        }
        return sums;
    }

    private static double R2(double[] means) =>
        means
            .Chunk(3)
            .Select(target => (Error: target[2], Variance: target[1] - target[0] * target[0], Size: target[1]))
            .Where(target => target.Variance > 1e-13 * target.Size)
            .Select(target => 1 - target.Error / target.Variance)
            .DefaultIfEmpty(double.NaN)
            .Average();

    private double[] Confusion(double[] x, int classes)
    {
        double[] counts = new double[classes * classes];
        bool countsElsewhere = model.Experiment.Problem.HeldOut is not null && TestRows is null;
        if (countsElsewhere)
            return counts;
        foreach (IObjective f in TestRows is { } test ? [test] : Counted.Select(k => problem.Objectives[k]))
        {
            if (DeviceOf(f) is { } device)
                counts = [.. counts.Zip(device.Confusion(x), (a, b) => a + b)];
            else
                foreach ((int known, int predicted) in ((IClassifier)RowsOf(f)).Classify(x))
                    counts[known * classes + predicted]++;
        }
        return counts;
    }

    private bool Counts(int k) => !Excluded.Contains(model.Own[k]);

    private double[] AtNode(int node, double value) => [.. Enumerable.Range(0, model.Nodes).Select(each => each == node ? value : 0)];

    private (IObjective Rows, double Weight) Plain(int k)
    {
        (IObjective rows, double weight) = WeightedRows.Split(Minibatch.WholeOf(problem.Objectives[k]));
        return (rows, weight * model.Weights[k]);
    }
}
