namespace Gossip.Wire;

/// <summary>
/// One end of an edge whose exchanges are numbered, in real and in virtual time. Each end sends its message k once. The network may lose it,
/// or bring it twice or late. So an end that has waited long asks for the message that it lacks, with an empty message of that number.
/// An end sends k + 1 only after it has the other's k, so nobody asks for more than the last two messages.
/// </summary>
internal abstract class ExchangeChannel
{
    /// <summary>The messages that this end has sent.</summary>
    public abstract long Sent { get; }

    /// <summary>The messages of the other end that have been accepted.</summary>
    public abstract long Received { get; }

    /// <summary>Whether a message is the next one of the other end, and neither a duplicate nor out of order.</summary>
    public bool Accepts(long number) => number == Received && number <= Sent;

    /// <summary>The messages to send again when the other end asks for one. A question that later messages have overtaken gets none.</summary>
    protected IEnumerable<long> Missed(long asked)
    {
        for (long number = asked; number >= Math.Max(0, Received - 1) && number < Sent; number++)
            yield return number;
    }
}
