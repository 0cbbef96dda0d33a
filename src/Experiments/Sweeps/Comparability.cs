using Gossip.Methods;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Experiments.Sweeps;

/// <summary>
/// Which combinations of a sweep may be ranked together: those whose measure is taken on the same rows, and is defined without the
/// swept key. A test accuracy thus compares losses, penalties and splits, and the distance to the optimum compares none of them.
/// </summary>
internal static class Comparability
{
    /// <summary>The keys of <c>problem</c> that define the loss.</summary>
    private const string OfLoss = "loss delta rank points low high outputs units";

    /// <summary>The keys that make other features of the same rows, and so move the optimum and the penalty.</summary>
    private const string OfFeatures =
        "columns drop categories codes dates reference scale standardise means deviations bias free-intercept features";

    /// <summary>The keys that only say how a model is trained, or which network it is.</summary>
    private const string OfTraining =
        "batch mu l whiten decorrelate model module hidden shape device devices dtype mixed-precision deterministic timeout";

    /// <summary>The axes whose values are different problems for the sweep's measure.</summary>
    public static int[] AxesOfProblem(Sweep sweep)
    {
        Experiment[] experiments = [.. sweep.Experiments.OfType<Experiment>()];
        Column measure = sweep.Measure ?? Column.Of("relative_squared_distance");
        Func<string, bool> matters = DependsOn(measure, experiments);
        return [.. Enumerable.Range(0, sweep.Axes.Count).Where(axis => ChangesKeys(axis) || ChangesAim(axis))];

        bool ChangesKeys(int axis) => sweep.Axes[axis].Values.Select(value => ProblemOf(axis, value)).Distinct().Count() > 1;

        // The error of plain averaging is the distance to the mean of the starts, and not to the optimum.
        bool ChangesAim(int axis) =>
            measure is { Kind: MeasureKind.Distance, Key: not "consensus" }
            && sweep
                .Combinations.Zip(sweep.Experiments)
                .Where(each => each.Second is not null)
                .GroupBy(each => string.Join('\n', each.First.Where((_, other) => other != axis).Select(value => value.Label)))
                .Any(line => line.DistinctBy(each => each.Second!.Profile.Is(Traits.Averages)).Count() > 1);

        string ProblemOf(int axis, AxisValue value) =>
            string.Join(
                '\n',
                value
                    .Changes.SelectMany(change => SettingsOf(axis, value, change))
                    .Where(each => matters(each.Key))
                    .OrderBy(each => each.Key)
            );

        // A whole section is compared key by key.
        IEnumerable<KeyValuePair<string, string>> SettingsOf(int axis, AxisValue value, Change change) =>
            change.Path is "problem" or "problem.stream"
                ? sweep
                    .Experiments.Where((experiment, k) => experiment is not null && sweep.Combinations[k][axis] == value)
                    .First()!
                    .Settings()
                    .Where(each => IsWithin(each.Key, change.Path))
                : [new(change.Path, change.Value ?? "")];
    }

    /// <summary>Tells whether a key decides on which rows a measure is taken, or enters its definition.</summary>
    private static Func<string, bool> DependsOn(Column measure, Experiment[] experiments)
    {
        bool isOfEachNode = Measure.All.OfType<NodeScore>().Any(score => score.Name == measure.Key);
        bool isOnTestRows =
            measure.Name is "test_loss" or "test_accuracy" || (isOfEachNode && experiments.All(e => e.Problem.HeldOut is not null));
        bool isOnTestFile = isOnTestRows && experiments.All(e => e.Problem.Test is not null);
        bool isOfPredictions = measure.Kind == MeasureKind.Quality;
        bool isOnOwnRows = measure.Key is "accuracy-least" or "accuracy-median";
        bool isPooled = isOfEachNode || (!isOnOwnRows && experiments.All(e => e.Clients.CountsRows));
        bool hasPenalty = measure.Kind == MeasureKind.Distance || measure.Key is "loss" or "gradient-norm";
        bool holdsRowsBack = experiments.Any(e => e.Problem is { HeldOut: not null, Test: null });
        bool hasOneResponse = experiments.DistinctBy(ResponseOf).Count() == 1;

        // A key takes the answer of the first section that holds it. Any other key of the problem may change the rows or the measure.
        (string Keys, bool Matters)[] sections =
        [
            ("test", isOnTestRows || isOfEachNode || holdsRowsBack),
            ("data", !isOnTestFile),
            ("split client-column", !isOnTestRows && !isPooled),
            ($"{OfLoss} stream.{OfLoss.Replace(" ", " stream.", StringComparison.Ordinal)}", !isOfPredictions),
            ($"l2 regulariser perturbation.train {OfFeatures}", hasPenalty),
            ("formula", hasPenalty || !hasOneResponse),
            ("perturbation", hasPenalty || measure.Key == "attacked-accuracy"),
            ("domain", measure.Kind == MeasureKind.Distance),
            (OfTraining, false),
        ];
        return key =>
            sections
                .Where(each => each.Keys.Split(' ').Any(section => IsWithin(key, $"problem.{section}")))
                .Select(each => each.Matters)
                .FirstOrDefault(IsWithin(key, "problem"));
    }

    private static string? ResponseOf(Experiment experiment) =>
        experiment.Settings().GetValueOrDefault("problem.formula")?.Split('~')[0].Trim();

    private static bool IsWithin(string key, string section) => key == section || key.StartsWith($"{section}.", StringComparison.Ordinal);
}
