using System.Collections.Concurrent;
using System.Text.Json;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Experiments.Worth;
using MathNet.Numerics.Statistics;

namespace Gossip.Papers.Tests;

/// <summary>Runs each file of examples/papers once, as it stands, and reads figures from what it leaves.</summary>
public sealed class ExampleRuns : IDisposable
{
    /// <summary>The figure of <c>gossip worth --retrain</c>.</summary>
    public const string Retraining = "correlation with retraining";

    private readonly TempFolder _temp = new();
    private readonly ConcurrentDictionary<string, string> _folders = [];

    public static bool IsSweep(string example) => File.ReadAllText(PathOf(example)).Contains("\nexperiment:", StringComparison.Ordinal);

    /// <summary>
    /// A figure is <c>column</c> or <c>column@time</c>. For a sweep, it begins with the values of a combination, as in
    /// <c>3 &amp; linear: loss</c>, and is the median over seeds. Only a sweep's measure is known at earlier times.
    /// </summary>
    public double Figure(string example, string figure, params string[] changes)
    {
        string folder = Folder(example, changes);
        if (figure == Retraining)
        {
            IReadOnlyList<NodeWorth> nodes = Valuation.Of(folder, new(Retrains: true)).Nodes;
            return Correlation.Pearson(nodes.Select(node => node.Worth), nodes.Select(node => node.Retrained!.Value));
        }
        int colon = figure.LastIndexOf(':');
        string[] values = colon < 0 ? [] : figure[..colon].Split(" & ");
        string[] parts = figure[(colon + 1)..].Trim().Split('@');
        if (!IsSweep(example))
            return Reference.Number(
                Reference.Rows(folder, "metrics.csv").Last(row => parts.Length == 1 || row["time"] == parts[1])[parts[0]]
            );
        if (parts.Length == 2)
            return Reference.Number(Reference.Rows(folder, "curves.csv").Single(row => Matches(row) && row["time"] == parts[1])["center"]);
        return Reference
            .Rows(folder, "results.csv")
            .Index()
            .Where(cell => Matches(cell.Item))
            .Select(cell => Final(cell.Index, cell.Item))
            .Median();

        bool Matches(Dictionary<string, string> row) =>
            !values
                .Except(
                    row.TakeWhile(cell => cell.Key is not ("seed" or "measure"))
                        .Where(cell => cell.Key != "cell")
                        .Select(cell => cell.Value)
                )
                .Any();

        // A program's own measures are only in the cell's summary.
        double Final(int cell, Dictionary<string, string> row)
        {
            if (row.TryGetValue(parts[0], out string? text))
                return Reference.Number(text);
            using JsonDocument json = JsonDocument.Parse(File.ReadAllText(Path.Combine(folder, "cells", $"{cell:000000}.json")));
            return json.RootElement.GetProperty("summary").GetProperty(parts[0]).GetDouble();
        }
    }

    public string Folder(string example, params string[] changes) =>
        _folders.GetOrAdd(string.Join(' ', [example, .. changes]), _ => Run(example, changes));

    public void Dispose() => _temp.Dispose();

    private static string PathOf(string example) => Repository.PathOf($"examples/papers/{example}.yaml");

    private string Run(string example, string[] changes)
    {
        string folder = _temp[$"{_folders.Count}-{Path.GetFileName(example)}"];
        string text = File.ReadAllText(PathOf(example));
        if (text.Contains("python3", StringComparison.Ordinal))
            text = text.Replace("python3", Python.With("numpy"), StringComparison.Ordinal);
        if (IsSweep(example))
            SweepRunner.Run(Sweep.Parse(Paper.Of(text), PathOf(example), changes), new() { Folder = folder }).Failed.ShouldBeEmpty();
        else
            Runner.Run(Experiment.Parse(Paper.Of(text), PathOf(example), changes), new() { Folder = folder, Predicts = false });
        return folder;
    }
}
