using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>Where the features and the targets of a model stand in a file: by name, or in the order of training if the file or the model has no names.</summary>
/// <param name="Features">The column of each of <see cref="FeatureMap.Sources"/>; −1 where a sparse file leaves it out.</param>
/// <param name="Targets">The columns of what is to be predicted; empty where there are none.</param>
/// <param name="Note">What a reader should know; null if nothing is worth it.</param>
internal sealed record ModelColumns(int[] Features, int[] Targets, string? Note)
{
    private const string NoteOnNames = "columns are taken in their order, since the model was trained without their names";

    /// <summary>Whether the rows have names, of which the model knows none.</summary>
    private bool IgnoresNames { get; init; }

    public static ModelColumns Of(RawData data, IPredictor model)
    {
        FeatureMap map = model.Features;
        string[] wanted = [.. map.Sources];
        int count = wanted.Length;
        if (data.Labels is not null)
            return data.Width == count || data.FirstIndex is not null && data.Width < count ? new([.. Enumerable.Range(0, count).Select(k => k < data.Width ? k : -1)], [], null)
                : throw InputException.At(data.Source, $"{data.Width} features", $"{count} as in training");
        int[]? numbers = NumbersOf(wanted);
        if (data.Names is { } names && (numbers is null || names.Intersect(wanted).Any()))
        {
            int[] found = [.. wanted.Select(name => PlaceOf(names, name) is >= 0 and var at ? at : throw InputException.At(data.Source, $"no column '{name}'", $"every feature of the model{Nearest.Hint(name, names)}"))];
            IReadOnlyList<string> sought = map.Targets.Count > 0 ? map.Targets : TargetsOfLines(model);
            int[] targets = [.. sought.Select(name => Array.IndexOf(names, name))];
            return !targets.Contains(-1) ? new(found, targets, null) : new(found, [], $"no column '{string.Join("', '", sought)}': nothing is measured");
        }
        if (data.Width == count)
            return new([.. Enumerable.Range(0, count)], [], "columns are taken in their order, without names; nothing is measured")
            {
                IgnoresNames = data.Names is not null,
            };
        int outputs = model.IsClassifier ? 1 : model.Outputs.Count;
        // Sites call a target without a name as they call a feature.
        string[] targetNames = [.. map.Targets.Select(name => $"x{name.TrimStart('x')}")];
        int[] places = map.Targets.Count > 0 ? NumbersOf(targetNames) ?? [] : [.. Enumerable.Range(count, outputs)];
        if (numbers is null || places.Length != outputs || numbers.Concat(places).Any(place => place >= data.Width))
            throw InputException.At(data.Source, $"{data.Width} columns{(data.Names is null ? " without names" : "")}", numbers is null ? "names of columns as in training" : $"{count}, or {count + outputs} with what is to be predicted");
        // The further numbers of a longer embedding are no targets.
        bool isTooWide = map.Targets.Count == 0 && data.Width > count + outputs;
        if (isTooWide || model.IsClassifier && !data.Words.ContainsKey(places[0]) && data.CellsOf(places[0]).Any(IsNoLabel))
            throw InputException.At(data.Source, $"{data.Width} features", $"{count} as in training");
        string compared = string.Join(", ", places.Select(data.NameOf));
        return new(numbers, places, $"columns are taken in their order; predictions are compared with column {compared}")
        {
            IgnoresNames = data.Names is not null,
        };

        bool IsNoLabel(double cell) =>
            Math.Abs(cell % 1) > 0 && !map.Reading.AdmitsProportions && !map.Classes.Any(label => label.Contains('.'));
    }

    /// <summary>The same for rows that are only predicted. Without names, they must have the features and nothing else.</summary>
    public ModelColumns WithoutTargets(RawData data) =>
        data.Names is null && data.Width != Features.Length
            ? throw InputException.At(data.Source, $"{data.Width} features", $"{Features.Length} as in training")
            : new(Features, [], IgnoresNames ? NoteOnNames : null);

    /// <summary>
    /// Refuses lists of which the model takes only a part, since these are other embeddings than it was trained on. Keys that name a list
    /// or one of its numbers allow that. A row's list may be shorter than the others only if training had such lists.
    /// </summary>
    public void RequireWholeLists(RawData data, ColumnOptions given, FeatureMap map)
    {
        string[] patterns = [.. given.Columns?.Names ?? [], .. given.Drop?.Names ?? []];
        foreach (ListColumn list in data.Lists.Where(list => !patterns.Any(list.MatchesAnyPart)))
        {
            int taken = list.Columns.Intersect(Features.Concat(Targets)).Count();
            if (list.Shortest is (var length, var place) && length < list.Length && IsNeeded(list.First + length))
                throw InputException.At(place, $"a list of {length} numbers in {list.Name}", "as many as in training");
            if (taken > 0 && taken < list.Length)
                throw InputException.At(
                    data.Source,
                    $"lists of {list.Length} numbers in {list.Name}",
                    $"as many as in training; if the model was trained on a part of them, add --set problem.columns={list.Name}"
                );
        }

        bool IsNeeded(int column) => Features.Contains(column) && !map.Fills.ContainsKey(data.FeatureOf(column));
    }

    /// <summary>The targets of a model that has learned from lines: y, or y1, y2, and so on.</summary>
    public static string[] TargetsOfLines(IPredictor model) =>
        model.IsClassifier || model.Outputs.Count == 1 ? ["y"] : [.. model.Outputs.Select((_, o) => $"y{o + 1}")];

    /// <summary>The places of x1, x2, …, as columns without names are called; null if other names are among them.</summary>
    public static int[]? NumbersOf(string[] names)
    {
        int[] places = [.. names.Select(name => name.StartsWith('x') && int.TryParse(name.AsSpan(1), NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number - 1 : -1)];
        return places.Contains(-1) ? null : places;
    }

    /// <summary>The names of a file are normalised, whereas a service lists its features as they are written.</summary>
    private static int PlaceOf(string[] names, string name) => Array.IndexOf(names, name) is >= 0 and var at ? at : Array.IndexOf(names, SameText.Normalise(name));
}
