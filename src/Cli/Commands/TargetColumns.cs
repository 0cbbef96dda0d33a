using System.Text.Json;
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
        // The coefficients follow the targets, and may be millions.
        Utf8JsonReader model = new(DiskFile.ReadBytes(path));
        for (model.Read(); model.Read() && model.TokenType == JsonTokenType.PropertyName && !model.ValueTextEquals("outputs"); model.Skip())
        {
            if (model.ValueTextEquals("targets"))
                return WordList.Of([.. JsonNode.Parse(ref model)!.AsArray().Select(name => $"{name}")]);
        }
        return null;
    }
}
