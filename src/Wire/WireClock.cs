namespace Gossip.Wire;

/// <summary>The clock of a connection's deadlines. This class is the real one, and a simulation derives its own.</summary>
internal class WireClock : TimeProvider
{
    /// <summary>The milliseconds since some fixed moment.</summary>
    public long Milliseconds => GetTimestamp() / (TimestampFrequency / 1000);
}
