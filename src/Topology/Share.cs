namespace Gossip.Topology;

/// <summary>One message of a round, and the entry W[to, from] of its matrix: x_to += weight · (x_from − x_to).</summary>
/// <param name="From">The sender.</param>
/// <param name="To">The receiver.</param>
/// <param name="Weight">Any finite number; fastest mixing has negative ones.</param>
public readonly record struct Share(int From, int To, double Weight)
{
    /// <summary>An exchange: both nodes move towards each other by the same weight.</summary>
    public static Share[] Both(int i, int j, double weight) => [new(i, j, weight), new(j, i, weight)];
}
