using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Programs;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Building;

/// <summary>
/// The levels whose rows lack a class, or have only counts of 0. Without a penalty, the least loss lies at an infinite coefficient of
/// such a level, which gradient steps approach ever more slowly. So <c>start.far-levels</c> starts that coefficient far out.
/// </summary>
/// <param name="Start">The start, of length d; null without that key.</param>
/// <param name="Note">Names the levels.</param>
internal sealed record Separation(double[]? Start, string Note)
{
    private const string Topic = "sums of features by class";

    /// <summary>A score so far below 0 predicts less than float64 can add to 1.</summary>
    private const double Far = 40;

    /// <summary>Rounding stays below this share of the weight of all rows, and one row above it.</summary>
    private const double Rounding = 1e-12;

    /// <inheritdoc cref="Curvature.LeastScales"/>
    public double[]? LeastScales { get; private init; }

    /// <summary>The separation in all rows; null for none. Invited sites keep the outcomes of their levels to themselves.</summary>
    /// <inheritdoc cref="Whitenings.For" path="/param"/>
    public static Separation? Of(Experiment experiment, Problem problem, int nodes, SetupOptions options, Func<Problem> whole)
    {
        if (
            !Support.AdaptiveRules.HeedsSeparation(experiment)
            || problem is not { Features: { Gates: [] } features, Start: null, Term: null }
        )
            return null;
        bool startsFar = experiment.Start.FarLevels;
        bool hasAll = problem.Nodes == nodes;
        bool lacksRows = problem.Objectives.Any(f => f is RemoteObjective);
        if (lacksRows || options.Sites is { IsInvited: true } || !(startsFar || hasAll) || LevelsOf(features) is not [_, ..] levels)
            return null;
        bool shares = startsFar && (!hasAll || options.Sites is { NodesMove: true });
        ISites? sites =
            shares && SiteProblem.OwnFiles(Problems.Options(experiment, nodes, options.Sites)) is not null ? options.Sites : null;
        double[] sums = sites is null
            ? experiment.Kept.Of(Topic, node: null, () => SumsOf(hasAll ? problem : whole()))
            : SiteSums.Total(sites, Topic, () => SumsOf(problem));
        if (Find(levels, sums, features, experiment.Problem.OfRows is LogisticLoss) is not (var start, [_, ..] names))
            return null;
        string lacking = experiment.Problem.OfRows is Poisson ? "all counts are 0" : "a class is missing";
        string note =
            $"no finite estimate exists for {WordList.Of(names, 8)}: {lacking} in these rows; "
            + "merge or drop them, or set problem.l2 above 0";
        if (!startsFar)
            return new(null, $"{note}; start.far-levels: true reaches the least loss");
        double[] means = [.. sums[^features.Width..].Select(sum => Math.Abs(sum) / nodes)];
        return new(start, note) { LeastScales = [.. start.Select((each, c) => each == 0 ? 0 : means[c % features.Width])] };
    }

    /// <summary>The start, and the names of the levels that it has moved.</summary>
    private static (double[] Start, string[] Names) Find(List<Level> levels, double[] sums, FeatureMap features, bool isBinary)
    {
        double[][] ofClasses = [.. sums.Chunk(features.Width)];
        double[] ofAll = ofClasses[^1];
        double[] start = new double[sums.Length - features.Width];
        double least = Rounding * ofAll[^1];
        List<string> names = [];
        foreach (Level level in levels.Where(level => level.WeightIn(ofAll) > 2 * least))
        {
            for (int output = 0; output < ofClasses.Length - 1; output++)
            {
                double weight = level.WeightIn(ofClasses[output]);
                bool hasOnlyThese = isBinary && Math.Abs(level.WeightIn(ofAll) - weight) <= least;
                if (Math.Abs(weight) > least && !hasOnlyThese)
                    continue;
                foreach ((int feature, double coefficient) in level.Terms)
                    start[output * features.Width + feature] += (hasOnlyThese ? Far : -Far) * coefficient;
                names.Add(level.Name);
            }
        }
        return (start, [.. names.Distinct()]);
    }

    /// <summary>The texts, the columns of zeros and ones, and for each column the rows that have none of its levels.</summary>
    private static List<Level> LevelsOf(FeatureMap features)
    {
        int intercept = features.Width - 1;
        IReadOnlyList<(string Column, string? Text)> origins = features.Origins;
        List<Level> levels = [];
        foreach (IGrouping<string, int> column in Enumerable.Range(0, intercept).Where(IsIndicator).GroupBy(k => origins[k].Column))
        {
            Level[] own =
            [
                .. column.Select(k => new Level(features.Columns[k], [(k, 1 / features.Factors[k]), (intercept, features.Shifts[k])])),
            ];
            IEnumerable<(int, double)> without = own.SelectMany(level => level.Terms).Select(term => (term.Feature, -term.Coefficient));
            levels.AddRange([.. own, new($"the other rows of {column.Key}", [(intercept, 1), .. without])]);
        }
        return levels;

        // A standardised column of zeros and ones has the variance mean·(1 − mean).
        bool IsIndicator(int k) =>
            (features.Shifts[k], features.Factors[k]) is (var mean, not 0 and var factor)
            && (origins[k].Text is not null || Math.Abs(mean * (1 - mean) * factor * factor - 1) < 1e-9);
    }

    /// <summary>
    /// Σ y·a for each output, and last Σ a, over the features a of all rows. A gradient is Σ (prediction − y)·a. At the origin, all rows
    /// have the same prediction, and below a far intercept they predict 0.
    /// </summary>
    private static double[] SumsOf(Problem problem)
    {
        int width = problem.Features!.Width;
        int outputs = problem.Dimension / width;
        double prediction = problem.OfRows is LogisticLoss ? 0.5 : 1.0 / outputs;
        double[] x = new double[Padding.Of(problem.Dimension)];
        double[] atOrigin = new double[x.Length];
        double[] farOut = new double[x.Length];
        problem.Gradient(x, atOrigin);
        x[width - 1] = -Far;
        problem.Gradient(x, farOut);
        double[] ofAll = [.. Enumerable.Range(0, width).Select(k => (atOrigin[k] - farOut[k]) / prediction)];
        IEnumerable<double> ofClasses = Enumerable.Range(0, problem.Dimension).Select(k => prediction * ofAll[k % width] - atOrigin[k]);
        return [.. ofClasses.Concat(ofAll).Select(mean => problem.Nodes * mean)];
    }

    /// <summary>Some rows, as the combination of features that is 1 in these rows and 0 in all others.</summary>
    private sealed record Level(string Name, (int Feature, double Coefficient)[] Terms)
    {
        public double WeightIn(double[] sums) => Terms.Sum(term => term.Coefficient * sums[term.Feature]);
    }
}
