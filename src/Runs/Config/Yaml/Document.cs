using System.Globalization;
using System.Text.Json;
using Gossip.Core;
using Gossip.Runs.Resolving;
using Gossip.Runs.Stored;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Config.Yaml;

/// <summary>
/// An experiment file while it is being read: the tree with its line numbers, what <c>--set</c> changed in it, the
/// mistakes found so far, and the same tree again as it was understood, defaults filled in.
/// </summary>
/// <remarks>
/// Readers never throw for a user's mistake; they note it and return a stand-in, so that a misspelt key is told as
/// such and not as the absence of the right one. <see cref="Check"/> throws the most telling mistake.
/// </remarks>
internal sealed partial class Document
{
    /// <summary>Marks the scalar that stood where <c>--set</c> needed a section: <c>method: dadao</c> with <c>--set method.chi1=2</c>.</summary>
    internal const string ShortForm = "";

    private readonly Dictionary<YamlNode, Origin> _changed = new(ReferenceEqualityComparer.Instance);
    private readonly List<string> _unknown = [], _wrong = [], _missing = [];
    private readonly List<Section> _sections = [];
    private readonly YamlMappingNode _tree;
    private readonly YamlMappingNode _resolved = [];

    private Document(string name, YamlMappingNode tree)
    {
        (Name, _tree) = (name, tree);
        Root = Open("", _tree, _resolved);
    }

    /// <summary>The file's name as the user gave it.</summary>
    public string Name { get; }

    /// <summary>The whole file.</summary>
    public Section Root { get; }

    /// <summary>What its words have chosen so far: what belongs beside a method of one kind does not belong beside all.</summary>
    internal List<object> Chosen { get; } = [];

    /// <summary>The experiment that was read from it, which tells copies with other values from it; null before that.</summary>
    internal object? AsRead { get; set; }

    /// <summary>What the user should know of the keys, a sentence each.</summary>
    internal List<string> Notes { get; } = [];

    /// <summary>The keys whose values are wrong, each with what was expected.</summary>
    internal List<(string Path, string Expected)> Refusals { get; } = [];

    /// <summary>The defaults that were computed when the experiment was set up.</summary>
    internal DerivedValues Derived { get; } = new();

    /// <summary>The plug-ins that it names.</summary>
    internal IReadOnlyList<Plugin> Plugins { get; private set; } = [];

    /// <summary>Their hashes by the names of their files; null where there are none.</summary>
    internal IReadOnlyDictionary<string, string>? PluginHashes => Plugins.Count == 0 ? null : Plugins.DistinctBy(plugin => plugin.Hash).GroupBy(plugin => Path.GetFileName(plugin.Path))
        .ToDictionary(same => same.Key, same => string.Join(", ", same.Select(plugin => plugin.Hash)));

    /// <summary>The same file with further changes, not read yet.</summary>
    internal Func<IEnumerable<Change>, Document> With { get; private set; } = null!;

    /// <summary>The defaults that depend on other keys or on the rows; null before they are resolved.</summary>
    internal IReadOnlyList<Default>? Defaults { get; private set; }

    /// <summary>What is known of the rows. All further readings of this file share it.</summary>
    internal Survey Survey { get; set; } = new();

    /// <summary>The same file with further such defaults, not read yet. <see cref="With"/> leaves them all open again.</summary>
    internal Document WithDefaults(IEnumerable<Default> more)
    {
        Default[] defaults = [.. Defaults ?? [], .. more];
        Document filled = With(defaults.Select(each => Default(each.Key, each.Value)));
        (filled.With, filled.Defaults) = (With, defaults);
        return filled;
    }

    /// <summary>Reads YAML; <paramref name="name"/> is what mistakes are told under.</summary>
    public static Document Parse(string text, string name, IEnumerable<string>? changes = null) =>
        Parse(text, name, (changes ?? []).Select(Change.OfOption));

    /// <summary>The same with changes from anywhere; of the section <paramref name="inside"/> of the file alone where that is given.</summary>
    internal static Document Parse(string text, string name, IEnumerable<Change> changes, string? inside = null)
    {
        YamlNode root = Load(text, name);
        if (text.Contains(PortablePaths.Here, StringComparison.Ordinal)) PortablePaths.Restore(root, Path.GetDirectoryName(Path.GetFullPath(name))!);
        if (inside is not null && root is YamlMappingNode around && around.At(inside) is { } section)
        {
            _ = StoredFile.Open(around, name);
            root = section;
        }
        if (root is YamlScalarNode { Value: null or "" }) root = new YamlMappingNode();
        if (root is not YamlMappingNode tree)
            throw InputException.At($"{name}:{root.Start.Line}", Describe(root), "keys with values, such as 'graph: ring:16'");
        tree.Children.Remove(DerivedValues.Section);
        Document document = new(name, tree);
        document.With = more =>
        {
            Document fresh = Parse(text, name, [.. changes, .. more], inside);
            fresh.Survey = document.Survey;
            return fresh;
        };
        document.Stored = StoredFile.Open(tree, name);
        document.Kept = StoredFile.ValuesIn(document.Stored.Defaults);
        IEnumerable<Change> given = Plugin.Given.Select(path => new Change(PluginKey.Name, JsonSerializer.Serialize(path), "--plugin"));
        foreach (Change change in given.Concat(changes)) document.Set(change);
        document.Stored.DropEarlierKey(document);
        document.Plugins = PluginKey.Load(document, tree);
        return document;
    }

    /// <summary>Throws the first mistake: unknown keys before wrong values before missing keys.</summary>
    public void Check()
    {
        CheckNames();
        foreach (string message in _wrong.Concat(_missing)) throw new InputException(message);
        foreach (Section section in Enumerable.Reverse(_sections)) section.Collapse();
    }

    /// <summary>Throws the first unknown key.</summary>
    internal void CheckNames()
    {
        foreach (Section section in _sections) section.NoteUnknownKeys();
        foreach (string message in _unknown) throw new InputException(message);
    }

    /// <summary>The file as it was understood: every value that was read, and every default.</summary>
    public string Resolved() => YamlText.Of(_resolved);

    /// <summary>The same without absolute paths, to stand in a folder.</summary>
    internal string ResolvedFor(string folder) => PortablePaths.Store(_resolved, folder);

    /// <summary>The file as it was given, changes made.</summary>
    internal YamlMappingNode Given => _tree;

    /// <summary>What stands at a key of the file as it was understood.</summary>
    internal YamlNode Understood(string key) => _resolved.Children[key];

    /// <summary>Puts one item of a key's list in the place of the list.</summary>
    internal void Choose(string key, int item) =>
        Edit(document => document._tree.Children[key] = ((YamlSequenceNode)document._tree.Children[key]).Children[item]);

    /// <summary>Whether the user gave a key a value; else it has its default.</summary>
    internal bool IsGiven(string path) => Find(_tree, path) is not null && !IsKept(path);

    /// <summary>A value that the user has not written.</summary>
    internal Change Default(string key, object value) => new(key, Key.Text(value), PlaceOfDefault(key));

    /// <summary>Whether a key has its value from <see cref="Default"/>.</summary>
    internal bool IsDefault(string key) => PlaceOf(key).StartsWith(PlaceOfDefault(key), StringComparison.Ordinal);

    private string PlaceOfDefault(string key) => $"{Name}: the default of {key}";

    /// <summary>Whether a key has a value that is not null.</summary>
    internal bool Has(string path) => Find(_tree, path) is { } value && !Section.IsBlank(value);

    /// <summary>Notes that a key's value is wrong, or that the key is missing.</summary>
    internal void Refuse(string path, string expected)
    {
        string[] keys = path.Split('.');
        keys[..^1].Aggregate(Root, (section, key) => section.Child(key)).Refuse(keys[^1], expected);
    }

    /// <summary>Where a key was given its value, for messages.</summary>
    internal string PlaceOf(string path) => Place(Find(_tree, path), path);

    /// <summary>What stands at a key as it was understood, for messages: <c>'3'</c>.</summary>
    internal string Found(string path) => Find(_resolved, path) is { } node ? Describe(node) : "nothing";

    /// <summary>What stands at a path; the word itself where that is the short form of a section.</summary>
    private static YamlNode? Find(YamlNode? node, string path)
    {
        foreach (string key in path.Split('.')) node = node is YamlMappingNode section ? (section.Children.TryGetValue(key, out YamlNode? child) ? child : null) : node as YamlScalarNode;
        return node;
    }

    /// <summary>The same as a flat list of key paths and values.</summary>
    public SortedDictionary<string, string> Values()
    {
        SortedDictionary<string, string> values = new(StringComparer.Ordinal);
        Flatten("", _resolved);
        return values;

        void Flatten(string path, YamlMappingNode section)
        {
            foreach ((YamlNode name, YamlNode value) in section.Children)
            {
                string key = path + ((YamlScalarNode)name).Value;
                if (value is YamlMappingNode inner) Flatten(key + ".", inner);
                else values[key] = value is YamlSequenceNode list ? string.Join(", ", list.Children) : ((YamlScalarNode)value).Value ?? "";
            }
        }
    }

    /// <summary>What the code declares of the keys that have been read.</summary>
    internal DeclaredKeys Declared => field ??= new(_sections);

    internal Section Open(string path, YamlMappingNode source, YamlMappingNode resolved, string? shortKey = null)
    {
        Section section = new(this, path, source, resolved, shortKey);
        _sections.Add(section);
        return section;
    }

    internal void Unknown(YamlNode node, string path, string message) => _unknown.Add($"{Place(node, path)}: {message}");

    internal void Wrong(YamlNode node, string path, string expected)
    {
        Refusals.Add((path, expected));
        _wrong.Add(InputException.At(Place(node, path), Describe(node), expected).Message);
    }

    internal void Missing(string path, string expected) => _missing.Add($"{Name}: {path}: found nothing, expected {expected}");

    /// <summary>Where a value stands: <c>file.yaml:7: problem.l2</c>, or <c>--set problem.l2</c>, also where <c>--set problem={l2: -1}</c> was given.</summary>
    internal string Place(YamlNode? node, string path) =>
        node is null ? $"{Name}: {path}"
        : !_changed.TryGetValue(node, out Origin? origin) ? $"{Name}:{node.Start.Line}: {path}"
        : !ReferenceEquals(node, origin.Value) && path.StartsWith($"{origin.Change.Path}.", StringComparison.Ordinal)
            ? origin.Change.Place + path[origin.Change.Path.Length..]
        : origin.Change.Place;

    internal static string Describe(YamlNode node) => node switch
    {
        YamlScalarNode { Value: { Length: > 0 } value } => $"'{(value.Length > 60 ? value[..60] + "…" : value)}'",
        YamlScalarNode => "nothing",
        YamlSequenceNode => "a list",
        _ => "a section with keys",
    };

    internal static YamlNode Load(string text, string name)
    {
        YamlStream stream = [];
        try
        {
            stream.Load(new BoundedParser(new Parser(new StringReader(text)), name));
        }
        catch (YamlException error)
        {
            throw new InputException($"{name}:{error.Start.Line}: not valid YAML: {OneLine(error.InnerException?.Message ?? error.Message)}");
        }
        catch (Exception error) when (error is InvalidOperationException or ArgumentException)
        {
            throw new InputException($"{name}: not valid YAML (is a bracket or a quote left open?)");
        }
        if (stream.Documents.Count > 1)
            throw InputException.At($"{name}:{stream.Documents[1].RootNode.Start.Line}", "a second YAML document", "one document");
        return stream.Documents.Count == 0 ? new YamlScalarNode("") : stream.Documents[0].RootNode;
    }

    private static string OneLine(string message) => message.ReplaceLineEndings(" ").Trim();

    private void Set(Change change)
    {
        string[] keys = change.Path.Split('.');
        YamlNode value = Load(change.Value, change.Place);
        if (change.IsTyped) foreach (YamlScalarNode word in value.AllNodes.OfType<YamlScalarNode>()) word.Value = FromHere(word.Value);
        Origin origin = new(change, value);
        foreach (YamlNode node in value.AllNodes) _changed[node] = origin;

        YamlMappingNode at = _tree;
        foreach (string key in keys[..^1]) at = Descend(at, key, origin);
        Put(at, keys[^1], change.Path == PluginKey.Name ? PluginKey.With(at, value) : value, origin);
    }

    /// <summary>A path that somebody typed begins where they are, if there is something; all others begin at the file, as in the file itself.</summary>
    private string? FromHere(string? word)
    {
        if (word is null || !word.AsSpan().ContainsAny('.', '/') || !(File.Exists(word) || Directory.Exists(word))) return word;
        string here = Path.GetFullPath(word);
        return Path.GetFullPath(word, Path.GetDirectoryName(Path.GetFullPath(Name))!) == here ? word : here;
    }

    private YamlMappingNode Descend(YamlMappingNode at, string key, Origin origin)
    {
        at.Children.TryGetValue(key, out YamlNode? child);
        if (child is YamlMappingNode section) return section;
        YamlMappingNode made = [];
        if (child is not null && !Section.IsNull(child)) made.Add(ShortForm, child);
        Put(at, key, made, origin);
        return made;
    }

    private void Put(YamlMappingNode at, string key, YamlNode value, Origin origin)
    {
        YamlScalarNode name = new(key);
        _changed[name] = origin;
        _changed.TryAdd(value, origin);
        at.Children.Remove(name);
        at.Children.Add(name, value);
    }

    /// <summary>Where a node that does not stand in the file came from: a change, and the whole value that it brought.</summary>
    private sealed record Origin(Change Change, YamlNode Value);
}
