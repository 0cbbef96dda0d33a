using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Stored;

/// <summary>
/// What a stored experiment or sweep has beside its keys: a format, and the defaults that held for the keys that it leaves open.
/// Opening a file of the first format gives its keys their names of today.
/// </summary>
/// <param name="Edition">The edition of an experiment of the first format; null for any other file.</param>
/// <param name="Defaults">The section <c>defaults</c>.</param>
internal sealed record StoredFile(int? Edition, YamlMappingNode Defaults)
{
    public const string FormatKey = "format";
    public const string DefaultsKey = "defaults";

    public const string Meaning = "The defaults that held for the keys above. They hold for this file in every release.";

    /// <summary>Releases up to 0.8.0 wrote the first format, and no number.</summary>
    public const int FirstFormat = 1;

    public const int Format = 2;

    /// <summary>Takes all that only stored files have out of the tree of an experiment or a sweep.</summary>
    /// <exception cref="InputException">The file is of a later release.</exception>
    public static StoredFile Open(YamlMappingNode tree, string name)
    {
        int? format = int.TryParse(tree.WordAt(FormatKey), out int number) && number > 0 ? number : null;
        FileFormat.Require(name, format, Format);
        YamlMappingNode defaults = [];
        if (format is not null)
        {
            tree.Take(FormatKey);
            defaults = tree.Take(DefaultsKey) as YamlMappingNode ?? [];
        }
        else if (IsEarlierSweep(tree))
            UpgradeSweep(tree);
        // Every experiment that an earlier release has stored has both keys.
        bool isUnmarked = format is null && tree.At("folder") is not null && tree.At(StoredKeys.Float32) is not null;
        if (!isUnmarked && format != FirstFormat)
            return new(Edition: null, defaults);
        int edition = EditionIn(tree) ?? (isUnmarked ? Releases.First : Releases.Last);
        bool isCluster = (tree.WordAt("runtime.kind") ?? tree.WordAt("runtime")) == "cluster";
        Upgrade(tree, edition, isReal: isCluster && tree.WordAt("runtime.time") != "virtual");
        tree.Take(Releases.Key);
        return new(edition, defaults);
    }

    /// <summary>Gives the experiment of an invitation its names of today, if an earlier release has written it.</summary>
    public static void UpgradeInvitation(YamlMappingNode tree)
    {
        if (!tree.Children.TryAdd(FormatKey, $"{FirstFormat}"))
            return;
        Upgrade(tree, EditionIn(tree) ?? Releases.OfFirstInvitations, isReal: true);
        // Sites begin a new run, in which a regression must state what was its default.
        (tree.At("privacy") as YamlMappingNode)?.Children.TryAdd("clip", "1");
        tree.Take(Releases.Key);
    }

    /// <summary>Writes the format into the tree of an experiment, and the defaults of its open keys.</summary>
    public static void Close(YamlMappingNode tree, IEnumerable<KeyValuePair<string, string>> defaults, int format = Format)
    {
        tree.Children[FormatKey] = $"{format}";
        if (SectionOf(defaults) is { Children.Count: > 0 } section)
            tree.Children[DefaultsKey] = section;
    }

    /// <summary>The same as the last lines of an experiment whose other lines have all that the reader has filled in.</summary>
    public static string EndOf(Experiment experiment)
    {
        YamlMappingNode end = [];
        Close(end, OpenKeys.Unwritten(experiment));
        return YamlText.Of(end).Replace($"{DefaultsKey}:\n", $"# {Meaning}\n{DefaultsKey}:\n", StringComparison.Ordinal);
    }

    public static YamlMappingNode SectionOf(IEnumerable<KeyValuePair<string, string>> defaults) =>
        new(defaults.Select(each => KeyValuePair.Create<YamlNode, YamlNode>(each.Key, each.Value)));

    public static Dictionary<string, string> ValuesIn(YamlNode? section) =>
        (section as YamlMappingNode ?? [])
            .Children.Where(each => each.Value is YamlScalarNode)
            .ToDictionary(each => $"{each.Key}", each => $"{each.Value}");

    /// <summary>Takes the key <c>reading</c> out of a document; <c>gossip new</c> wrote it. Earlier rules get one note.</summary>
    public void DropEarlierKey(Document document)
    {
        YamlNode? given = document.Given.Take(Releases.Key);
        int? named = int.TryParse($"{given}", out int number) && number is >= Releases.First and <= Releases.Last ? number : null;
        if (named is null && given is not null && !Section.IsNull(given))
            document.Wrong(given, Releases.Key, "no such key: it has no effect");
        if ((named ?? Edition) is not (< Releases.Last and var edition))
            return;
        string cause = named is null ? "this file was stored by" : $"{Releases.Key}: {edition} has no effect, and does not keep";
        document.Notes.Add($"{cause} the rules of release {Releases.NameOf(edition)}; CHANGELOG.md says where today's results differ");
    }

    private static int? EditionIn(YamlMappingNode tree) => int.TryParse(tree.WordAt(Releases.Key), out int edition) ? edition : null;

    /// <summary>Earlier releases stored a sweep with these defaults, and with the folder of its experiment.</summary>
    private static bool IsEarlierSweep(YamlMappingNode tree) =>
        ((string[])["experiment.folder", "seeds", "measure", "band", "confidence"]).All(key => tree.At(key) is not null);

    private static void UpgradeSweep(YamlMappingNode tree)
    {
        YamlMappingNode experiment = (YamlMappingNode)tree["experiment"];
        experiment.Children.TryAdd(FormatKey, $"{FirstFormat}");
        experiment.Children.TryAdd(Releases.Key, $"{Releases.First}");
        YamlMappingNode variants = tree.At("variants") as YamlMappingNode ?? [];
        IEnumerable<YamlNode?> changes = variants.Children.Values.OfType<YamlMappingNode>().SelectMany(group => group.Children.Values);
        bool pairsVariant = tree.At("pair") is YamlMappingNode pair && pair.Children.Keys.Any(variants.Children.ContainsKey);
        foreach (YamlNode keys in changes.Append(tree.At("sweep")).Append(pairsVariant ? null : tree.At("pair")).OfType<YamlNode>())
            StoredKeys.Rename(keys, "", experiment.WordAt("problem.stream.kind"), EditionIn(experiment) ?? Releases.First);
    }

    private static void Upgrade(YamlMappingNode tree, int edition, bool isReal)
    {
        bool isOfFirstCommit = tree.At("folder") is not null && tree.At("cluster.unit") is not null && edition == Releases.First;
        StoredKeys.Rename(tree, "", kind: null, edition);
        tree.Take(StoredKeys.Range);
        if ($"{tree.Take(StoredKeys.Float32)}" == "true" && isReal)
            tree.Children.TryAdd("messages", "float32");
        string? method = tree.WordAt("method.name") ?? tree.WordAt("method");
        // This was a default, and has no effect on peers.
        if (method == "peers" && tree.WordAt("cluster.min-time-scale") == "0.002")
            tree.Take("cluster.min-time-scale");
        if (!isOfFirstCommit)
            return;
        // That commit took live lines as they came, and always saved the state of a server or a learner.
        if (tree.At("problem.stream.input") is not null)
            Array.ForEach(["problem.standardise", "problem.bias", "problem.scale"], key => tree.Take(key));
        if (Catalogue.Of<GossipOptions>().All(choice => choice.Name != method))
            tree.Take("record.state");
    }
}
