namespace Gossip.Experiments.Studies;

/// <summary>Where the loops of all members stand.</summary>
/// <param name="IsAnyRunning">Whether a member has loops that have begun to train, and have not ended.</param>
/// <param name="HasAnyEnded">Whether the loops of a member have ended.</param>
/// <param name="IsStopping">Whether a member was ordered to stop.</param>
internal sealed record PeerPulse(bool IsAnyRunning, bool HasAnyEnded, bool IsStopping);
