using Gossip.Core;

namespace Gossip.Nodes.Live;

/// <summary>Which vectors of others are suspect, and what follows. Those that are not finite always are, and are never applied.</summary>
public sealed record Screening(
    [Key("longer updates, or differences to a neighbour, are reported and not applied; default: no limit", Above = 0)] double? Longest = null,
    [Key("a vector is reported if it is so many times as long as all earlier ones of its sender", Above = 1)] double Jump = 1000,
    [Key("exclude whoever is reported, without waiting for an operator")] bool Exclude = false);
