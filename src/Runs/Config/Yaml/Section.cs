using System.Globalization;
using Gossip.Core;
using Gossip.Runs.Stored;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Config.Yaml;

/// <summary>
/// A section of an experiment file. Each reader takes one key, notes it as known, writes what it understood to the
/// resolved file and returns it; a key that is absent or null has its default.
/// </summary>
internal sealed class Section
{
    /// <summary>The keys that one word in the place of a section stands for.</summary>
    internal static readonly string[] ShortKeys = ["name", "kind", "spec", "file"];

    private readonly Document _document;
    private readonly YamlMappingNode _source, _resolved;
    private readonly string? _shortKey;
    private readonly HashSet<string> _asked = new(StringComparer.Ordinal), _ofOthers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Section> _inner = new(StringComparer.Ordinal);
    private (YamlMappingNode Parent, string Key)? _collapsesInto;

    internal Section(Document document, string path, YamlMappingNode source, YamlMappingNode resolved, string? shortKey)
    {
        (_document, Path, _source, _resolved, _shortKey) = (document, path, source, resolved, shortKey);
        if (_source.Children.TryGetValue(Document.ShortForm, out YamlNode? scalar))
        {
            _source.Children.Remove(Document.ShortForm);
            if (shortKey is null) _document.Wrong(scalar, path, "a section with keys");
            else if (!_source.Children.ContainsKey(shortKey)) _source.Add(shortKey, scalar);
        }
    }

    /// <summary>What it is a section of.</summary>
    internal Document Document => _document;

    /// <summary>The key that one word in its place stands for; null for none.</summary>
    internal string? ShortKey => _shortKey;

    /// <summary>The types that were made of its keys.</summary>
    internal List<Entry> Owners { get; } = [];

    /// <summary>The keys of these types that belong beside the other keys, given or not.</summary>
    internal HashSet<string> Applying { get; } = new(StringComparer.Ordinal);

    /// <summary>Where it stands in the file: <c>problem.split</c>; empty for the whole file.</summary>
    public string Path { get; }

    /// <summary>The place of a key, for messages: <c>file.yaml:7: problem.l2</c>.</summary>
    public string Place(string key) => _document.Place(_source.Children.TryGetValue(key, out YamlNode? node) ? node : null, PathOf(key));

    /// <summary>Whether the user gave the key a value; a section in which nothing has one is none.</summary>
    public bool Has(string key) => _source.Children.TryGetValue(key, out YamlNode? node) && !IsBlank(node);

    /// <summary>Whether the user gave the key one word instead of a section.</summary>
    public bool IsWord(string key) => Has(key) && _source.Children[key] is YamlScalarNode;

    /// <summary>Whether the user gave the key a list.</summary>
    public bool IsList(string key) => Has(key) && _source.Children[key] is YamlSequenceNode;

    /// <summary>The one value that the user gave the key; null where there is none, or a list or a section.</summary>
    public string? Word(string key) => IsWord(key) ? ((YamlScalarNode)_source.Children[key]).Value : null;

    /// <summary>Puts a value that depends on other keys into the resolved file, and returns it.</summary>
    public string Fill(string key, string value)
    {
        _resolved.Children[key] = new YamlScalarNode(value);
        return value;
    }

    /// <summary>The same with any value; nothing where it is null.</summary>
    internal T? Fill<T>(string key, T? value) where T : struct
    {
        if (value is not null) Fill(key, Key.Text(value));
        return value;
    }

    /// <summary>Puts a tree into the resolved file.</summary>
    internal void Fill(string key, YamlNode value) => _resolved.Children[key] = value;

    /// <summary>Notes a mistake in a value that was readable.</summary>
    public void Refuse(string key, string expected)
    {
        if (_source.Children.TryGetValue(key, out YamlNode? node)) _document.Wrong(node, PathOf(key), expected);
        else _document.Missing(PathOf(key), expected);
    }

    /// <summary>One value; null where there is none, or a wrong one: then the default holds, which stands in the resolved file.</summary>
    internal object? Value(string key, string? usual, in ValueFormat format)
    {
        if (Scalar(key, format.Expected) is not { } node)
        {
            if (usual is not null) Fill(key, usual);
            return null;
        }
        object? value = Read(node, key, format);
        if (value is not null) _resolved.Children[key] = value is string ? new YamlScalarNode(node.Value) { Style = node.Style } : new YamlScalarNode(Key.Text(value));
        return value;
    }

    /// <summary>A list of values of a type, or null where there is none. One value stands for a list of one.</summary>
    internal Array? List(string key, Type type, in ValueFormat format)
    {
        Ask(key);
        if (!Has(key)) return null;
        YamlNode node = _source.Children[key];
        IList<YamlNode> items = (node as YamlSequenceNode)?.Children ?? [node];
        List<object> values = [];
        foreach (YamlNode item in items)
            if (Read(item, key, format with { Expected = $"a list, each {format.Expected}" }) is { } value) values.Add(value);
        _resolved.Children[key] = node is YamlScalarNode ? node : new YamlSequenceNode(items) { Style = SequenceStyle.Flow };
        Array list = Array.CreateInstance(type, values.Count);
        for (int k = 0; k < list.Length; k++) list.SetValue(values[k], k);
        return list;
    }

    /// <summary>Numbers by a node's name or number, as a section <c>{ 3: 0.5 }</c>, or as a list from node 0 on, without names; null where the key is absent.</summary>
    internal IReadOnlyList<KeyValuePair<string?, double>>? ByNode(string key, in ValueFormat format)
    {
        if (!Has(key) || _source.Children[key] is not YamlMappingNode map) return ((double[]?)List(key, typeof(double), format))?.Select(number => KeyValuePair.Create((string?)null, number)).ToArray();
        Ask(key);
        List<KeyValuePair<string?, double>> values = [];
        foreach ((YamlNode name, YamlNode item) in map.Children)
        {
            if ((name as YamlScalarNode)?.Value is not { } node) _document.Wrong(name, PathOf(key), $"{{ node: number }} or a list, each {format.Expected}");
            else if (Read(item, key, format) is double value) values.Add(new(node, value));
        }
        _resolved.Children[key] = new YamlMappingNode(map.Children) { Style = MappingStyle.Flow };
        return values;
    }

    /// <summary>What stands at a key, whatever it is; null where it is absent.</summary>
    internal YamlNode? Node(string key)
    {
        Ask(key);
        if (!Has(key)) return null;
        return _resolved.Children[key] = _source.Children[key];
    }

    /// <summary>All keys of the section, whatever they are called, with what stands there.</summary>
    internal IReadOnlyList<(string Key, YamlNode Value)> Entries()
    {
        List<(string, YamlNode)> entries = [];
        foreach (YamlNode name in _source.Children.Keys)
        {
            string key = (name as YamlScalarNode)?.Value ?? name.ToString();
            _asked.Add(key);
            entries.Add((key, _resolved.Children[name] = _source.Children[name]));
        }
        return entries;
    }

    /// <summary>
    /// A section inside this one; empty where the key is absent. It may be shortened to one word where <paramref name="word"/> says what that
    /// means: <c>method: dadao</c> is <c>method: { name: dadao }</c>.
    /// </summary>
    public Section Child(string key, string? word = null)
    {
        Ask(key);
        if (_inner.TryGetValue(key, out Section? open)) return open;
        YamlMappingNode source = [];
        if (_source.Children.TryGetValue(key, out YamlNode? node) && !IsNull(node))
        {
            if (node is YamlMappingNode mapping) source = mapping;
            else if (node is YamlScalarNode && word is not null) source.Add(word, node);
            else _document.Wrong(node, PathOf(key), word is null ? "a section with keys" : $"a word, or a section with the key '{word}'");
        }
        YamlMappingNode resolved = [];
        _resolved.Children[key] = resolved;
        Section section = _inner[key] = _document.Open(PathOf(key), source, resolved, word);
        section._collapsesInto = (_resolved, key);
        return section;
    }

    internal static bool IsNull(YamlNode node) =>
        node is YamlScalarNode { Style: ScalarStyle.Plain or ScalarStyle.Any, Value: null or "" or "~" or "null" };

    internal static bool IsBlank(YamlNode node) => IsNull(node) || node is YamlMappingNode { Children: { Count: > 0 } inner } && inner.Values.All(IsBlank);

    internal void NoteUnknownKeys()
    {
        foreach (YamlNode name in _source.Children.Keys)
        {
            string key = (name as YamlScalarNode)?.Value ?? name.ToString();
            if (_asked.Contains(key) || _ofOthers.Contains(key)) continue;
            string? now = StoredKeys.InsteadOf(PathOf(key))
                ?? Owners.SelectMany(owner => owner.Keys).FirstOrDefault(own => own.Facts.Also == key)?.Name;
            string hint = now is null ? Nearest.Hint(key, _asked, KnownKey.Paths) : $"; it is now {now}";
            _document.Unknown(name, PathOf(key), $"unknown key '{key}'{(hint != "" ? hint : $", expected one of {string.Join(", ", _asked)}")}");
        }
    }

    internal void Collapse()
    {
        if (_collapsesInto is not { } place) return;
        YamlMappingNode parent = place.Parent;
        if (_resolved.Children.Count == 0) parent.Children.Remove(place.Key);
        else if (_shortKey is not null && _resolved.Children.Count == 1 && _resolved.Children.TryGetValue(_shortKey, out YamlNode? only))
            parent.Children[place.Key] = only;
    }

    private string PathOf(string key) => Path == "" ? key : $"{Path}.{key}";

    private object? Read(YamlNode node, string key, in ValueFormat format)
    {
        string? text = node is YamlScalarNode scalar && !IsNull(node) ? scalar.Value : null;
        object? value = text is null ? null : format.Read(text);
        if (value is not null) return value;
        string? now = StoredKeys.InsteadOf(PathOf(key), text);
        _document.Wrong(node, PathOf(key), now is null ? format.Instead(text) : $"{now}, as it is now called");
        return null;
    }

    private YamlScalarNode? Scalar(string key, string expected)
    {
        Ask(key);
        if (!Has(key)) return null;
        if (_source.Children[key] is YamlScalarNode scalar) return scalar;
        _document.Wrong(_source.Children[key], PathOf(key), expected);
        return null;
    }

    /// <summary>Notes that there are such keys, whether or not they are read.</summary>
    internal void Know(IEnumerable<string> keys) => _asked.UnionWith(keys);

    /// <summary>Notes keys of choices that were not made. They are not unknown, but no message offers them.</summary>
    internal void KnowOfOthers(IEnumerable<string> keys) => _ofOthers.UnionWith(keys);

    /// <summary>Replaces the word at a key by its usual spelling.</summary>
    internal void Respell(string key, Func<string, string> usual)
    {
        if (Word(key) is { } word) ((YamlScalarNode)_source.Children[key]).Value = usual(word);
    }

    private void Ask(string key) => _asked.Add(key);
}
