using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>checkpoint</c>.</summary>
public sealed record CheckpointSettings(
    [Key("units of time between checkpoints; default: one a minute. Ctrl-C and kill always save one", Above = 0)] double? Every = null
);
