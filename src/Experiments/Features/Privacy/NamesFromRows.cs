using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Experiments.Features.Privacy;

/// <summary>
/// The texts and labels that a model lists because some row has them. No noise hides them: one row with a text of its own shows in the model.
/// </summary>
/// <param name="TextColumns">The columns whose texts have become features.</param>
/// <param name="HasLabels">Whether the labels of the classes, or their number, come from the rows.</param>
internal sealed record NamesFromRows(IReadOnlyList<string> TextColumns, bool HasLabels)
{
    /// <summary>The keys whose defaults let these names in.</summary>
    public IEnumerable<string> Keys => Parts.Select(part => part.Key);

    /// <summary>The names in words, such as "the texts of ward, and the labels of the classes"; null where there are none.</summary>
    public string? Text => Parts.Any() ? string.Join(", and ", Parts.Select(part => part.What)) : null;

    /// <summary>A sentence for each kind of names, with its remedy.</summary>
    public IEnumerable<string> Notes =>
        Parts.Select(part => $"epsilon does not cover {part.What}: the model lists all, even one that a single row has; {part.Remedy}");

    private IEnumerable<(string Key, string What, string Remedy)> Parts
    {
        get
        {
            if (TextColumns.Count > 0)
                yield return (
                    "problem.categories",
                    $"the texts of {WordList.Of(TextColumns)}",
                    "use columns of 0 and 1 from a public list, or problem.categories: none"
                );
            if (HasLabels)
                yield return (
                    "problem.classes",
                    "the labels of the classes",
                    "number the labels from 0, and give problem.classes for softmax or a network"
                );
        }
    }

    /// <summary>The names of a model's features; none without features.</summary>
    public static NamesFromRows Of(Experiment experiment, FeatureMap? features) =>
        new([.. features?.Categories.Keys ?? []], !ArePublic(experiment, features?.Classes ?? []));

    /// <summary>The names in a <c>model.json</c>.</summary>
    public static NamesFromRows Of(Experiment experiment, JsonNode model) =>
        new(
            [.. model["preparation"]?["categories"]?.AsObject().Select(column => column.Key) ?? []],
            !ArePublic(experiment, [.. model["classes"]?.AsArray().GetValues<string>() ?? []])
        );

    /// <summary>Whether the experiment alone says which labels there are.</summary>
    private static bool ArePublic(Experiment experiment, IReadOnlyList<string> labels)
    {
        Settings.ProblemSettings problem = experiment.Problem;
        if ((problem.OfRows ?? problem.Stream?.OfRows)?.Labels == Labels.Signs)
            return labels is [] or ["0" or "-1", "1"];
        int? given = problem.Classes ?? problem.Stream?.Classes;
        return labels.SequenceEqual(FeatureMap.Names(Labels.Classes, given ?? 0)) || labels.Count == 0;
    }
}
