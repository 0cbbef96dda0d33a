using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Agreements;

namespace Gossip.Experiments.Cluster.Members;

/// <summary>
/// Writes the result of a pool. Of the members that share an output folder the first does so, and the others find it there.
/// </summary>
internal static class PoolResult
{
    /// <summary>The hidden file that tells which result a folder holds.</summary>
    private const string Mark = ".gossip-result";

    /// <summary>Returns the result that counts, and its summary where the member has a folder.</summary>
    public static (byte[] Result, Summary? Summary) Publish(Setup setup, byte[] result, MemberRequest request, RunOptions options)
    {
        // Parts that were cut off from each other may both have finished. The first that has stored its result counts.
        result = request.Checkpoints!.Read().Agreement?.State.Log.On(Decision.Result)?.Value ?? result;
        if (request.Out is null)
            return (result, null);
        RunFolder folder = new(request.Out);
        using FolderLock turn = FolderLock.TakeTurn(folder.Path);
        if (File.Exists(folder[Mark]) && DiskFile.ReadText(folder[Mark]) == MarkOf(result, folder))
            return (result, Summary.FromJson(DiskFile.ReadText(folder[RunFolder.Summary])));
        setup.PoolFacts = [.. PoolWords.Facts(request.Pool!.Deal)];
        setup.Moves = [.. request.Pool.Deal.Changes.Select(PoolWords.Move)];
        RunOutput.Prepare(setup, folder, options, isNew: true, keepsNodes: true);
        Summary summary = setup.Conclude(result, folder, options);
        AtomicFile.Write(folder[Mark], MarkOf(result, folder));
        return (result, summary);
    }

    /// <summary>Another run may have written to the folder since, so its files count too.</summary>
    private static string MarkOf(byte[] result, RunFolder folder)
    {
        string[] files = [RunFolder.Summary, RunFolder.Model, RunFolder.Parameters, RunFolder.State];
        FileHashes hashes = new();
        return string.Join('\n', files.Select(file => hashes.Of(folder[file])).Prepend(Convert.ToHexStringLower(SHA256.HashData(result))));
    }
}
