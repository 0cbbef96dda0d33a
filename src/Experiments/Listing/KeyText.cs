using System.Globalization;
using System.Reflection;
using System.Text;
using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Methods.Online;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Experiments.Listing;

/// <summary>Keys with their defaults and meanings, as lines of a file.</summary>
internal static class KeyText
{
    private const int Indent = 28, Width = 150;

    private static readonly SortedDictionary<string, string> s_usual = Experiment.Parse("problem: { data: shards }\ngraph: ring:16", "null").Source.Values();

    /// <summary>Every key of an experiment file: docs/reference/experiment.yaml.</summary>
    public static string Reference()
    {
        StringBuilder text = new("""
            # Every key of an experiment file, with its default. A key that is null here has no value unless you give one.
            # Only `problem.data` (or `problem.command`) is required.
            # The values are those of a table on a graph. Comments give the defaults of `purpose: paper`; see docs/reference/defaults.md.
            # Unknown keys are errors. `--set key.path=value` overrides a key from the command line.
            # A section with a short form may be one word: `method: dadao` is `method: { name: dadao }`.
            # `gossip list --keys` wrote this file.


            """);
        AddSection(text, "", "");
        return text.ToString();
    }

    /// <summary>The keys of a section, and all below them.</summary>
    public static void AddSection(StringBuilder text, string section, string indent)
    {
        string family = "";
        foreach (IGrouping<string, KnownKey> same in KnownKey.All.Where(known => known.Section == section && !known.IsGroup).GroupBy(known => known.Path))
        {
            bool isSection = KnownKey.All.Any(known => known.Section == same.Key);
            if (section == "" && isSection) text.Append('\n');
            KnownKey first = same.First();
            string owners = same.Select(known => known.Key.Facts.Meaning).Distinct().Count() == 1 ? Family([.. same]) ?? "" : "";
            if (owners != "" && owners != family) text.Append(CultureInfo.InvariantCulture, $"{indent}# for {owners}:\n");
            family = owners;
            string value = isSection ? "" : Usual(same.Key);
            AddLine(text, $"{indent}{first.Key.Name}: {value}", string.Join(" | ", same.Where(known => known.Key.Facts.Meaning != "").GroupBy(known => known.Key.Facts.Meaning).Select(alike => Meaning([.. alike], value, family))));
            if (first.Word != first.Path) AddLine(text, $"{indent}  {first.Word[(same.Key.Length + 1)..]}: {Usual(first.Word)}", string.Join(" | ", first.Key.Options!));
            AddSection(text, same.Key, indent + "  ");
        }
    }

    /// <summary>The default of a key, also where one word stands for its section.</summary>
    private static string Usual(string path) =>
        s_usual.GetValueOrDefault(path)
        ?? Section.ShortKeys.Where(word => path.EndsWith($".{word}", StringComparison.Ordinal))
            .Select(word => s_usual.GetValueOrDefault(path[..^(word.Length + 1)]))
            .Concat(Section.ShortKeys.Select(word => s_usual.GetValueOrDefault($"{path}.{word}")))
            .FirstOrDefault(value => value is not null)
        ?? "null";

    /// <summary>A key with what it means, over several lines where it is long.</summary>
    public static void AddLine(StringBuilder text, string key, string meaning)
    {
        string line = $"{key.TrimEnd(),-Indent + 1} #";
        foreach (string word in meaning.Split(' '))
        {
            if (line.Length + word.Length >= Width)
            {
                text.Append(line).Append('\n');
                line = $"{"",-Indent}#  ";
            }
            line += $" {word}";
        }
        text.Append(line).Append('\n');
    }

    /// <summary>What a key means, with the words that it takes.</summary>
    public static string Meaning(Key key) =>
        key.Options is { } options && !key.Facts.Meaning.Contains('|', StringComparison.Ordinal) ? $"{key.Facts.Meaning}: {string.Join(" | ", options)}" : key.Facts.Meaning;

    /// <summary>The same of a key that several choices have, with whose it is, and with its default where that does not stand before it.</summary>
    private static string Meaning(KnownKey[] alike, string shown, string family)
    {
        Key key = alike[0].Key;
        string usual = key.IsNeeded && shown == "null" ? " (required)"
            : shown == "null" && key.Usual is { } all && alike.All(known => known.Key.Usual == all) && !key.Facts.Meaning.Contains("default", StringComparison.Ordinal) ? $"; default {all}" : "";
        return $"{Owners(alike, family)}{(alike[0].Beside is { } beside ? $"({beside}) " : "")}{(shown == "" ? key.Facts.Meaning : Meaning(key))}{usual}";
    }

    /// <summary>Whose a key is; nothing where the line above says it, and for keys of a section.</summary>
    private static string Owners(KnownKey[] alike, string above)
    {
        if (Family(alike) is { } family) return family == above ? "" : $"for {family}: ";
        string[] owners = [.. alike.Select(known => known.Owner.Name).Where(name => name != "").Distinct()];
        return owners.Length == 0 ? "" : $"{string.Join(", ", owners)}: ";
    }

    /// <summary>The kind of method whose every choice has these keys; null where there is none.</summary>
    private static string? Family(KnownKey[] alike) => ((Type[])[typeof(LearnerOptions), typeof(ServerOptions)])
        .FirstOrDefault(type => alike.All(known => type.IsAssignableFrom(known.Owner.Type)) && Catalogue.Of(type).Count == alike.Select(known => known.Owner.Name).Distinct().Count())
        ?.GetCustomAttribute<ChoiceAttribute>()!.Name;
}
