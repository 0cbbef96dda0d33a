namespace Gossip.Core;

/// <summary>A row of a small table.</summary>
/// <param name="Place">Its file and line, for messages.</param>
/// <param name="Names">The names of the columns; null without a header.</param>
/// <param name="Values">A number for each column.</param>
public sealed record NumberRow(string Place, IReadOnlyList<string>? Names, double[] Values);
