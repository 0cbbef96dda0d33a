using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Experiments.Yaml;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Settings;

/// <summary>
/// The key <c>reading</c>: the edition of the rules by which data and graph files are read. A later edition may find other rows, texts or
/// nodes in the same file, so a stored run keeps the edition that it began with. <see cref="Editions"/> has the rules.
/// </summary>
public static class ReadingRules
{
    /// <summary>The key in experiment files.</summary>
    internal const string Key = "reading";

    /// <summary>The edition of the releases that did not write the key yet.</summary>
    internal const int First = 1;

    /// <summary>The edition of new runs.</summary>
    internal const int Current = Editions.Latest;

    /// <summary>The edition of invitations that do not have the key.</summary>
    internal const int OfFirstInvitations = 2;

    private static readonly string[] s_results =
    [
        RunFolder.Metrics,
        RunFolder.Summary,
        RunFolder.Checkpoint,
        RunFolder.Learners,
        SweepFolder.Inputs,
    ];

    /// <summary>The changes, as for <c>--set</c>, with which another file continues the run or the sweep in a folder by its rules of reading.</summary>
    public static IEnumerable<string> ToContinue(string folder) => EditionIn(folder) is { } edition ? [$"{Key}={edition}"] : [];

    /// <summary>The edition of the run or the sweep in a folder; null where it has none.</summary>
    internal static int? EditionIn(string folder)
    {
        string? stored = Array.Find([Path.Combine(folder, RunFolder.Experiment), Path.Combine(folder, RunFolder.Sweep)], File.Exists);
        if (stored is null)
            return null;
        YamlNode? keys = Document.Load(DiskFile.ReadText(stored), stored);
        if (Path.GetFileName(stored) == RunFolder.Sweep)
            keys = ValueIn(keys, "experiment");
        return ValueIn(keys, Key) is YamlScalarNode { Value: var word } && int.TryParse(word, out int edition) ? edition : First;

        static YamlNode? ValueIn(YamlNode? section, string key) =>
            section is YamlMappingNode map && map.Children.TryGetValue(key, out YamlNode? value) ? value : null;
    }

    /// <summary>Whether an experiment file names its edition, which a stored run must then have too.</summary>
    internal static bool IsNamedIn(string file) => Document.Parse(Experiment.TextOf(file, "an experiment file"), file).IsGiven(Key);

    /// <summary>Whether a document is the record that an earlier release left among the results of a run or a sweep.</summary>
    internal static bool IsStoredByEarlierRelease(Document document, string path) =>
        !document.IsGiven(Key)
        && document.IsGiven("folder")
        && Path.GetFileName(path) is RunFolder.Experiment or RunFolder.Sweep
        && s_results.Any(result => File.Exists(Path.Combine(Path.GetDirectoryName(path) ?? "", result)));

    /// <summary>The experiment with its edition handed to the sections that read files.</summary>
    internal static Experiment Apply(Experiment experiment, string path)
    {
        if (experiment.Reading != First && !IsStoredByEarlierRelease(experiment.Source, path))
            return experiment.Source.IsGiven(Key)
                ? experiment with
                {
                    Problem = experiment.Problem with { Edition = experiment.Reading },
                    Graph = experiment.Reading == Current ? experiment.Graph : InEdition(experiment.Reading),
                }
                : experiment;
        experiment.Source.Root.Fill(Key, $"{First}");
        return experiment with { Reading = First, Problem = experiment.Problem with { Edition = First }, Graph = InEdition(First) };

        GraphSettings InEdition(int edition) =>
            experiment.Graph with
            {
                Reading = (experiment.Graph.Reading ?? new()) with { Edition = edition },
            };
    }
}
