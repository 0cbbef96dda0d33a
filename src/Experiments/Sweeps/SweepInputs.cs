using System.Security.Cryptography;
using System.Text.Json;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Sweeps;

/// <summary>What the cells of a sweep read beside the sweep file: the hash of every file that one of their keys names, and the program.</summary>
internal static class SweepInputs
{
    /// <summary>The key of the version of the program that began the sweep. Every later one may continue it.</summary>
    public const string Program = "gossip";

    private const string After = "problem.after";

    /// <summary>Hashes by key of the experiment.</summary>
    public static SortedDictionary<string, string> Of(IEnumerable<Experiment> experiments)
    {
        SortedDictionary<string, string> hashes = new(StringComparer.Ordinal) { [Program] = typeof(SweepInputs).Assembly.GetName().Version!.ToString(3) };
        HashSet<(string, string)> seen = [];
        foreach (Experiment experiment in experiments)
            foreach ((string key, string value) in experiment.Settings().SelectMany(pair => PathsIn(pair.Key, pair.Value).Select(each => (pair.Key, each))))
            {
                if (value.Length == 0 || !seen.Add((key, value))) continue;
                string[] files = [.. FilesOf(experiment.Locate(value)), .. key == After ? Behind(experiment.Locate(value), []) : []];
                if (files.Length > 0) hashes[NameOf(experiment, key, value)] = Hash(files);
            }
        return hashes;
    }

    /// <summary>The name under which the hash of a key's file is kept.</summary>
    public static string NameOf(Experiment experiment, string key, string path) => $"{key}: {PortablePaths.Store(path, experiment.Folder)}";

    /// <summary>The file's text.</summary>
    public static string ToJson(SortedDictionary<string, string> hashes) => JsonSerializer.Serialize(hashes, Running.Summary.Options);

    /// <summary>Reads it again; null where it is damaged.</summary>
    public static SortedDictionary<string, string>? TryRead(string path)
    {
        try
        {
            return JsonSerializer.Deserialize<SortedDictionary<string, string>>(DiskFile.ReadText(path));
        }
        catch (Exception error) when (error is JsonException or IOException)
        {
            return null;
        }
    }

    /// <summary>A method's name is no path, though a folder of results may have it. A generator such as matcha may end with a file.</summary>
    public static IEnumerable<string> PathsIn(string key, string value) => key is "method" or "method.name" ? []
        : value.Split(", ").SelectMany(each => key.StartsWith("graph", StringComparison.Ordinal) ? [each, each.Split(',', 2)[^1]] : (string[])[each]).Append(value).Distinct();

    /// <summary>The files that an earlier task reads, and the tasks before it.</summary>
    private static IEnumerable<string> Behind(string task, HashSet<string> seen)
    {
        string file = Path.GetFullPath(Directory.Exists(task) ? Path.Combine(task, RunFolder.Experiment) : task);
        if (!File.Exists(file) || !seen.Add(file)) return [];
        Experiment earlier = Experiment.Read(file);
        return earlier.Settings().OrderBy(pair => pair.Key, StringComparer.Ordinal).SelectMany(pair => PathsIn(pair.Key, pair.Value).Where(each => each.Length > 0).Select(earlier.Locate)
            .SelectMany(path => FilesOf(path).Concat(pair.Key == After ? Behind(path, seen) : [])));
    }

    private static string[] FilesOf(string path)
    {
        if (File.Exists(path)) return [path];
        if (Directory.Exists(path)) return In(path, "*");
        return SiteFiles.HasWildcard(path) ? [.. SiteFiles.Expand(Path.GetDirectoryName(path) ?? ".").SelectMany(folder => In(folder, Path.GetFileName(path)))] : [];

        // sites may have a folder each
        static string[] In(string folder, string pattern) => Directory.GetFiles(folder, pattern) is [_, ..] files && files.Any(file => Path.GetFileName(file)[0] is not ('.' or '_'))
            ? [.. files.Order(StringComparer.Ordinal)] : [.. SiteFiles.Subfolders(folder, pattern).SelectMany(SiteFiles.Below)];
    }

    private static string Hash(string[] files)
    {
        using IncrementalHash sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (string file in files)
        {
            using FileStream from = DiskFile.OpenRead(file);
            sha.AppendData(SHA256.HashData(from));
        }
        return Convert.ToHexStringLower(sha.GetHashAndReset());
    }
}
