using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary>Names what a run has learnt to predict, since a default may have chosen the column.</summary>
internal static class TargetColumns
{
    /// <summary>The target columns of the model in a run's folder; null where the targets are no columns of a table.</summary>
    public static string? Of(Experiment experiment, string folder)
    {
        string path = Path.Combine(folder, RunFolder.Model);
        if (!File.Exists(path))
            return experiment.Problem.Target?.ToString();
        using FileStream model = DiskFile.OpenRead(path);
        return JsonNode.Parse(model)?["targets"] is JsonArray targets ? WordList.Of([.. targets.Select(name => $"{name}")]) : null;
    }
}
