using Gossip.Core;
using Gossip.Data.Preparation;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Models;

/// <summary>How good a model is on some rows, and what it says of each.</summary>
internal sealed record ModelScore
{
    /// <summary>Number of rows.</summary>
    public required int Rows { get; init; }

    /// <summary>Number of rows that have an outcome. Only these are measured.</summary>
    public int MeasuredRows { get; init; }

    /// <summary>The mean loss, without the quadratic term of training; NaN where there is nothing to compare with.</summary>
    public double Loss { get; init; } = double.NaN;

    /// <summary>The share of rows that is classified rightly; NaN for numbers.</summary>
    public double Accuracy => Confusion is null ? double.NaN : Confusion.Index().Sum(row => row.Item[row.Index]) / (double)Confusion.Sum(row => row.Sum());

    /// <summary>R² of numbers, of several targets the mean; NaN for classes.</summary>
    public double R2 { get; init; } = double.NaN;

    /// <summary>The root of the mean squared error of numbers, over all targets; NaN for classes.</summary>
    public double Rmse { get; init; } = double.NaN;

    /// <summary>Harrell's C of Cox's model: the share of comparable pairs in which the earlier event has the higher hazard. NaN for other models.</summary>
    public double Concordance { get; init; } = double.NaN;

    /// <summary>How many rows of each class (down) were taken for each (across); null for numbers.</summary>
    public IReadOnlyList<long[]>? Confusion { get; init; }

    /// <summary>What is said of each row: its class, a number for each target, or the logarithm of its relative hazard.</summary>
    public required RowOutputs Predictions { get; init; }

    /// <summary>How sure that is: the probability of each class, or of two the number that the loss makes of the second; empty for numbers.</summary>
    public required RowOutputs Scores { get; init; }

    /// <summary>Refuses more rows than the memory has room for. Each has its outputs, its label, and its place in some lists.</summary>
    internal static void RequireRoom(IPredictor model, int rows, string place)
    {
        long most = Capacity.BytesOnce / ((model.IsClassifier ? 3 : 2) * 32 + 16L * model.Outputs.Count);
        if (rows > most)
            throw InputException.At(
                place,
                FormattableString.Invariant($"{rows:N0} rows"),
                FormattableString.Invariant($"fewer than {most:N0}, the limit of this machine's memory; predict them in parts"));
    }

    /// <summary>Predicts all rows, and measures the predictions of those whose targets are known.</summary>
    public static ModelScore Of(IPredictor model, ModelRows data)
    {
        if (data.Rows.Rows == 0) return new() { Rows = 0, Predictions = new(0, 0), Scores = new(0, 0) };
        int[] known = data.IsLabelled ? Gaps.WholeRows(data.Rows, isFeatureNeeded: false) : [];
        ModelScore all = Of(model, data.Rows, isLabelled: known.Length == data.Rows.Rows);
        ModelScore measured = known.Length == 0 || known.Length == all.Rows ? all : Of(model, data.Rows.Part(known), isLabelled: true);
        return measured with { Rows = all.Rows, MeasuredRows = known.Length, Predictions = all.Predictions, Scores = all.Scores };
    }

    private static ModelScore Of(IPredictor model, Table rows, bool isLabelled)
    {
        RowOutputs found = model.Predict(rows);
        if (model.Loss is CoxLoss)
        {
            double concordance = isLabelled ? Harrell.Concordance(rows, [.. found.Select(row => row[0])]) : double.NaN;
            return new() { Rows = rows.Rows, Predictions = found, Scores = new(0, 0), Concordance = concordance };
        }
        Streams.RowLoss loss = LossOf(model);
        ModelScore score = model.IsClassifier ? OfClasses(found, loss) : OfNumbers(found, loss);
        if (!isLabelled) return score;
        double sum = 0;
        for (int r = 0; r < found.Count; r++) sum += loss.Value(found.Row(r), [1], rows.Target(r));
        score = score with { Loss = sum / found.Count };
        return model.IsClassifier ? score with { Confusion = Confused(model, rows, score.Predictions) } : WithErrors(score, rows);
    }

    /// <summary>The loss of a model that is nothing but its intercepts. It takes a row's outputs as these, with the feature 1.</summary>
    internal static Streams.RowLoss LossOf(IPredictor model) =>
        model.Loss.OfRow(model.Loss.Labels == Labels.Vectors ? model.Outputs.Count : model.Features.Classes.Count);

    /// <summary>Writes the <see cref="Scores"/> of a row's outputs.</summary>
    internal static void WriteScores(ReadOnlySpan<double> outputs, Streams.RowLoss loss, Span<double> scores)
    {
        if (outputs.Length == 1)
        {
            scores[0] = loss.Predict(outputs, [1], 0);
            return;
        }
        outputs.CopyTo(scores);
        Softmax.Normalise(scores);
    }

    private static ModelScore OfClasses(RowOutputs found, Streams.RowLoss loss)
    {
        RowOutputs classes = new(found.Count, 1);
        RowOutputs scores = new(found.Count, found.Width);
        for (int r = 0; r < found.Count; r++)
        {
            classes.Row(r)[0] = ClassOf(found.Row(r));
            WriteScores(found.Row(r), loss, scores.Row(r));
        }
        return new() { Rows = found.Count, Predictions = classes, Scores = scores };
    }

    private static ModelScore OfNumbers(RowOutputs found, Streams.RowLoss loss)
    {
        RowOutputs numbers = new(found.Count, found.Width);
        for (int r = 0; r < found.Count; r++)
            for (int o = 0; o < found.Width; o++) numbers.Row(r)[o] = loss.Predict(found.Row(r), [1], o);
        return new() { Rows = found.Count, Predictions = numbers, Scores = new(0, 0) };
    }

    /// <summary>The class with the largest number; of two the second, if its number is above 0.</summary>
    internal static int ClassOf(ReadOnlySpan<double> numbers)
    {
        if (numbers.Length == 1) return numbers[0] > 0 ? 1 : 0;
        int best = 0;
        for (int k = 1; k < numbers.Length; k++) best = numbers[k].CompareTo(numbers[best]) > 0 ? k : best;
        return best;
    }

    private static long[][] Confused(IPredictor model, Table rows, RowOutputs told)
    {
        int classes = model.Features.Classes.Count;
        long[][] counts = [.. Enumerable.Range(0, classes).Select(_ => new long[classes])];
        for (int r = 0; r < rows.Rows; r++) counts[(int)Math.Max(0, rows.Target(r)[0])][(int)told.Row(r)[0]]++;
        return counts;
    }

    /// <summary>exp(found), made to sum to 1.</summary>
    internal static double[] Shares(double[] found)
    {
        double[] shares = [.. found];
        Softmax.Normalise(shares);
        return shares;
    }

    private static ModelScore WithErrors(ModelScore score, Table rows)
    {
        double[] errors = new double[rows.Outputs], spreads = new double[rows.Outputs];
        for (int o = 0; o < errors.Length; o++)
        {
            double mean = Enumerable.Range(0, rows.Rows).Average(r => rows.Target(r)[o]);
            errors[o] = Enumerable.Range(0, rows.Rows).Average(r => Math.Pow(rows.Target(r)[o] - score.Predictions.Row(r)[o], 2));
            spreads[o] = Enumerable.Range(0, rows.Rows).Average(r => Math.Pow(rows.Target(r)[o] - mean, 2));
        }
        return score with
        {
            Rmse = Math.Sqrt(errors.Average()),
            R2 = errors.Zip(spreads).Where(pair => pair.Second > 0).Select(pair => 1 - pair.First / pair.Second).DefaultIfEmpty(double.NaN).Average(),
        };
    }
}
