namespace Gossip.Methods.Trust;

/// <summary>Who lies, and how far a neighbour can pull a node.</summary>
/// <param name="Attack">The liars; null for none.</param>
/// <param name="Clip">τ, the longest difference to a neighbour; infinite for any, and NaN for the second longest of each round.</param>
public sealed record Distrust(Attack? Attack, double Clip = double.PositiveInfinity)
{
    /// <summary>Whether a node lies.</summary>
    public bool Lies(int node) => Attack?.Has(node) == true;
}
