using Gossip.Core;
using Gossip.Core.Messages;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Nodes.Engines.Clocks;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// The exchange that a live node is at. Both ends send their m, and each applies w = own − theirs once it has both. They compute w from the
/// same transmitted bits, so Σz over all nodes stays zero. A code or a lie depends on the other message: then the higher end sends second.
/// </summary>
/// <param name="rows">The node's rows.</param>
/// <param name="wary">Screens and clips w, and lies.</param>
/// <param name="isSingle">Whether whole messages are sent in float32.</param>
internal sealed class LiveExchange(LiveRows rows, Wariness wary, bool isSingle)
{
    private Event _tick;
    private double[]? _screened;

    /// <summary>The link on which the node waits; null between exchanges.</summary>
    public Link? Link { get; private set; }

    /// <summary>When the node came to the exchange, in seconds of the wall clock.</summary>
    public double BegunAt { get; private set; }

    private CodedExchange Coded => rows.Method.Compression!.Of(_tick.Clock, BitConverter.DoubleToInt64Bits(_tick.Time), rows.Dimension);

    /// <summary>The numbers of a message. Codes travel as doubles, of which only the bits matter.</summary>
    public static int LengthOf(Compression? compression, int dimension) => compression?.Words(dimension) ?? dimension;

    /// <summary>The clock of a link has ticked.</summary>
    public void Begin(Link link, Event tick, double now)
    {
        Invariants.Assert(Link is null, "a node is in one exchange at a time");
        (Link, _tick, BegunAt) = (link, tick, now);
        if (link.Coded is { } edge && link.Initiates)
        {
            MessageBuffer offer = NewCode(link);
            edge.Offer(rows.Advance(tick.Time), Coded, offer);
            link.Send(offer, now);
        }
        else if (link.Coded is null && !wary.Lies)
            link.Send(rows.MessageAt(tick.Time, isSingle), now);
        else if (link.Initiates)
            link.Send(Lie(link), now);
    }

    /// <summary>Applies the exchange if the peer's message has come, and returns its link; else null.</summary>
    public Link? TryApply(double now)
    {
        if (Link is not { Theirs: { } theirs } link)
            return null;
        if (wary.Lies && !link.IsInFlight && link.Coded is null)
            link.Send(Lie(link), now);
        using MessageBuffer? truth = wary.Lies && link.Coded is null ? TrueMessage() : null;
        link.Disagreement = link.Coded is { } edge ? Decode(edge, link, theirs, now) : rows.Store.Subtract(truth ?? link.Own!, theirs);
        bool isSuspect = wary.Suspects(link.Peer, link.Disagreement);
        if (isSuspect || wary.Clips(link.Disagreement))
            Screen(link.Peer, isSuspect);
        rows.Jump();
        link.Complete();
        Link = null;
        return link;
    }

    /// <summary>Ends the wait, because an era begins.</summary>
    public void Abandon() => Link = null;

    /// <summary>Sets w from the peer's code, which the higher end answers. Returns |w|.</summary>
    private double Decode(ICodedEdge edge, Link link, MessageBuffer theirs, double now)
    {
        // Only a peer that breaks the protocol sends a code in float32.
        using MessageBuffer code = theirs.Widened();
        if (link.Initiates)
            return edge.TakeAnswer(Coded, code);
        MessageBuffer answer = NewCode(link);
        double length = edge.Answer(rows.Advance(_tick.Time), Coded, code, answer);
        link.Send(answer, now);
        return length;
    }

    private MessageBuffer NewCode(Link link)
    {
        MessageBuffer code = rows.Store.Messages.Rent(link.MessageLength, isSingle: false);
        code.Doubles[^1] = 0;
        return code;
    }

    /// <summary>Looks at a w that is suspect or too long, on the host.</summary>
    private void Screen(int peer, bool isSuspect)
    {
        double[] w = _screened ??= LongVectors.New(Padding.Of(rows.Dimension));
        rows.Store.Read(WorkVector.Difference, w);
        if (isSuspect)
            wary.Blame(peer, Padded(TrueMessage()), w);
        wary.Clip(w);
        rows.Store.Write(WorkVector.Difference, w);
    }

    private MessageBuffer Lie(Link link)
    {
        double[] m = Padded(TrueMessage());
        wary.Falsify(link.Peer, m, link.Initiates ? [] : Padded(link.Theirs!.Retain()));
        return rows.Store.Messages.Copy(m.AsSpan(0, rows.Dimension), isSingle);
    }

    /// <summary>The node's m, before any code or lie.</summary>
    private MessageBuffer TrueMessage() => rows.MessageAt(_tick.Time, rows.Store.IsSingle);

    /// <summary>A padded copy of a message, which is disposed of.</summary>
    private static double[] Padded(MessageBuffer message)
    {
        using (message)
        {
            double[] copy = LongVectors.New(Padding.Of(message.Length));
            message.Read(0, copy);
            return copy;
        }
    }
}
