using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>actors</c>.</summary>
public sealed record ActorSettings([Key("nodes per actor; auto: chosen for speed", Least = 1, None = "auto")] int? NodesPerActor = null);
