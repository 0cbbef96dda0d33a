using Gossip.Core;
using Gossip.Hosting.Members;
using Gossip.Hosting.Pools;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Server;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Stored;

/// <summary>
/// Reads a folder with a file for each node as a <see cref="Snapshot"/>. Pools of release 0.7.0 and unfinished jobs leave such.
/// </summary>
internal static class LooseCheckpoints
{
    private const string ProgressMark = "gossip progress 1";

    /// <summary>Null where the folder has no such run. A checkpoint that is damaged is left out.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="files">The names of its files.</param>
    /// <param name="nodes">The number of all nodes.</param>
    /// <exception cref="InputException">The run's identity or its decisions are damaged.</exception>
    public static Snapshot? Read(string folder, string[] files, int nodes)
    {
        if (!files.Any(file => file.EndsWith(NodeCheckpoints.Identity, StringComparison.Ordinal)))
            return null;
        MemberCheckpoints checkpoints = new(folder, NodeCheckpoints.EarlierPool);
        StoredRun stored = checkpoints.ReadInTurn();
        if ((stored.Own ?? (stored.HasEnded ? null : stored.Members[0])) is not { } member)
            return null;
        List<(PoolState.Part, long)> parts = [];
        foreach (int node in Enumerable.Range(0, nodes))
            AddModel(NodeCheckpoint.NameOf(node), NodeCheckpoint.ProgressIn);
        AddModel(ServerCheckpoint.NameOf(0), from => ServerCheckpoint.VersionIn(from));
        if (stored.Agreement is { } decisions)
            parts.Add((PoolRun.PartOf(decisions.State), 0));
        if (ProgressIn(checkpoints.OwnFile(".gossip-progress")) is var (time, content))
            Add(PoolParts.Progress, time, content);
        AbsenceFile absences = new(checkpoints.OwnFile(NodeCheckpoints.Absences), nodes, continues: true);
        Add(PoolParts.Pulse, 0, new KeptPulse(0, 0, default(RunCounts).ToArray(), [.. absences.Earlier]).ToBytes());
        return new(member.Identity, member.Phase == RunPhase.Diverged, [.. parts.OrderByDescending(part => part.Item1.Progress)]);

        void Add(string name, double progress, byte[] bytes) => parts.Add((new(name, progress, new(Blob.Of(to => to.Write(bytes)))), 0));

        void AddModel(string name, Func<BinaryReader, double> progressIn)
        {
            CheckpointShelf shelf = folder;
            using BinaryReader? from = shelf.Open(name);
            if (from is not null)
                parts.Add((new(name, progressIn(from), new(Content)) { IsModel = true }, from.BaseStream.Length));

            Blob Content()
            {
                using BinaryReader whole = shelf.Open(name) ?? throw new FileNotFoundException($"{shelf.PlaceOf(name)} is gone");
                return Blob.Read(whole.BaseStream, whole.BaseStream.Length);
            }
        }
    }

    private static (double Time, byte[] Content)? ProgressIn(string path)
    {
        using BinaryReader? from = ChecksummedFile.Newest(path) is null ? null : ChecksummedFile.Open(path);
        return from?.ReadString() == ProgressMark ? (from.ReadDouble(), from.ReadBytes(from.ReadInt32())) : null;
    }
}
