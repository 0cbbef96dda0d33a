using System.Globalization;
using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Core.Messages;
using Gossip.Methods.Linear;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// What a node's next life starts from: its estimate x, length d, for a new life begins an era, and behind it what its objective
/// remembers. Version 4 adds the model's weight, the node's share, and any stage. Version 5 has the stage by named values, and its scales.
/// On disk a <see cref="ChecksummedFile"/> per node.
/// </summary>
internal sealed record NodeCheckpoint(int Node, uint Incarnation, double Time, long Gradients, double[] X)
{
    private const string Mark = "gossip node 5", UnnamedMark = "gossip node 4", EarlierMark = "gossip node 3";

    /// <summary>Numbers that are read or written at once: the bytes of a whole model may not fit into one span.</summary>
    private const int Part = 1 << 16;

    /// <summary>Numbers that are written before <see cref="X"/>, as a part of it. An estimate in float32 is widened only on its way to the disk.</summary>
    public MessageBuffer Head { get; init; } = MessageBuffer.Empty;

    /// <inheritdoc cref="Cluster.Node.Lineage.Weight"/>
    public double Weight { get; init; }

    /// <summary>The node's share; null where it is not saved.</summary>
    public SavedShare? Share { get; init; }

    /// <summary>The stage, where the constants are measured.</summary>
    public AdaptiveStage? Stage { get; init; }

    /// <summary>The <see cref="PooledPoint.Scales"/> at its first point; empty where they are not known.</summary>
    public double[] Scales { get; init; } = [];

    /// <summary>How far the model has come. Servers on a graph have no weight.</summary>
    private double Progress => ProgressOf(Weight, Time);

    /// <summary>
    /// What nodes of a pool start from. Each has its own checkpoint, unless that of another node has come clearly further: the state may
    /// lack the node, or have it from long ago.
    /// </summary>
    /// <param name="state">The member's state.</param>
    /// <param name="own">The nodes.</param>
    /// <param name="nodes">The number of all nodes.</param>
    /// <param name="find">Finds the checkpoint of a node.</param>
    public static NodeCheckpoint?[] Inherit(PoolState state, IReadOnlyList<int> own, int nodes, Func<int, NodeCheckpoint?> find)
    {
        NodeCheckpoint? best = find(Enumerable.Range(0, nodes).MaxBy(node => state.ProgressOf(NameOf(node))));
        return [.. own.Select(node => Better(node, find(node)))];

        NodeCheckpoint? Better(int node, NodeCheckpoint? saved) =>
            best is null || saved?.Progress >= best.Progress - Census.Skew * nodes
                ? saved
                : best with { Node = node, X = [.. best.X], Share = null };
    }

    /// <summary>The newest whole checkpoint of a node in a folder, of so many numbers; null where there is none. One of another experiment is an <see cref="InputException"/>.</summary>
    public static NodeCheckpoint? Find(CheckpointShelf shelf, int node, int numbers, ReadOnlySpan<byte> digest)
    {
        string path = shelf.PlaceOf(NameOf(node));
        using BinaryReader? from = shelf.Open(NameOf(node));
        if (from is null)
        {
            return shelf.Has(NameOf(node))
                ? throw InputException.At(path, "a damaged checkpoint", "an intact one; remove it to reset this node")
                : null;
        }
        string mark = from.ReadString();
        if (!IsKnown(mark)) throw InputException.At(path, "a checkpoint of another version", $"a '{Mark}'");
        if (!Suits(mark, from.ReadBytes(digest.Length), digest))
            throw InputException.At(path, "a checkpoint of another experiment", "one of this experiment; restore it, or remove the checkpoint to reset the node");
        (int id, uint incarnation, double time, long gradients, int count) =
            (from.ReadInt32(), from.ReadUInt32(), from.ReadDouble(), from.ReadInt64(), from.ReadInt32());
        if (id != node || count != numbers)
            throw InputException.At(path, $"node {id} with {count} numbers", $"node {node} with {numbers}, as in this experiment");
        NodeCheckpoint found = new(id, incarnation, time, gradients, Read(from, count));
        if (mark == EarlierMark) return found;
        found = found with { Weight = from.ReadDouble() };
        if (mark == Mark) found = found with { Stage = StageNumbers.Read(from), Scales = ReadCounted("scales") };
        else if (from.ReadBoolean()) found = found with { Stage = StageNumbers.ReadUnnamed(from) };
        int shared = ReadCount("a share");
        return shared == 0 ? found : found with { Share = new(from.ReadUInt64(), from.ReadDouble(), Read(from, shared)) };

        double[] ReadCounted(string what) => Read(from, ReadCount(what));

        int ReadCount(string what) =>
            from.ReadInt32() is var length && length >= 0 && length <= count
                ? length
                : throw InputException.At(path, $"{what} of {length} numbers", $"at most {count}");
    }

    /// <summary>How far the node in a file has come: later checkpoints have larger stamps. Zero for a file of another experiment or version.</summary>
    public static (uint Incarnation, long Gradients) StampOf(BinaryReader from, ReadOnlySpan<byte> digest)
    {
        string mark = from.ReadString();
        if (!IsKnown(mark) || !Suits(mark, from.ReadBytes(digest.Length), digest)) return default;
        (_, uint incarnation, _, long gradients) = (from.ReadInt32(), from.ReadUInt32(), from.ReadDouble(), from.ReadInt64());
        return (incarnation, gradients);
    }

    /// <summary>Whether a folder has a checkpoint of a node.</summary>
    public static bool IsIn(string folder, int node) => File.Exists(PathOf(folder, node));

    /// <summary>Writes it to a shelf.</summary>
    public void Write(CheckpointShelf shelf, ReadOnlyMemory<byte> digest)
    {
        shelf.Write(NameOf(Node), Progress, Content);

        void Content(BinaryWriter to)
        {
            to.Write(Mark);
            to.Write(digest.Span);
            to.Write(Node);
            to.Write(Incarnation);
            to.Write(Time);
            to.Write(Gradients);
            to.Write(Head.Length + X.Length);
            double[] part = new double[Math.Min(Part, Head.Length)];
            for (int k = 0; k < Head.Length; k += Part)
            {
                Span<double> numbers = part.AsSpan(0, Math.Min(Part, Head.Length - k));
                Head.Read(k, numbers);
                to.Write(MemoryMarshal.AsBytes(numbers));
            }
            Write(to, X);
            to.Write(Weight);
            StageNumbers.Write(to, Stage);
            to.Write(Scales.Length);
            Write(to, Scales);
            to.Write(Share?.Numbers.Length ?? 0);
            if (Share is null) return;
            to.Write(Share.Objective);
            to.Write(Share.Time);
            Write(to, Share.Numbers);
        }
    }

    /// <summary>The <see cref="Progress"/> of a whole file, without reading its model.</summary>
    public static double ProgressIn(BinaryReader from)
    {
        if (from.ReadString() != Mark) return 0;
        from.BaseStream.Position += SharedDigest.Length + sizeof(int) + sizeof(uint);
        (double time, _, int count) = (from.ReadDouble(), from.ReadInt64(), from.ReadInt32());
        from.BaseStream.Position += (long)count * sizeof(double);
        return ProgressOf(from.ReadDouble(), time);
    }

    private static double ProgressOf(double weight, double time) => weight > 0 ? weight : time;

    /// <summary>Version 3 may have a digest of another form. It holds only an estimate, so its dimension admits it as a start.</summary>
    private static bool Suits(string mark, byte[] stored, ReadOnlySpan<byte> digest) =>
        mark == EarlierMark || SharedDigest.Suits(stored, digest);

    private static bool IsKnown(string mark) => mark is Mark or UnnamedMark or EarlierMark;

    private static double[] Read(BinaryReader from, int count)
    {
        double[] x = new double[count];
        for (int k = 0; k < count; k += Part) from.BaseStream.ReadExactly(BytesOf(x, k));
        return x;
    }

    private static void Write(BinaryWriter to, double[] x)
    {
        for (int k = 0; k < x.Length; k += Part) to.Write(BytesOf(x, k));
    }

    private static Span<byte> BytesOf(double[] x, int first) => MemoryMarshal.AsBytes(x.AsSpan(first, Math.Min(Part, x.Length - first)));

    /// <summary>The file of a node's latest checkpoint.</summary>
    public static string PathOf(string folder, int node) => Path.Combine(folder, NameOf(node));

    public static string NameOf(int node) => string.Create(CultureInfo.InvariantCulture, $"node-{node}.checkpoint");
}

/// <summary>A node's share in its checkpoint.</summary>
/// <param name="Objective">The <see cref="MembershipView.Objective"/> that it belongs to.</param>
/// <param name="Time">The logical time at which the node had it.</param>
/// <param name="Numbers">The vector, length d.</param>
internal sealed record SavedShare(ulong Objective, double Time, double[] Numbers);
