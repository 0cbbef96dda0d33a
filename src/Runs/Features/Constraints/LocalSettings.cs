using Gossip.Core;
using Gossip.Methods.Proximal;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>local</c>: what only some nodes know. Processes of a cluster need not agree on it.</summary>
public sealed record LocalSettings(
    [Key("a set as in problem.domain for each of some nodes, as { 0: nonnegative, London: { equality: budget.csv } }; the solution lies in all of them", Word = "kind")] IReadOnlyDictionary<string, ConvexSet>? Domain = null);
