namespace Gossip.Runs.Running;

/// <summary>The names under which a method keeps its progress in the state of a pool. Snapshots have these names.</summary>
internal static class PoolParts
{
    /// <summary>The measurements, or the best point of a fit.</summary>
    public const string Progress = "progress";

    /// <summary>The time and the counts of the run.</summary>
    public const string Pulse = "pulse";
}
