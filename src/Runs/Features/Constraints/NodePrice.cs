namespace Gossip.Experiments.Constraints;

/// <summary>Where a node of a <see cref="Dispatch"/> has ended, in the units of its file.</summary>
/// <param name="Node">Its name.</param>
/// <param name="Price">Its own estimate of the price.</param>
/// <param name="Output">What its generators make at that price.</param>
/// <param name="Demand">What it needs.</param>
/// <param name="Cost">What its output costs.</param>
public sealed record NodePrice(string Node, double Price, double Output, double Demand, double Cost);
