namespace Gossip.Methods.Linear;

/// <summary>A first part of a run, in which a method has other constants.</summary>
/// <param name="Method">The method of this stage, with the rows of the whole method and the same pattern of its flow.</param>
/// <param name="End">The time at which the next stage begins.</param>
/// <param name="Change">
/// C, R × R: at the end, rows ← C·rows. In real time, nodes change at different moments, so C must keep what exchanges conserve at each node.
/// </param>
public sealed record MethodStage(LinearMethod Method, double End, double[,] Change);
