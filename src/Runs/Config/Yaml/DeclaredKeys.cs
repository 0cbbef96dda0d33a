using Gossip.Core;

namespace Gossip.Runs.Config.Yaml;

/// <summary>The scopes and defaults of a document's keys, by their paths.</summary>
internal sealed class DeclaredKeys(IReadOnlyList<Section> sections)
{
    private readonly ILookup<string, Key> _keys = sections
        .SelectMany(section => section.Owners.SelectMany(owner => owner.Keys), (section, key) => new { section, key })
        .ToLookup(each => KnownKey.Join(each.section.Path, each.key.Name), each => each.key);

    /// <summary>The scope that a key declares, or else the nearest section around it.</summary>
    public KeyScope ScopeOf(string path)
    {
        for (path = LongForm(path); path.Length > 0; path = SectionOf(path))
            if (_keys[path].FirstOrDefault(key => key.Facts.Scope != KeyScope.Inherited) is { } declaring)
                return declaring.Facts.Scope;
        return KeyScope.Shared;
    }

    public bool IsDefault(string path, string value) => _keys[LongForm(path)].Concat(_keys[ShortForm(path)]).Any(key => key.Usual == value);

    /// <summary>Whether a key belongs beside the other keys of the document, given or not.</summary>
    public bool Applies(string path) =>
        sections.Any(section => section.Path == SectionOf(path) && section.Applying.Contains(path.Split('.')[^1]));

    /// <summary>The one path of a key that has two: <c>method</c> also for <c>method.name</c>.</summary>
    public string ShortForm(string path) => LongForm(SectionOf(path)) == path ? SectionOf(path) : path;

    /// <summary>The other path of such a key: <c>method.name</c> also for <c>method</c>.</summary>
    public string LongForm(string path) =>
        sections.FirstOrDefault(section => section.Path == path)?.ShortKey is { } word ? $"{path}.{word}" : path;

    private static string SectionOf(string path) => path[..Math.Max(0, path.LastIndexOf('.'))];
}
