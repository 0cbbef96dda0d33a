namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>Reads a wall clock, which a test may replace by a simulated one.</summary>
internal static class WallTime
{
    /// <summary>The seconds since some fixed moment.</summary>
    public static double Seconds(this TimeProvider wall) => wall.GetTimestamp() / (double)wall.TimestampFrequency;
}
