using Gossip.Experiments.Config.Yaml;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Yaml;

// Reading a file again without a key that has no effect. IgnoredKeys decides which keys these are.
public sealed partial class Document
{
    private readonly List<(string Path, string Expected)> _refusals = [];
    private readonly List<(string Path, YamlNode Value)> _ignored = [];

    /// <summary>One sentence for each ignored key.</summary>
    internal List<string> Notes { get; } = [];

    /// <summary>Whether the file is the experiment.yaml of a run of the first release.</summary>
    internal bool IsResolvedByFirstRelease { get; private set; }

    /// <summary>Whether a key's value was refused with a text that contains <paramref name="reason"/>.</summary>
    internal bool Refuses(string path, string reason) =>
        _refusals.Any(refusal => refusal.Path == path && refusal.Expected.Contains(reason, StringComparison.Ordinal));

    /// <summary>Whether a key has its value from the file, and not from <c>--set</c>.</summary>
    internal bool IsFromFile(string path) => Find(_tree, path) is { } value && ChangeOf(value) == 0;

    /// <summary>The same file without a key, not read yet.</summary>
    internal Document Without(IgnoredKey key)
    {
        Document fresh = With([]);
        fresh.Ignore(key);
        return fresh;
    }

    /// <summary>The first release wrote these three defaults into every resolved file, two of them under names that it alone wrote.</summary>
    private static bool HasDefaultsOfFirstRelease(YamlMappingNode tree) =>
        tree.Children.ContainsKey("folder")
        && tree.Children.TryGetValue("cluster", out YamlNode? cluster)
        && cluster is YamlMappingNode { Children: var keys }
        && keys.ContainsKey("unit")
        && keys.ContainsKey("least-unit");

    /// <summary>The section that holds the last key of a path. A section in one word is expanded.</summary>
    private static YamlMappingNode SectionOf(YamlMappingNode tree, string[] keys)
    {
        foreach (string key in keys[..^1])
        {
            tree.Children.TryGetValue(key, out YamlNode? child);
            if (child is not YamlMappingNode section)
            {
                section = child is null || Section.IsNull(child) ? [] : new YamlMappingNode(new YamlScalarNode(ShortForm), child);
                tree.Children[key] = section;
            }
            tree = section;
        }
        return tree;
    }

    private void Ignore(IgnoredKey key)
    {
        Repeat(fresh => fresh.Ignore(key));
        foreach (string path in key.Along.Prepend(key.Path))
        {
            string[] keys = path.Split('.');
            YamlMappingNode section = SectionOf(_tree, keys);
            string name = !section.Children.ContainsKey(keys[^1]) && Section.ShortKeys.Contains(keys[^1]) ? ShortForm : keys[^1];
            if (!section.Children.Remove(name, out YamlNode? value))
                continue;
            Notes.Add($"{Place(value, path)} is ignored: {key.Reason}");
            _ignored.Add((path, value));
            if (key.Instead is not null && path == key.Path)
                section.Add(keys[^1], key.Instead);
        }
    }

    /// <summary>Makes an edit part of every further reading of this file.</summary>
    private void Repeat(Action<Document> edit)
    {
        Func<IEnumerable<Change>, Document> parse = With;
        With = more =>
        {
            Document fresh = parse(more);
            edit(fresh);
            return fresh;
        };
    }

    /// <summary>Puts the ignored keys back into the resolved file, with which checkpoints are compared. A section may contain a key that was ignored before it.</summary>
    private void KeepIgnored()
    {
        foreach ((string path, YamlNode value) in Enumerable.Reverse(_ignored))
        {
            string[] keys = path.Split('.');
            if (value is YamlMappingNode section && section.Children.Remove(ShortForm, out YamlNode? word))
                section.Add("kind", word);
            SectionOf(_resolved, keys).Children[keys[^1]] = value;
        }
    }

    /// <summary>A resumed run rewrites its file. The names that mark a file of the first release stay, and with them its meaning.</summary>
    private void KeepMarksOfFirstRelease()
    {
        if (
            !IsResolvedByFirstRelease
            || !_resolved.Children.TryGetValue("cluster", out YamlNode? node)
            || node is not YamlMappingNode cluster
        )
            return;
        foreach ((string then, string now) in ((string, string)[])[("unit", "time-scale"), ("least-unit", "min-time-scale")])
        {
            if (cluster.Children.Remove(now, out YamlNode? value))
                cluster.Children[then] = value;
        }
    }
}
