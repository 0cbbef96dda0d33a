using System.Globalization;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Nodes.Cluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Pools;

/// <summary>The hidden file that tells which result a pool's folder holds. It is written after all files of that result.</summary>
/// <param name="Result">The hash of the agreed result.</param>
/// <param name="Files">The hashes of the summary and of the files of the model; empty for one that is not there.</param>
/// <param name="Generation">The generation of the folder's owner.</param>
/// <param name="Identity">The run; null in a folder of release 0.7.0.</param>
internal sealed record ResultMark(string Result, string[] Files, int Generation, RunIdentity? Identity)
{
    public const string Name = ".gossip-result";

    private static readonly string[] s_files = [RunFolder.Summary, RunFolder.Model, RunFolder.Parameters, RunFolder.State];

    /// <summary>The mark of a result whose files are in a folder.</summary>
    public static ResultMark Of(PoolRun run, SharedFolder folder, int generation) =>
        new(HashOf(run.Result!), HashesIn(folder), generation, run.Identity);

    /// <summary>Null where the folder has none that is whole.</summary>
    public static ResultMark? In(SharedFolder folder)
    {
        using StreamReader? text = folder.Open(Name) is { } from ? new(from) : null;
        string[] lines = text?.ReadToEnd().Split('\n') ?? [];
        if (lines.Length == 1 + s_files.Length)
            return new(lines[0], lines[1..], Generation: 0, Identity: null);
        if (lines.Length != 4 + s_files.Length || lines[^1] != HashOf(lines[..^1]))
            return null;
        using BinaryReader identity = new(new MemoryStream(Convert.FromBase64String(lines[^2])));
        return new(lines[0], lines[1..^3], int.Parse(lines[^3], CultureInfo.InvariantCulture), RunIdentity.Read(identity));
    }

    /// <summary>The hash of a file's contents; empty for a file that is not there.</summary>
    public static string HashOf(SharedFolder folder, string file)
    {
        using Stream? from = folder.Open(file);
        return from is null ? "" : Convert.ToHexStringLower(SHA256.HashData(from));
    }

    public bool IsOf(byte[] result) => Result == HashOf(result);

    /// <summary>Whether the folder has all its files as they were written.</summary>
    public bool IsWholeIn(SharedFolder folder) => HashesIn(folder).SequenceEqual(Files);

    /// <summary>Whether one of its files has other contents now.</summary>
    public bool IsEditedIn(SharedFolder folder) => HashesIn(folder).Zip(Files).Any(pair => pair.First != "" && pair.First != pair.Second);

    public override string ToString()
    {
        string[] lines = [Result, .. Files, $"{Generation}", Convert.ToBase64String(Blob.Of(Identity!.Write).ToArray())];
        return string.Join('\n', lines.Append(HashOf(lines)));
    }

    private static string[] HashesIn(SharedFolder folder) => [.. s_files.Select(file => HashOf(folder, file))];

    private static string HashOf(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));

    private static string HashOf(string[] lines) => HashOf(System.Text.Encoding.UTF8.GetBytes(string.Join('\n', lines)));
}
