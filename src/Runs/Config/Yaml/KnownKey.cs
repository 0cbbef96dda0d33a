using Gossip.Core;
using Gossip.Experiments;

namespace Gossip.Runs.Config.Yaml;

/// <summary>A key that an experiment file can have.</summary>
/// <param name="Section">The section where it stands; empty for the file itself.</param>
/// <param name="Key">The key.</param>
/// <param name="Owner">The choice, or the section, that it is a key of.</param>
/// <param name="Beside">What has to stand beside it; null where nothing has.</param>
internal sealed record KnownKey(string Section, Key Key, Entry Owner, string? Beside)
{
    /// <summary>All of them, sections before what is in them.</summary>
    public static IReadOnlyList<KnownKey> All => Catalogue.Derive<IReadOnlyList<KnownKey>>(static () => [.. Below("", Catalogue.Section(typeof(Experiment)))]);

    /// <summary>Their paths.</summary>
    public static IReadOnlyCollection<string> Paths => Catalogue.Derive<IReadOnlyCollection<string>>(static () => [.. All.Where(known => !known.IsGroup).SelectMany(known => (string[])[known.Path, known.Word]).Distinct()]);

    /// <summary>Where it stands: <c>problem.l2</c>.</summary>
    public string Path => Join(Section, Key.Name);

    /// <summary>Where the word stands that chooses, if it is a choice: <c>method.name</c>.</summary>
    public string Word => Key.Choices.Count == 0 || Key.Facts.IsFlat || Inner.Count == 0 ? Path : $"{Path}.{Key.Facts.Word ?? "name"}";

    /// <summary>Whether it is no key itself but stands for some beside it.</summary>
    public bool IsGroup => Key.Facts.IsFlat && Key.Choices.Count == 0;

    /// <summary>What has keys below it; nothing where a word or a list says all.</summary>
    private IReadOnlyList<Entry> Inner => Key.Inner.All(entry => entry.Keys.Count == 0 || entry.IsOfNumbers) ? [] : Key.Inner;

    /// <summary>Whether a value is the default of the key at a path.</summary>
    public static bool IsUsual(string path, string value) => All.Any(known => (known.Path == path || known.Word == path) && known.Key.Usual == value);

    /// <summary>The path of a key in a section.</summary>
    public static string Join(string section, string key) => section == "" ? key : $"{section}.{key}";

    private static IEnumerable<KnownKey> Below(string section, Entry entry, string? beside = null) => entry.Keys.SelectMany(key =>
    {
        KnownKey known = new(section, key, entry, key.Facts.Beside ?? beside);
        return known.Inner.SelectMany(inner => key.Facts.IsFlat ? Below(section, inner, known.Beside) : Below(known.Path, inner)).Prepend(known);
    });
}
