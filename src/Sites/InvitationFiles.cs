using System.Text;
using Gossip.Core;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Inputs;
using Gossip.Runs.Stored;
using YamlDotNet.RepresentationModel;

namespace Gossip.Sites;

/// <summary>Where an experiment names files: those that an invitation carries, and those that it must not name at all.</summary>
internal static class InvitationFiles
{
    /// <summary>File systems allow 255 bytes, and a file that is being written has a longer name.</summary>
    public const int LongestName = 240;

    public static bool IsPlainName(string name) =>
        name is not ("" or "." or "..")
        && Encoding.UTF8.GetByteCount(name) <= LongestName
        && name[0] != '~'
        && !name.Any(c => c is '/' or '\\' or ':' || char.IsControl(c));

    /// <summary>Takes the files that an experiment names out of a folder. In the tree, each is then called by its name alone.</summary>
    /// <remarks>A compressed file stays compressed, and a plug-in brings the libraries beside it that it uses.</remarks>
    public static Dictionary<string, byte[]> Collect(YamlMappingNode tree, string folder)
    {
        Dictionary<string, byte[]> files = [];
        foreach ((string key, YamlScalarNode word) in Words(tree).Where(each => IsCarried(each.Key)))
        {
            string path = Path.GetFullPath(UserPath.Combine(folder, word.Value!));
            // A command's absolute paths are installed programs, such as the interpreter.
            if (!File.Exists(path) || (IsCommand(key) && Path.IsPathRooted(word.Value)))
                continue;
            bool isLibrary = key == PluginKey.Name && Path.GetExtension(path) == ".dll";
            foreach (string file in isLibrary ? PluginContext.Beside(path).Prepend(path) : [path])
            {
                byte[] content = InputFile.StoredBytes(file, "a file", Invitation.MostBytes) ?? throw Invitation.TooLarge(key);
                string name = Path.GetFileName(file);
                if (!IsPlainName(name) || (files.TryGetValue(name, out byte[]? other) && !other.AsSpan().SequenceEqual(content)))
                    throw InputException.At(key, $"'{word.Value}'", "files with different, plain names");
                files[name] = content;
            }
            word.Value = Path.GetFileName(path);
        }
        return files;
    }

    /// <summary>Removes the keys that name something of one machine, but need not stop an invitation.</summary>
    public static void RemoveLocal(YamlMappingNode tree)
    {
        tree.Children.Remove("folder");
        if (tree.Children.TryGetValue("cluster", out YamlNode? section) && section is YamlMappingNode cluster)
            foreach (YamlNode key in cluster.Children.Keys.Where(key => InvitationKeys.RoleOf($"cluster.{key}") == KeyRole.Local).ToArray())
                cluster.Children.Remove(key);
    }

    /// <summary>The commands, plug-ins and modules of an experiment, each as its key and its words.</summary>
    public static IEnumerable<string> Programs(YamlMappingNode tree) =>
        Words(tree)
            .Where(each => InvitationKeys.RoleOf(each.Key) == KeyRole.Code)
            .GroupBy(each => each.Key, each => each.Word.Value)
            .Select(program => $"{program.Key}: {string.Join(' ', program)}");

    /// <summary>Whether an experiment names plug-ins.</summary>
    public static bool HasPlugins(YamlMappingNode tree) => Words(tree).Any(each => each.Key == PluginKey.Name);

    /// <summary>Refuses keys that are not listed, and files which neither the invitation nor the command line brings.</summary>
    public static void RefuseLocal(YamlMappingNode tree, string place)
    {
        bool hasPlugins = HasPlugins(tree);
        foreach ((string key, YamlScalarNode word) in Words(tree))
        {
            KeyRole? role = InvitationKeys.RoleOf(key);
            if (role is null && !(hasPlugins && InvitationKeys.MayBeOfPlugin(key)))
                throw InputException.At(place, $"the key '{key}'", "only keys that this release of gossip admits in an invitation");
            string value = word.Value!;
            bool leaves =
                value.Contains('/', StringComparison.Ordinal)
                || value.Contains('\\', StringComparison.Ordinal)
                || value[0] == '~'
                || value == "..";
            bool isFraction = double.TryParse(value, System.Globalization.CultureInfo.InvariantCulture, out _);
            if (key is "problem.test" && !isFraction)
                throw InputException.At(
                    $"{place}: {key}",
                    $"'{value}'",
                    "a share of each site's rows, such as 0.2; 'gossip score' tests the model on a file"
                );
            bool isFile = IsCarried(key) || (Path.IsPathRooted(value) && File.Exists(value));
            if (role == KeyRole.Local || (role == KeyRole.Table ? value != SiteNames.OwnTable : leaves && isFile && !IsCommand(key)))
                throw InputException.At(
                    $"{place}: {key}",
                    $"'{value}'",
                    "nothing of one machine: an invitation carries all files but the sites' tables"
                );
        }
    }

    /// <summary>The folder for an invitation's files within a site's output folder. It is never one that has other files of these names.</summary>
    public static string FolderFor(Invitation invitation, string output)
    {
        string usual = Path.Combine(output, "invitation");
        return !Path.Exists(usual) || invitation.Files.All(file => HasContent(Path.Combine(usual, file.Key), file.Value))
            ? usual
            : $"{usual}-{invitation.Id[..16]}";
    }

    /// <summary>Does some work in a temporary folder for an invitation's files.</summary>
    public static T InScratch<T>(Func<string, T> work)
    {
        DirectoryInfo scratch = Directory.CreateTempSubdirectory("gossip-join-");
        try
        {
            return work(scratch.FullName);
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    /// <summary>Writes an invitation's files into a folder, and lets its commands call them by their paths.</summary>
    /// <remarks>A program that the site has in its own folder with the same content runs from there, and finds what lies beside it.</remarks>
    public static void Unpack(Invitation invitation, YamlMappingNode tree, string folder)
    {
        foreach ((string name, byte[] content) in invitation.Files)
            AtomicFile.WriteBytes(Path.Combine(folder, name), to => to.Write(content));
        foreach ((_, YamlScalarNode word) in Words(tree).Where(each => IsCommand(each.Key)))
        {
            if (!invitation.Files.TryGetValue(word.Value!, out byte[]? content))
                continue;
            string carried = Path.Combine(folder, word.Value!);
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(carried, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            bool isHere = HasContent(word.Value!, content);
            word.Value = $"./{Path.GetRelativePath(".", isHere ? word.Value! : carried)}";
        }
    }

    private static bool HasContent(string path, byte[] content) =>
        File.Exists(path) && InputFile.StoredBytes(path, "a file", content.Length)?.SequenceEqual(content) == true;

    private static bool IsCarried(string key) => InvitationKeys.RoleOf(key) is KeyRole.File or KeyRole.Code;

    private static bool IsCommand(string key) => key.EndsWith(".command", StringComparison.Ordinal) && IsCarried(key);

    /// <summary>All values of a tree with their keys. The items of a list share their key, and a default has that of its setting.</summary>
    private static IEnumerable<(string Key, YamlScalarNode Word)> Words(YamlNode node, string key = "") =>
        node switch
        {
            YamlMappingNode defaults when key == StoredFile.DefaultsKey => Words(defaults),
            YamlMappingNode section => section.Children.SelectMany(child => Words(child.Value, $"{key}.{child.Key}".Trim('.'))),
            YamlSequenceNode list => list.Children.SelectMany(item => Words(item, key)),
            YamlScalarNode { Value.Length: > 0 } word when !Section.IsNull(word) => [(key, word)],
            _ => [],
        };
}
