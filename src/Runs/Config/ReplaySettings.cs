using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>replay-events</c>.</summary>
public sealed record ReplaySettings([Key("an events.csv of an earlier run")] string? File = null);
