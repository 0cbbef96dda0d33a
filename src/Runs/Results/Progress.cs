namespace Gossip.Experiments.Running;

/// <summary>How far a run is.</summary>
/// <param name="Words">How people speak of it.</param>
/// <param name="Time">Virtual time.</param>
/// <param name="Value">What it is followed by, as measured last; NaN where it has not been.</param>
/// <param name="EventsPerSecond">Speed so far.</param>
/// <param name="Remaining">Seconds to go, estimated from the slope of the error and the limits; null while unknown.</param>
/// <param name="Cluster">Where a cluster in real time stands; null on other runtimes.</param>
public sealed record Progress(RunWords Words, double Time, double Value, double EventsPerSecond, double? Remaining, ClusterState? Cluster = null);
