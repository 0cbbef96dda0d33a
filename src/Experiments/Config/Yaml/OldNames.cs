using Gossip.Core;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Yaml;

/// <summary>Keys and words of earlier versions: files may still have them, and they are read as those that took their place.</summary>
internal static class OldNames
{
    private static ILookup<string, KnownKey> Keys => Catalogue.Derive(static () => KnownKey.All.Where(known => known.Key.Facts.Also is not null).DistinctBy(known => known.Path).ToLookup(known => KnownKey.Join(known.Section, known.Key.Facts.Also!)));

    private static Dictionary<(string, string), string> Words => Catalogue.Derive(static () => KnownKey.All.SelectMany(known => known.Key.Renamed.Select(word => ((known.Path, word.Then), word.Now))).Distinct().ToDictionary());

    /// <summary>The path of a key, in words of today; one that several choices took over stays as it is until it is known which of them is made.</summary>
    public static string Path(string path) => Path(path, _ => false);

    /// <summary>All keys of today that a path may mean: one as a rule, several where choices took an old one over.</summary>
    public static IEnumerable<string> Meanings(string path) => path.Split('.').Aggregate((IEnumerable<string>)[""], (sections, key) =>
        sections.SelectMany(section => Keys[KnownKey.Join(section, key)].Select(known => known.Path).DefaultIfEmpty(KnownKey.Join(section, key))));

    /// <summary>The same of a flat list of keys and their values.</summary>
    public static SortedDictionary<string, string> Of(IReadOnlyDictionary<string, string> settings) => new(settings.ToDictionary(
        pair => Path(pair.Key, settings.Values.Contains), pair => Word(Path(pair.Key), pair.Value)), StringComparer.Ordinal);

    /// <summary>Puts today's words into a file.</summary>
    /// <param name="document">The file.</param>
    /// <param name="tree">A section of it.</param>
    /// <param name="isWhole">Whether all changes are made, so that choices stand.</param>
    /// <param name="section">The section's path.</param>
    public static void Replace(Document document, YamlMappingNode tree, bool isWhole, string section = "")
    {
        foreach ((YamlNode name, YamlNode value) in tree.Children.ToList())
        {
            if (name is not YamlScalarNode { Value: { } old }) continue;
            string key = Name(section, old, word => isWhole && tree.Children.Values.Any(beside => beside is YamlScalarNode scalar && scalar.Value == word)), path = KnownKey.Join(section, key);
            if (key != old) Rename(document, tree, old, key, path);
            if (value is YamlMappingNode inner) Replace(document, inner, isWhole, path);
            else if (value is YamlScalarNode { Value: { } word } scalar) scalar.Value = Word(path, word);
        }
    }

    /// <summary>Where a key has both names, the later change holds, and within one text the name that has a value.</summary>
    private static void Rename(Document document, YamlMappingNode tree, string old, string key, string path)
    {
        YamlScalarNode name = new(key), was = new(old);
        YamlNode value = tree.Children[was];
        tree.Children.Remove(was);
        if (tree.Children.TryAdd(name, value)) return;
        YamlNode present = tree.Children[name];
        int later = document.ChangeOf(value).CompareTo(document.ChangeOf(present));
        if (later > 0 || later == 0 && Section.IsBlank(present)) tree.Children[name] = value;
        else if (later == 0 && !Section.IsBlank(value)) document.Wrong(value, path, $"either {key} or {old}: they mean the same");
    }

    private static string Path(string path, Func<string, bool> isChosen) =>
        path.Split('.').Aggregate("", (section, key) => KnownKey.Join(section, Name(section, key, isChosen)));

    /// <summary>A key's name; where several choices took an old one over, that of the choice which is made.</summary>
    private static string Name(string section, string key, Func<string, bool> isChosen) => Keys[KnownKey.Join(section, key)].ToList() switch
    {
        [] => key,
        [var only] => only.Key.Name,
        var several => several.Find(known => isChosen(known.Owner.Name))?.Key.Name ?? key,
    };

    private static string Word(string path, string word) => Words.GetValueOrDefault((path, word), word);
}
