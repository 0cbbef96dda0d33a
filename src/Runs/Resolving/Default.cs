namespace Gossip.Runs.Resolving;

/// <summary>The value of a key that the user has left open.</summary>
/// <param name="Key">The key, such as <c>problem.bias</c>.</param>
/// <param name="Value">The value, as YAML.</param>
/// <param name="Why">The reason, for the user; null for a detail that nobody is told of.</param>
internal sealed record Default(string Key, string Value, string? Why);
