using Gossip.Runs.Stored;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Config.Yaml;

// Reading a file with the defaults that were stored for it.
internal sealed partial class Document
{
    /// <summary>The place of a value that comes from what is stored, and not from the user.</summary>
    internal const string StoredPlace = "the stored run";

    /// <summary>What the file has as a stored one.</summary>
    internal StoredFile Stored { get; private set; } = null!;

    /// <summary>The stored defaults of keys. They hold where a key is open, and has another default today.</summary>
    internal Dictionary<string, string> Kept { get; private set; } = [];

    /// <summary>The keys for which they hold.</summary>
    internal IEnumerable<Change> KeptKeys =>
        _changed.Values.Select(origin => origin.Change).Where(change => change.Place == StoredPlace).Distinct();

    /// <summary>Whether a migration has removed a key.</summary>
    internal bool LacksKeys { get; private set; }

    /// <summary>The same file with further stored defaults, not read yet.</summary>
    internal Document Keeping(IReadOnlyDictionary<string, string> defaults) =>
        Edited(fresh => fresh.Kept = defaults.UnionBy(fresh.Kept, each => each.Key).ToDictionary());

    /// <summary>The same file with an edit that every further reading repeats, not read yet.</summary>
    internal Document Edited(Action<Document> edit)
    {
        Document fresh = With([]);
        fresh.Edit(edit);
        return fresh;
    }

    /// <summary>Takes a key out of the file, and its section if that has no other.</summary>
    internal void Remove(string path)
    {
        LacksKeys = true;
        if (_tree.Take(path) is null && WordOf(path) is not null)
            _ = _tree.Take($"{SectionOf(path)}.{ShortForm}") ?? _tree.Take(SectionOf(path));
        if (_tree.At(SectionOf(path)) is YamlMappingNode { Children.Count: 0 })
            _tree.Take(SectionOf(path));
    }

    /// <summary>Whether the user has left a key to its default, be that today's or a stored one.</summary>
    internal bool IsOpen(string path) =>
        (_tree.At(path) ?? WordOf(path)) is not { } value || Section.IsBlank(value) || IsKept(path) || IsDefaultNode(value, path);

    /// <summary>Whether a key has a stored default in the place of today's.</summary>
    internal bool IsKept(string path) =>
        _tree.At(path) is { } value && OriginOf(value) is { Place: StoredPlace } change && change.Path == path;

    /// <summary>Whether a key has its value from the file, and not from <c>--set</c>.</summary>
    internal bool IsFromFile(string path) => (_tree.At(path) ?? WordOf(path)) is { } value && OriginOf(value) is null;

    /// <summary>The word that a section such as <c>method</c> chooses, in any of its forms; null for none.</summary>
    internal string? ChoiceAt(string path) =>
        (_tree.At(path) ?? WordOf(path)) is YamlScalarNode word && !Section.IsNull(word) ? word.Value : null;

    private static string SectionOf(string path) => path[..Math.Max(0, path.LastIndexOf('.'))];

    private Change? OriginOf(YamlNode value) => _changed.GetValueOrDefault(value)?.Change;

    private bool IsDefaultNode(YamlNode value, string path) =>
        OriginOf(value) is { } change
        && change.Place == PlaceOfDefault(change.Path)
        && $"{path}.".StartsWith($"{change.Path}.", StringComparison.Ordinal);

    /// <summary>The one word that stands for a key and its section, as <c>ring:8</c> in <c>graph: ring:8</c>; null for none.</summary>
    private YamlNode? WordOf(string path)
    {
        string section = SectionOf(path);
        string? key = _sections.Find(each => each.Path == section)?.ShortKey;
        bool isShort = key is null ? Section.ShortKeys.Any(word => path == $"{section}.{word}") : path == $"{section}.{key}";
        return isShort
            ? _tree.At(section) is YamlMappingNode
                ? _tree.At($"{section}.{ShortForm}")
                : _tree.At(section)
            : null;
    }

    /// <summary>Makes an edit now, and in every further reading of this file.</summary>
    private void Edit(Action<Document> edit)
    {
        edit(this);
        Func<IEnumerable<Change>, Document> parse = With;
        With = more =>
        {
            Document fresh = parse(more);
            fresh.Edit(edit);
            return fresh;
        };
    }
}
