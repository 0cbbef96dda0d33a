namespace Gossip.Nodes.Cluster.Churn;

/// <summary>A change of a pool's deal, after which the training has gone on.</summary>
/// <param name="Time">The time of the run.</param>
/// <param name="Cause">Who has come or gone, in words.</param>
/// <param name="Seconds">For how long the run's time has stood still.</param>
internal sealed record PoolChange(double Time, string Cause, double Seconds)
{
    /// <summary>The seconds of the run at which its time went on.</summary>
    public double Until { get; init; }
}
