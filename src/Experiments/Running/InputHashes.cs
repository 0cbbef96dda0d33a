using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Data.Formats;

namespace Gossip.Experiments.Running;

/// <summary>Hashes of the files that an experiment names. Unlike a <see cref="Fingerprint"/>, they do not depend on any release's arithmetic.</summary>
internal static class InputHashes
{
    /// <summary>The SHA-256 of the files of each key that names files.</summary>
    public static IReadOnlyDictionary<string, string> Of(Experiment experiment)
    {
        SortedDictionary<string, string> hashes = new(StringComparer.Ordinal);
        foreach ((string key, string value) in experiment.Settings())
        {
            string[] files = [.. FilesOf(experiment, key, value).Where(IsRegular)];
            if (files.Length > 0)
                hashes[key] = Convert.ToHexStringLower(SHA256.HashData([.. files.SelectMany(Hash)]));
        }
        return hashes;
    }

    /// <summary>The SHA-256 of one file; null for a pipe, a folder or no file.</summary>
    public static string? OfFile(string path) => IsRegular(path) ? Convert.ToHexStringLower(Hash(path)) : null;

    /// <summary>The SHA-256 of a table, with its parts or its file of labels; null where one of them is a pipe or cannot be read.</summary>
    public static string? OfTable(string path)
    {
        string[] labels = LabelFileLocator.Of(path) is { } beside ? [beside] : [];
        string[] files = Directory.Exists(path) ? SiteFiles.Below(path) : [path, .. labels];
        byte[][] hashes = [.. files.Select(file => IsRegular(file) ? Hash(file) : [])];
        return hashes.Any(hash => hash.Length == 0)
            ? null
            : Convert.ToHexStringLower(SHA256.HashData([.. hashes.SelectMany(hash => hash)]));
    }

    private static IEnumerable<string> FilesOf(Experiment experiment, string key, string value)
    {
        if (key != "problem.data")
            return value.Split(", ").Append(value).Distinct().Select(name => Path.Combine(experiment.Folder, name));
        try
        {
            return DataSource.Find(experiment.Locate(value)).Files;
        }
        catch (Core.InputException)
        {
            // Data that were removed during the run must not cost the run its checkpoint.
            return [];
        }
    }

    /// <summary>A pipe or a device has no length, and cannot be read again.</summary>
    private static bool IsRegular(string path) =>
        File.Exists(path)
        && (File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path)) is FileInfo { Exists: true, Length: > 0 };

    private static byte[] Hash(string path)
    {
        try
        {
            using FileStream file = DiskFile.OpenRead(path);
            return SHA256.HashData(file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
