using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Stored;
using Gossip.Runs.Support;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Sweeps;

/// <summary>
/// The defaults in a stored sweep. Those on which all combinations agree stand with its experiment, and the others stand under the
/// labels of their combinations.
/// </summary>
internal static class SweepDefaults
{
    public static string LabelOf(IEnumerable<AxisValue> values) => string.Join(", ", values.Select(value => value.Label));

    /// <summary>The open keys of each combination, by its label.</summary>
    public static Dictionary<string, Dictionary<string, string>> Of(Sweep sweep) =>
        sweep
            .Combinations.Zip(sweep.Experiments)
            .Where(each => each.Second is not null)
            .DistinctBy(each => LabelOf(each.First))
            .ToDictionary(each => LabelOf(each.First), each => OpenKeys.Of(each.Second!).ToDictionary());

    /// <summary>The defaults that a sweep's file has for single combinations, by their labels.</summary>
    public static Dictionary<string, Dictionary<string, string>> StoredIn(Document sweep) =>
        sweep.Stored.Defaults.Children.ToDictionary(each => $"{each.Key}", each => StoredFile.ValuesIn(each.Value));

    /// <summary>Puts the experiment into the resolved file of a sweep, with the format and all defaults.</summary>
    public static void Store(Sweep sweep, YamlMappingNode experiment, Section root)
    {
        Dictionary<string, Dictionary<string, string>> all = Of(sweep);
        Dictionary<string, string> common = all
            .Values.SelectMany(defaults => defaults)
            .Distinct()
            .GroupBy(each => each.Key)
            .Where(values => values.Count() == 1)
            .ToDictionary(values => values.Key, values => values.Single().Value);
        // Only the first format admits keys that have no effect in some of the cells.
        bool hasIdleKeys = sweep.Experiments.Any(each => each is { Source.LacksKeys: true });
        StoredFile.Close(experiment, common, hasIdleKeys ? StoredFile.FirstFormat : StoredFile.Format);
        root.Fill("experiment", experiment);
        root.Fill(StoredFile.FormatKey, $"{StoredFile.Format}");
        YamlMappingNode others = [];
        foreach ((string label, Dictionary<string, string> defaults) in all)
            if (StoredFile.SectionOf(defaults.Except(common)) is { Children.Count: > 0 } own)
                others.Add(label, own);
        if (others.Children.Count > 0)
            root.Fill(StoredFile.DefaultsKey, others);
    }
}
