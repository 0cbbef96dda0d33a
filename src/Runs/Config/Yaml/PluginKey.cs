using Gossip.Core;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Config.Yaml;

/// <summary>The key <c>plugins</c> of experiments and sweeps. What it names is loaded before the rest of the file is read, which may use it.</summary>
internal static class PluginKey
{
    public const string Name = "plugins";

    /// <summary>Loads what a file names; a sweep also has the plug-ins of the experiment in it.</summary>
    public static IReadOnlyList<Plugin> Load(Document document, YamlMappingNode tree)
    {
        string folder = tree.Children.TryGetValue("folder", out YamlNode? said) && said is YamlScalarNode { Value: { } own } ? own : ".";
        folder = Path.GetFullPath(folder, Path.GetDirectoryName(Path.GetFullPath(document.Name))!);
        List<Plugin> loaded = [];
        // what is no name is refused where the key is read
        foreach (YamlScalarNode item in ItemsOf(tree).OfType<YamlScalarNode>().Where(item => !string.IsNullOrEmpty(item.Value)))
        {
            (string path, string place) = (Path.GetFullPath(item.Value!, folder), document.Place(item, Name));
            loaded.Add(File.Exists(path) ? Plugin.Load(path, place) : throw InputException.At(place, $"'{item.Value}', which is not a file in {folder}", "a .NET library (.dll) or a C# file (.cs)"));
        }
        return tree.Children.TryGetValue("experiment", out YamlNode? inner) && inner is YamlMappingNode experiment ? [.. loaded, .. Load(document, experiment)] : loaded;
    }

    /// <summary>What a file names with more names: nobody can take a plug-in away, since the rest of the file may use it.</summary>
    public static YamlSequenceNode With(YamlMappingNode tree, YamlNode more)
    {
        YamlNode[] items = [.. ItemsOf(tree)];
        return new([.. items, .. ItemsOf(more).Where(item => !items.Contains(item))]);
    }

    private static IEnumerable<YamlNode> ItemsOf(YamlMappingNode tree) => tree.Children.TryGetValue(Name, out YamlNode? node) ? ItemsOf(node) : [];

    private static IEnumerable<YamlNode> ItemsOf(YamlNode node) => node is YamlSequenceNode list ? list.Children : Section.IsNull(node) ? [] : [node];
}
