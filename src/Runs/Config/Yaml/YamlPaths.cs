using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Config.Yaml;

/// <summary>Reaches into a tree by a path such as <c>problem.split.kind</c>.</summary>
internal static class YamlPaths
{
    extension(YamlMappingNode tree)
    {
        /// <summary>What stands at a path; null for nothing.</summary>
        public YamlNode? At(string path)
        {
            YamlNode? node = tree;
            foreach (string key in path.Split('.'))
                node = node is YamlMappingNode section && section.Children.TryGetValue(key, out YamlNode? child) ? child : null;
            return node;
        }

        /// <summary>The one word at a path; null for anything else.</summary>
        public string? WordAt(string path) => (tree.At(path) as YamlScalarNode)?.Value;

        /// <summary>Removes what stands at a path, and returns it.</summary>
        public YamlNode? Take(string path)
        {
            int last = path.LastIndexOf('.');
            YamlNode? taken = tree.At(path);
            ((last < 0 ? tree : tree.At(path[..last])) as YamlMappingNode)?.Children.Remove(path[(last + 1)..]);
            return taken;
        }
    }
}
