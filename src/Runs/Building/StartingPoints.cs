using System.Globalization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Terms;
using Gossip.Runs.Features.Constraints;

namespace Gossip.Runs.Building;

/// <summary>x₀ of every node: from the problem, from a file, or the origin.</summary>
internal static class StartingPoints
{
    /// <summary>A server's first model: from a file, or the point that all clients would start from; null for the origin.</summary>
    public static double[]? OfServer(Experiment experiment, Problem problem) => experiment.Start.From switch
    {
        StartSettings.Auto => Common(problem.Start),
        StartSettings.Origin => null,
        string file => Model(experiment, problem) ?? Read(file, experiment, 1, problem.Dimension)[0],
    };

    /// <summary>The one point that all start from; null where they have points of their own, or none.</summary>
    public static double[]? Common(double[][]? points) => points is not null && points.All(point => ReferenceEquals(point, points[0])) ? points[0] : null;

    /// <summary>One point of so many numbers.</summary>
    public static double[] Of(Experiment experiment, int dimension) => Read(experiment.Start.From, experiment, 1, dimension)[0];

    /// <summary>The points of the problem's nodes, which are <paramref name="own"/> of so many; null for the origin.</summary>
    public static double[][]? Of(Experiment experiment, Problem problem, int nodes, IReadOnlyList<int> own) => experiment.Start.From switch
    {
        StartSettings.Auto => problem.Start,
        StartSettings.Origin => null,
        string file => Model(experiment, problem) is { } model
            ? [.. own.Select(_ => model)]
            : Read(file, experiment, nodes, problem.Dimension) is var all ? [.. own.Select(node => all[node])] : null,
    };

    /// <summary>Whether a regression on standardised features starts from the mean of its targets, and measures its errors from there.</summary>
    /// <remarks>A free intercept needs no such start, since its targets are centred. A private run must not use the mean.</remarks>
    public static bool AreAtMean(Experiment experiment) =>
        experiment is { Privacy: null, Problem: { Standardise: true, Bias: true, FreeIntercept: not true } problem }
        && (problem.Stream?.OfRows ?? problem.OfRows) is { FollowsShifts: true } loss
        && (loss.IsCurved || !problem.HasL2)
        && (experiment.Start.From == StartSettings.Auto || experiment.Start.IsModel)
        && !(experiment.Profile.Is(Traits.ChangesProblem) || experiment.Profile.Is(Traits.Dual) || experiment.Profile.Is(Traits.Averages));

    /// <summary>The file with the named parameters that a network starts from; null where the start is no such file, and no model.json of one.</summary>
    public static string? ParametersFile(Experiment experiment)
    {
        string path = experiment.Locate(experiment.Start.From);
        if (experiment.Start.IsModel)
            return ModelFile.ReadNetwork(path) is var (_, parameters) ? Path.Combine(Path.GetDirectoryName(path)!, parameters) : null;
        return path.EndsWith(Safetensors.Ending, StringComparison.OrdinalIgnoreCase) ? path : null;
    }

    /// <summary>The parameters of an earlier run's model; null where the start is no model.</summary>
    private static double[]? Model(Experiment experiment, Problem problem)
    {
        (string place, string found) = (experiment.Source.Root.Place("start"), $"'{experiment.Start.From}'");
        var network = Minibatch.WholeOf(Composite.SmoothOf(problem.Objectives.First(f => f is not RemoteObjective))) as INamedParameters;
        if (ParametersFile(experiment) is { } file)
            return network is not null ? Safetensors.Read(file, network.Parameters)
                : throw InputException.At(place, found, $"a CSV file, or the model.json of a linear model: only a network (loss: {ProblemOptions.Network}) has named parameters");
        if (ModelStart.Of(experiment, problem.OfRows)?.For(problem.Features, problem.Dimension) is not { } x) return null;
        // The optimum under a regulariser or in a domain need not have the shortest coefficients.
        if (Terms.KeyOf(experiment) is null) ShortestModel.Shorten(x, problem.Features!, problem.OfRows!);
        else ShortestModel.ShortenIntercepts(x, problem.Features!, problem.OfRows!);
        return x;
    }

    private static double[][] Read(string file, Experiment experiment, int nodes, int dimension)
    {
        string path = experiment.Locate(file);
        if (!File.Exists(path))
            throw InputException.At(experiment.Source.Root.Place("start"), $"'{file}', which is not a file in {experiment.Folder}",
                $"zero, gradient, or a file with one row per node{Nearest.Hint(file, [StartSettings.Zero, StartSettings.Gradient])}");
        List<double[]> points = [];
        int line = 0;
        foreach (string text in InputFile.Lines(path, "one row per node"))
        {
            line++;
            if (string.IsNullOrWhiteSpace(text)) continue;
            string[] cells = text.Split(',', StringSplitOptions.TrimEntries);
            if (points.Count == 0 && line == 1 && !cells.Any(c => double.TryParse(c, NumberStyles.Float, CultureInfo.InvariantCulture, out _))) continue;
            if (cells.Length != dimension)
                throw InputException.At($"{path}, line {line}", $"{cells.Length} numbers", $"{dimension}, the dimension of the problem");
            points.Add([.. cells.Select(cell => double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out double x) && double.IsFinite(x)
                ? x : throw InputException.At($"{path}, line {line}", $"'{cell}'", "a finite number"))]);
        }
        if (points.Count != nodes)
            throw InputException.At(path, $"{points.Count} rows", $"{nodes}, one for each node");
        return [.. points];
    }
}
