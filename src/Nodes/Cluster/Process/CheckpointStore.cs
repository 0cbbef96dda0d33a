using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Nodes.Cluster.Node;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>A folder of nodes' checkpoints as whole files, for processes that bring each other's folders up to date.</summary>
/// <param name="folder">The folder.</param>
/// <param name="digest">The experiment. Files of other experiments count as missing, and are never replaced.</param>
internal sealed class CheckpointStore(string folder, ReadOnlyMemory<byte> digest)
{
    /// <summary>The most bytes of files in one answer.</summary>
    private const int MostBytes = 1 << 30;

    private readonly Lock _writing = new();

    /// <summary>Writes the question for all checkpoints of some nodes that are later than those here.</summary>
    public void Ask(BinaryWriter question, IReadOnlyCollection<int> nodes)
    {
        question.Write(Convert.ToHexString(digest.Span));
        question.Write(nodes.Count);
        foreach (int node in nodes)
        {
            (uint incarnation, long gradients) = StampOf(node);
            question.Write(node);
            question.Write(incarnation);
            question.Write(gradients);
        }
    }

    /// <summary>Writes the files that a question asks for.</summary>
    public void Answer(BinaryReader question, BinaryWriter answer)
    {
        if (question.ReadString() != Convert.ToHexString(digest.Span))
            return;
        for (int left = question.ReadInt32(); left > 0; left--)
        {
            (int node, (uint, long) theirs) = (question.ReadInt32(), (question.ReadUInt32(), question.ReadInt64()));
            if (StampOf(node).CompareTo(theirs) <= 0 || Newest(node) is not { } path)
                continue;
            using BinaryReader file = ChecksummedFile.Open(path);
            long length = file.BaseStream.Length - SHA256.HashSizeInBytes;
            if (answer.BaseStream.Length + length > MostBytes)
                continue;
            answer.Write(node);
            answer.Write((int)length);
            answer.Write(file.ReadBytes((int)length));
        }
    }

    /// <summary>Keeps the files of an answer that are still later than those here, and returns their nodes.</summary>
    public List<int> Take(BinaryReader answer)
    {
        List<int> taken = [];
        while (answer.BaseStream.Position < answer.BaseStream.Length)
        {
            (int node, byte[] file) = (answer.ReadInt32(), answer.ReadBytes(answer.ReadInt32()));
            using BinaryReader head = new(new MemoryStream(file));
            string path = NodeCheckpoint.PathOf(folder, node);
            lock (_writing)
            {
                (uint, long) own = StampOf(node);
                bool isForeign = own == default && Newest(node) is not null;
                if (isForeign || NodeCheckpoint.StampOf(head, digest.Span).CompareTo(own) <= 0)
                    continue;
                ChecksummedFile.Write(path, $"{path}.previous", to => to.Write(file));
            }
            taken.Add(node);
        }
        return taken;
    }

    private string? Newest(int node) =>
        ChecksummedFile.Newest(NodeCheckpoint.PathOf(folder, node), $"{NodeCheckpoint.PathOf(folder, node)}.previous");

    private (uint Incarnation, long Gradients) StampOf(int node)
    {
        if (Newest(node) is not { } path)
            return default;
        using BinaryReader from = ChecksummedFile.Open(path);
        return NodeCheckpoint.StampOf(from, digest.Span);
    }
}
