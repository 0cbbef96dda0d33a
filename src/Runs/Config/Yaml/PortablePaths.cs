using System.Text.RegularExpressions;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Config.Yaml;

/// <summary>
/// Absolute paths in stored files. Such files are passed on, so <c>/home/ada/rows.csv</c> is stored as <c>$here/../../rows.csv</c>.
/// Reading gives the absolute path back letter by letter. A plain relative path would not do: digests and checkpoints compare the texts of keys.
/// </summary>
internal static partial class PortablePaths
{
    /// <summary>Stands for the folder of the file.</summary>
    public const string Here = "$here/";

    /// <summary>A value whose absolute paths begin at a folder.</summary>
    public static string Store(string value, string folder) => Absolute().Replace(value, match => StorePath(match.Value, folder));

    /// <summary>The value that <see cref="Store(string, string)"/> was given.</summary>
    public static string Restore(string value, string folder) =>
        Stored().Replace(value, match => WithSeparator(Path.GetFullPath(Path.Combine(folder, match.Groups["up"].Value))));

    /// <summary>The text of a file that is to stand in a folder.</summary>
    public static string Store(YamlMappingNode tree, string folder)
    {
        string text = YamlText.Of(tree);
        YamlMappingNode copy = (YamlMappingNode)Document.Load(text, "the stored file");
        HashSet<YamlNode> installed = new(InstalledPrograms(copy, folder), ReferenceEqualityComparer.Instance);
        return Rewrite(copy, word => installed.Contains(word) ? word.Value! : Store(word.Value!, folder)) ? YamlText.Of(copy) : text;
    }

    /// <summary>Makes the stored paths of a file in a folder absolute again.</summary>
    public static void Restore(YamlNode tree, string folder) => Rewrite(tree, word => Restore(word.Value!, folder));

    private static string StorePath(string path, string folder)
    {
        if (!Directory.Exists(TopFolder().Match(path).Value))
            return path;
        string up = "";
        for (string? above = Whole(folder); above is not null; above = Path.GetDirectoryName(above), up += "../")
        {
            if (path.StartsWith(WithSeparator(above), StringComparison.Ordinal))
                return Here + up + path[WithSeparator(above).Length..];
        }
        return path;
    }

    /// <summary>Programs such as <c>/usr/bin/python3</c>, which share no folder with the run. They are found wherever the run is moved.</summary>
    private static IEnumerable<YamlNode> InstalledPrograms(YamlMappingNode tree, string folder) =>
        tree
            .AllNodes.OfType<YamlMappingNode>()
            .Select(section => section.Children.TryGetValue("command", out YamlNode? command) ? command : null)
            .Select(command => command is YamlSequenceNode words ? words.Children.FirstOrDefault() : command)
            .OfType<YamlScalarNode>()
            .Where(program => TopFolder().Match(program.Value!).Value != TopFolder().Match(WithSeparator(Whole(folder))).Value);

    /// <summary>Replaces the values of a tree, and says whether any has changed.</summary>
    private static bool Rewrite(YamlNode node, Func<YamlScalarNode, string> replace)
    {
        if (node is YamlScalarNode { Value: { } before } word)
            return (word.Value = replace(word)) != before;
        IEnumerable<YamlNode> values = (node as YamlMappingNode)?.Children.Values ?? (node as YamlSequenceNode)?.Children ?? [];
        return values.Aggregate(false, (hasChanged, value) => Rewrite(value, replace) | hasChanged);
    }

    private static string Whole(string folder) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));

    private static string WithSeparator(string folder) =>
        Path.EndsInDirectorySeparator(folder) ? folder : folder + Path.DirectorySeparatorChar;

    /// <summary>A path is a whole value, an item after a comma, or what follows <c>--option=</c>. It has a folder below the root.</summary>
    [GeneratedRegex(@"(?<=^|[,=]|[,:] )(/|[A-Za-z]:\\)[^,/\\]+[/\\][^,]*")]
    private static partial Regex Absolute();

    [GeneratedRegex(@"(?<=^|[,=]|[,:] )\$here/(?<up>(\.\./)*)")]
    private static partial Regex Stored();

    [GeneratedRegex(@"^(/|[A-Za-z]:\\)[^/\\]+")]
    private static partial Regex TopFolder();
}
