using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Messages;
using Gossip.Nodes.Clocks;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// The exchange that a live node is at. Both ends send their m, and each applies w = own − theirs once it has both. They compute w from the
/// same transmitted bits, so Σz over all nodes stays zero. A code or a lie depends on the other message: then the higher end sends second.
/// </summary>
internal sealed class LiveExchange(LiveRows rows, Wariness wary, IMessageSender post, int dimension) : IDisposable
{
    private AlignedBuffer _message = new(Padding.Of(LengthOf(rows.Method.Compression, dimension)));
    private Event _tick;

    /// <summary>The link on which the node waits; null between exchanges.</summary>
    public Link? Link { get; private set; }

    /// <summary>When the node came to the exchange, in seconds of the wall clock.</summary>
    public double BegunAt { get; private set; }

    private Span<double> Own => _message.Slice(0, (int)_message.Length);

    private CodedExchange? Coded => rows.Method.Compression?.Of(_tick.Clock, BitConverter.DoubleToInt64Bits(_tick.Time), dimension);

    /// <summary>The doubles of a message. Codes travel as doubles, of which only the bits matter.</summary>
    public static int LengthOf(Compression? compression, int dimension) => compression?.Words(dimension) ?? dimension;

    /// <summary>The clock of a link has ticked.</summary>
    public void Begin(Link link, Event tick, double now)
    {
        Invariants.Assert(Link is null, "a node is in one exchange at a time");
        (Link, _tick, BegunAt) = (link, tick, now);
        if (link.Initiates || (rows.Method.Compression is null && !wary.Lies))
            Send(link, now);
    }

    /// <summary>Applies the exchange if the peer's message has come, and returns its link; else null.</summary>
    public Link? TryApply(double now)
    {
        if (Link is not { Theirs: { } theirs } link)
            return null;
        if (!link.IsInFlight)
            Send(link, now);
        Span<double> w = rows.Room;
        if (Coded is not { } coded)
            Subtract(theirs.Vector, w);
        else if (link.Initiates)
            coded.TakeAnswer(MemoryMarshal.AsBytes(theirs.Vector), link.Reference, w);

        link.Disagreement = Vectors.Norm(w);
        if (wary.Suspects(link.Peer, link.Disagreement))
            wary.Blame(link.Peer, TrueMessage(), w);
        wary.Clip(w);
        rows.Jump();
        (_message, Link) = (link.Complete(), null);
        return link;
    }

    /// <summary>Ends the wait, because an era begins.</summary>
    public void Abandon() => Link = null;

    public void Dispose() => _message.Dispose();

    private void Send(Link link, double now)
    {
        if (Coded is { } coded)
            Encode(coded, link);
        else
        {
            rows.WriteMessage(_tick.Time, Own);
            if (wary.Lies)
                wary.Falsify(link.Peer, Own, link.Initiates ? [] : link.Theirs!.Vector);
            post.Round(Own[..dimension]);
        }
        link.Send(_message, now);
    }

    /// <summary>Writes the offer or the answer. The answer leaves this end's w in the rows' room.</summary>
    private void Encode(CodedExchange coded, Link link)
    {
        Span<double> room = rows.Room;
        Span<byte> code = MemoryMarshal.AsBytes(Own[..link.MessageLength]);
        if (link.Initiates)
        {
            rows.WriteMessage(_tick.Time, room);
            coded.Offer(room, link.Reference, code, room);
            return;
        }
        coded.TakeOffer(MemoryMarshal.AsBytes(link.Theirs!.Vector), link.Reference, room);
        rows.WriteMessage(_tick.Time, room);
        coded.Answer(room, link.Reference, code, room);
        Vectors.Scale(-1, room);
    }

    private void Subtract(ReadOnlySpan<double> theirs, Span<double> w)
    {
        theirs.CopyTo(w);
        Vectors.SubtractFrom(wary.Lies ? TrueMessage() : Own, w);
    }

    /// <summary>The node's m, before any code or lie.</summary>
    private double[] TrueMessage()
    {
        using AlignedBuffer memory = new(rows.Room.Length);
        Span<double> m = memory.Slice(0, rows.Room.Length);
        rows.WriteMessage(_tick.Time, m);
        return LongVectors.Copy(m);
    }
}
