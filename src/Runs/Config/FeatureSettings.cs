using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>problem.features</c>.</summary>
public sealed record FeatureSettings(
    [Key("the number of random gates, each with a copy of the columns: a two-layer network with one optimum (docs/how-to/constraints.md)", Least = 1, Most = 100_000)] int? Gates = null,
    [Key("a table with the direction of a gate in each row, instead of random ones", Beside = "gates")] string? Directions = null);
