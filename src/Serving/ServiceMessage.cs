using System.Buffers;
using Gossip.Methods.Online;

namespace Gossip.Serving;

/// <summary>The stages in the life of a service's node, in their order.</summary>
internal enum ServiceStage : byte
{
    Starting,
    Serving,
    Leaving,

    /// <summary>It has left, and has its ids on its disk.</summary>
    Left,

    /// <summary>It has left, and other nodes have its ids.</summary>
    HandedOver,
}

/// <summary>What a node says of itself in every message.</summary>
/// <param name="Life">Tells this start of the node from its others.</param>
/// <param name="Stage">Its stage.</param>
/// <param name="Generation">That of its model; <see cref="NoModel"/> while it has only a start.</param>
internal sealed record ServiceStanding(long Life, ServiceStage Stage, int Generation)
{
    public const int NoModel = -1;
}

internal enum ServiceMessageKind : byte
{
    Heartbeat,

    /// <summary>States of features and records of ids. The sender repeats them until it has a <see cref="Receipt"/>.</summary>
    Batch,
    Receipt,

    /// <summary>A question for the records of some ids.</summary>
    Search,
    Found,
}

/// <summary>A message between two nodes of a service. Any message may be lost or repeated.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Number">The number of a batch or of a search, which its answer repeats.</param>
internal sealed record ServiceMessage(ServiceMessageKind Kind, long Number = 0)
{
    /// <summary>A thread keeps its buffer for messages of up to so many bytes.</summary>
    private const int KeptBytes = 1 << 20;

    /// <summary>Batches are large objects. A new array for each would cause a full garbage collection every second.</summary>
    [ThreadStatic]
    private static MemoryStream? t_bytes;

    public ServiceStanding Sender { get; init; } = null!;

    /// <summary>The life of the receiver for which it is meant; 0 where the sender has not heard of any.</summary>
    public long ToLife { get; init; }

    /// <summary>The rows of the sender's own stream, and their summed loss.</summary>
    public (long Rows, double Loss) Totals { get; init; }

    /// <summary>A hash of each of the sender's labels, where classes may be appended; else empty.</summary>
    public IReadOnlyList<uint> Classes { get; init; } = [];

    /// <inheritdoc cref="Objectives.Streams.LineReader.KeepsSpelling"/>
    public bool KeepsSpelling { get; init; }

    /// <summary>Of a batch: whether it is the last of a round. The first round on a link has the whole model.</summary>
    public bool EndsRound { get; init; }

    public List<FeatureState> States { get; init; } = [];

    public List<IdRecord> Records { get; init; } = [];

    /// <summary>The ids that a search asks for; in its answer, those that a third node has leased.</summary>
    public IReadOnlyList<string> Ids { get; init; } = [];

    /// <summary>Reads a message for a model; null for bytes that are none.</summary>
    public static ServiceMessage? Parse(ReadOnlySpan<byte> bytes, LiveModel model)
    {
        byte[] copy = ArrayPool<byte>.Shared.Rent(bytes.Length);
        bytes.CopyTo(copy);
        using BinaryReader from = new(new MemoryStream(copy, 0, bytes.Length));
        try
        {
            ServiceMessage message = new((ServiceMessageKind)from.ReadByte(), from.ReadInt64())
            {
                Sender = new(from.ReadInt64(), (ServiceStage)from.ReadByte(), from.ReadInt32()),
                ToLife = from.ReadInt64(),
                Totals = (from.ReadInt64(), from.ReadDouble()),
                KeepsSpelling = from.ReadBoolean(),
                EndsRound = from.ReadBoolean(),
                Classes = [.. Enumerable.Range(0, Math.Clamp(from.Read7BitEncodedInt(), 0, bytes.Length)).Select(_ => from.ReadUInt32())],
            };
            int outputs = message.Classes.Count > 0 ? message.Classes.Count : model.Outputs;
            message = message with
            {
                States = model.Read(from, outputs),
                Records = IdRecord.ReadAll(from, outputs, model.Outputs),
                Ids = [.. Enumerable.Range(0, Math.Clamp(from.ReadInt32(), 0, bytes.Length)).Select(_ => from.ReadString())],
            };
            return message.Records.OfType<OpenId>().All(open => Array.TrueForAll(open.X, x => (uint)x.Slot < model.Slots)) ? message : null;
        }
        catch (Exception error) when (error is IOException or InvalidDataException or FormatException)
        {
            return null;
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(copy);
        }
    }

    /// <summary>Its bytes, filled up with zeros to a multiple of eight. They last until the thread's next call.</summary>
    public ReadOnlySpan<byte> ToBytes(LiveModel model)
    {
        MemoryStream bytes = t_bytes ?? new();
        bytes.SetLength(0);
        BinaryWriter to = new(bytes);
        to.Write((byte)Kind);
        to.Write(Number);
        to.Write(Sender.Life);
        to.Write((byte)Sender.Stage);
        to.Write(Sender.Generation);
        to.Write(ToLife);
        to.Write(Totals.Rows);
        to.Write(Totals.Loss);
        to.Write(KeepsSpelling);
        to.Write(EndsRound);
        to.Write7BitEncodedInt(Classes.Count);
        foreach (uint hash in Classes)
            to.Write(hash);
        model.Write(to, States.Select(state => state.Key));
        IdRecord.WriteAll(to, Records);
        to.Write(Ids.Count);
        foreach (string id in Ids)
            to.Write(id);
        bytes.SetLength((bytes.Length + 7) / 8 * 8);
        t_bytes = bytes.Capacity <= KeptBytes ? bytes : null;
        return bytes.GetBuffer().AsSpan(0, (int)bytes.Length);
    }
}
