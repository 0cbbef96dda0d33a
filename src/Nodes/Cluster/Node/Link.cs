using Gossip.Core.Messages;
using Gossip.Methods.Linear;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// One node's end of an edge in real time: it carries the messages of the exchanges, and times them. Times are seconds of the wall clock.
/// <para>
/// An end's lead is the time from sending its message to the arrival of the other's. It is negative at an end that comes late. The two leads
/// of an exchange add up to the round trip, whoever came first. So each message carries its sender's lead in the exchange before.
/// </para>
/// </summary>
/// <param name="node">The node at this end.</param>
/// <param name="peer">The node at the other end.</param>
/// <param name="messageLength">The numbers of a message.</param>
/// <param name="post">Takes the messages.</param>
/// <param name="firstRoundTrip">What a round trip is taken to last until one is measured.</param>
internal sealed class Link(int node, int peer, int messageLength, IMessageSender post, double firstRoundTrip) : ExchangeChannel, IDisposable
{
    /// <summary>Nothing is asked for or repeated sooner than this.</summary>
    public const double LeastDeadline = 0.02;

    /// <summary>A question is small, while a loss that nobody notices holds all nodes up.</summary>
    private const double LongestPause = 0.5;

    /// <summary>Deadlines double after each loss, up to these seconds and the time of a message at so many numbers a second.</summary>
    private const double LongestDeadline = 5;
    private const double LeastBandwidth = 1e4;

    private readonly TrimmedMean _durations = new();
    private RoundTrip _roundTrip = new(firstRoundTrip, LeastDeadline);
    private (double Last, double Before) _timings;
    private EdgeHeader _header;

    /// <summary>The own message of the last exchange, which the peer may lack until its next one has come.</summary>
    private MessageBuffer? _kept;
    private (double Kept, double Open) _postedAt;

    /// <summary>The peer's message after the next, if it has overtaken that one, and when it came.</summary>
    private (EdgeHeader Header, MessageBuffer Numbers, double At)? _ahead;
    private double _arrivedAt;
    private double _askedAt;
    private double _lead;
    private long _peerLacks = -1;

    public int Node => node;

    public int Peer => peer;

    public int MessageLength => messageLength;

    /// <summary>Whether this is the end with the lower number, which reports on the edge and sends first where messages take turns.</summary>
    public bool Initiates => node < peer;

    /// <summary>
    /// The rate of the edge's clock; null until it is agreed. Each process plans the rates itself, and processors may round differently.
    /// But both ends must draw the very same ticks, so the rate of the lower end counts.
    /// </summary>
    public double? Rate { get; private set; }

    /// <summary>The exchanges that this end has applied in the present era.</summary>
    public long Sequence { get; private set; }

    public override long Sent => Sequence + (IsInFlight ? 1 : 0);

    public override long Received => Sequence + (Theirs is null ? 0 : 1);

    /// <summary>Whether this end has sent its message of an exchange that it has not applied yet.</summary>
    public bool IsInFlight => Own is not null;

    /// <summary>The own message of the exchange under way; null between exchanges.</summary>
    public MessageBuffer? Own { get; private set; }

    /// <summary>The peer's message of the next exchange; null until it has come.</summary>
    public MessageBuffer? Theirs { get; private set; }

    /// <summary>Whether the peer has asked for the message of an exchange that this end has not reached.</summary>
    public bool IsAwaited => _peerLacks >= Sent;

    /// <summary>This end of compressed exchanges; null where messages travel whole.</summary>
    public ICodedEdge? Coded { get; init; }

    /// <summary>|w| of the last exchange: how far apart the messages of the two ends were.</summary>
    public double Disagreement { get; set; }

    /// <summary>When this end first sent its last message.</summary>
    public double SentAt { get; private set; }

    /// <summary>How often a message was sent again since then.</summary>
    public int Resends { get; private set; }

    /// <summary>How long a message may be under way before it counts as lost.</summary>
    public double Deadline => Math.Min(_roundTrip.Deadline, LongestDeadline + messageLength / LeastBandwidth);

    /// <summary>A typical round trip; 0 before one is timed. Two timings in a row suffice to show that the link has slowed or healed.</summary>
    public double Typical =>
        _timings is (var last, > 0 and var before)
            ? Math.Clamp(_durations.Value, Math.Min(last, before), 2 * Math.Max(last, before))
            : _timings.Last;

    /// <summary>Whether <see cref="Typical"/> rests on two timings or more. The first may have waited for a connection or the compiler.</summary>
    public bool IsTimed => _timings.Before > 0;

    public double TimedAt { get; private set; }

    /// <summary>Forgets all exchanges, and begins to agree on the rate. An edge that is left out has no planned rate.</summary>
    public void BeginEra(ulong epoch, ulong era, double? planned)
    {
        _header = new(EdgeMessageKind.Message, node, peer, epoch, era, 0, 0, 0);
        (Sequence, _peerLacks) = (0, -1);
        DropMessages();
        Coded?.Reset(0, []);
        Rate = planned is null || Initiates ? planned ?? 0 : null;
        if (planned is not null)
            SendRate();
    }

    /// <summary>Tells the rate from the lower end, or asks for it from the higher one.</summary>
    public void SendRate() => post.Send(_header with { Kind = EdgeMessageKind.Clock, Rate = Rate ?? 0 }, []);

    /// <summary>Answers the question for the rate, or takes the answer.</summary>
    public void HearRate(double rate)
    {
        if (Initiates)
            SendRate();
        else if (rate is >= 0 and < double.MaxValue)
            Rate ??= rate;
    }

    /// <summary>Sends the own message of the next exchange. The link takes its buffer over.</summary>
    public void Send(MessageBuffer message, double now)
    {
        Invariants.Assert(!IsInFlight, "a link has one exchange under way at most");
        (Own, SentAt, _postedAt.Open, Resends) = (message, now, now, 0);
        post.Share((_header with { Sequence = Sequence }).WithLead(_lead), message);
    }

    /// <summary>Keeps a message of the peer, unless it is a duplicate.</summary>
    public void Receive(in EdgeHeader header, MessageBuffer numbers, double now)
    {
        if (IsInFlight && header.Sequence == Sent)
            _ahead ??= (header, numbers.Retain(), now);
        if (numbers.Length != messageLength || !Accepts(header.Sequence))
            return;
        Invariants.Assert(Theirs is null, "a neighbour is one exchange ahead at most");
        _kept?.Dispose();
        // A copy that replaces a lost message says nothing of the link's speed.
        (Theirs, _kept, _arrivedAt) = (numbers.Retain(), null, header.IsRepeated ? double.NaN : now);
        if (Sequence > 0 && _lead + header.Lead is > 0 and < double.MaxValue and var seconds)
            Time(seconds, now);
        else if (Sequence > 0)
            _roundTrip.Answered();
    }

    /// <summary>Ends the exchange under way.</summary>
    public void Complete()
    {
        Invariants.Assert(IsInFlight && Theirs is not null, "an exchange has a message of each end");
        Theirs!.Dispose();
        (_kept, Own, Theirs) = (Own, null, null);
        (_lead, _postedAt.Kept) = (_arrivedAt - SentAt, _postedAt.Open);
        Sequence++;
        if (_ahead is var (header, numbers, at))
        {
            _ahead = null;
            Receive(header, numbers, at);
            numbers.Dispose();
        }
    }

    /// <summary>Asks for the peer's message if it is overdue, after pauses that double.</summary>
    public void AskIfOverdue(double waitingSince, double now)
    {
        double pause = Math.Min(LongestPause, Math.Max(Deadline, _askedAt - waitingSince));
        if (now < Math.Max(waitingSince, _askedAt) + pause)
            return;
        _askedAt = now;
        post.Send(_header with { Sequence = Received }, []);
    }

    /// <summary>Answers the peer's question with the messages that cannot still be on their way, and returns how many these are.</summary>
    public int Repeat(long asked, double now)
    {
        _peerLacks = Math.Max(_peerLacks, asked);
        int repeated = 0;
        foreach (long number in Missed(asked))
        {
            ref double postedAt = ref number < Sequence ? ref _postedAt.Kept : ref _postedAt.Open;
            MessageBuffer message = number < Sequence ? _kept! : Own!;
            // While a connection still holds the message, a copy would only queue behind it.
            if (message.IsShared)
                postedAt = now;
            if (now < postedAt + Deadline)
                continue;
            (postedAt, repeated) = (now, repeated + 1);
            EdgeHeader header = _header.WithLead(double.NaN) with { Sequence = number, IsRepeated = true };
            post.Share(header, message);
        }
        if (repeated > 0)
            _roundTrip.Missed();
        Resends += repeated;
        return repeated;
    }

    /// <summary>A round trip has taken so many seconds.</summary>
    public void Time(double seconds, double now)
    {
        _roundTrip.Learn(seconds);
        TimedAt = now;
        AddDuration(seconds);
    }

    /// <summary>Counts so many seconds for <see cref="Typical"/> alone, as those of a silence.</summary>
    public void AddDuration(double seconds)
    {
        _durations.Add(seconds);
        _timings = (seconds, _timings.Last);
    }

    public void Dispose()
    {
        DropMessages();
        Coded?.Dispose();
    }

    private void DropMessages()
    {
        foreach (MessageBuffer? message in (MessageBuffer?[])[_kept, Own, Theirs, _ahead?.Numbers])
            message?.Dispose();
        (_kept, Own, Theirs, _ahead) = (null, null, null, null);
    }
}
