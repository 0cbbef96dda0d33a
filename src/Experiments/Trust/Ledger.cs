using System.Collections.Concurrent;
using Gossip.Core;

namespace Gossip.Experiments.Trust;

/// <summary>
/// The releases of a process's nodes in real time, on disk. A node writes down a few more than it has made before it makes them, so a crash
/// can only raise the count.
/// </summary>
/// <param name="folder">The folder of checkpoints.</param>
public sealed class Ledger(string folder)
{
    /// <summary>Why a process pauses whose node has nothing left.</summary>
    public const string Spent = "paused: the privacy budget is spent";

    private readonly ConcurrentDictionary<int, long> _written = [];

    /// <summary>Told when a node is denied a release.</summary>
    public Action Exhausted { get; set; } = () => { };

    /// <summary>What these releases cost; null without privacy.</summary>
    internal PrivacyAccount? Account { get; set; }

    /// <summary>Whether no run has left anything in the folder.</summary>
    internal bool IsNew => !Directory.Exists(folder) || !Directory.EnumerateFiles(folder, "*-*.checkpoint*").Any();

    /// <summary>At least the ε of the worst node here; null without privacy.</summary>
    /// <param name="ofServer">The releases of the worst client at a server here, where clients are protected.</param>
    public double? Epsilon(double ofServer)
    {
        if (Account is not { } account) return null;
        lock (account)
            return !account.Settings.IsOfRows ? account.Epsilon(0, ofServer) : account.Opened.Max(node => account.Epsilon(node, _written.TryGetValue(node, out long count) ? count : account.Planned(node)));
    }

    /// <summary>At least the releases that a node has made in all its lives.</summary>
    internal long Of(int node)
    {
        if (!File.Exists(PathOf(node)) && !File.Exists(PathOf(node) + ".previous")) return 0;
        // the older file holds only if the process died before it put the newer one in place
        string path = File.Exists(PathOf(node)) ? PathOf(node) : PathOf(node) + ".previous";
        using BinaryReader from = ChecksummedFile.Open(ChecksummedFile.Newest(path, path) ?? throw InputException.At(path, "a damaged count of spent privacy", "an intact one; removing it starts a new budget"));
        return from.ReadInt64();
    }

    /// <summary>Admits a node's releases up to a limit, whatever their draws.</summary>
    internal Func<long, bool> Counting(int node, double limit)
    {
        long count = _written[node] = Of(node);
        return _ =>
        {
            if (++count > limit) Exhausted();
            else if (count > _written[node]) _written[node] = Reserve(node, count);
            return count <= limit;
        };
    }

    /// <summary>Admits each round of a stream once: a learner that resumes skips the rows that it may have used since its checkpoint.</summary>
    internal Func<long, bool> Once(int node)
    {
        long earlier = Of(node), written = earlier;
        return draw =>
        {
            if (draw >= written) written = Reserve(node, draw + 1);
            return draw >= earlier;
        };
    }

    private long Reserve(int node, long count)
    {
        count += count / 50;
        ChecksummedFile.Write(PathOf(node), PathOf(node) + ".previous", to => to.Write(count));
        return count;
    }

    private string PathOf(int node) => Path.Combine(folder, $"node-{node}.checkpoint.privacy");
}
