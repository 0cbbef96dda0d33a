using Gossip.Core;
using Gossip.Methods.Messages;

namespace Gossip.Nodes.Live;

/// <summary>
/// One node's end of an edge: where the exchanges stand. The lower-numbered node initiates.
/// </summary>
internal sealed unsafe class Link : IDisposable
{
    private readonly AlignedBuffer _memory;
    private readonly TrimmedMean _durations = new();
    private double _last, _before;

    public Link(int node, int peer, int dimension, double firstRoundTrip, double leastDeadline, Compression? compression = null)
    {
        (Node, Peer) = (node, peer);
        _memory = new AlignedBuffer(Padding.Of(dimension));
        W = _memory.Pointer;
        RoundTrip = new(firstRoundTrip, leastDeadline);
        Coded = compression is null ? null : new(compression, (long)Math.Min(node, peer) << 32 | (uint)Math.Max(node, peer), dimension);
        MessageLength = Coded?.Sent.Length ?? dimension;
    }

    public int Node { get; }

    public int Peer { get; }

    /// <summary>Null where messages travel whole.</summary>
    public CodedLink? Coded { get; }

    /// <summary>The doubles of an offer or an answer.</summary>
    public int MessageLength { get; }

    /// <summary>Whether the edge's clock lives at this end.</summary>
    public bool Initiates => Node < Peer;

    /// <summary>Number of the exchange that is under way at the initiator, or was applied last.</summary>
    public long Sequence { get; set; }

    /// <summary>Whether the initiator waits for an answer.</summary>
    public bool IsInFlight { get; set; }

    /// <summary>Ticks of the clock that came while an exchange was under way and wait for their turn.</summary>
    public int Backlog { get; set; }

    /// <summary>About the time of the oldest tick whose exchange has not ended; infinite where there is none.</summary>
    public double OpenSince { get; set; } = double.PositiveInfinity;

    /// <summary>When the offer under way was first sent, and how often since, in seconds of the wall clock.</summary>
    public double SentAt { get; set; }

    public double ResendAt { get; set; }

    public int Resends { get; set; }

    /// <summary>When the link was made, or this end last applied an exchange, in units of time.</summary>
    public double UsedAt { get; set; }

    public RoundTrip RoundTrip;

    /// <summary>
    /// At the initiator: the seconds of a typical exchange, from its first offer to the answer; 0 before one is timed. Deadlines must allow
    /// for a hiccup, but the unit of time need not. Two exchanges in a row suffice to show that the link has slowed or healed.
    /// </summary>
    public double Typical => _before == 0 ? _last : Math.Clamp(_durations.Value, Math.Min(_last, _before), 2 * Math.Max(_last, _before));

    /// <summary>Whether <see cref="Typical"/> rests on two timings or more. The first may have waited for a connection or the compiler.</summary>
    public bool IsTimed => _before > 0;

    /// <summary>At the initiator: when it tells its peer the round trip again, in seconds of the wall clock.</summary>
    public double ShareAt { get; set; }

    /// <summary>At its peer: the round trip that it was told, in seconds; 0 before.</summary>
    public double Shared { get; set; }

    /// <summary>The w that was applied last; the peer of the initiator answers it again to whoever repeats the offer.</summary>
    public double* W { get; }

    /// <summary>|w|: how far apart the messages of the two ends were at the last exchange.</summary>
    public double SizeOfW(int dimension)
    {
        double sum = 0;
        for (int c = 0; c < dimension; c++) sum += W[c] * W[c];
        return Math.Sqrt(sum);
    }

    /// <summary>At the peer of the initiator: the epoch in which w was applied.</summary>
    public ulong EpochOfW { get; set; }

    /// <summary>The offer under way has been answered, so many seconds after it was first sent.</summary>
    public void Learn(double seconds)
    {
        // a first offer that had to be repeated may have waited for the connection
        if (Resends > 0 && _last == 0)
        {
            RoundTrip.Answered(seconds);
            return;
        }
        RoundTrip.Take(seconds, isRepeated: Resends > 0);
        Time(seconds);
    }

    /// <summary>An exchange has taken so many seconds, or a probe says that it would.</summary>
    public void Time(double seconds)
    {
        _durations.Add(seconds);
        (_before, _last) = (_last, seconds);
    }

    /// <summary>An era begins: no exchange has been made in it.</summary>
    public void Begin()
    {
        (Sequence, IsInFlight, Backlog, OpenSince) = (0, false, 0, double.PositiveInfinity);
        if (Coded is not null) Array.Clear(Coded.Reference);
    }

    public void Dispose() => _memory.Dispose();
}
