namespace Gossip.Methods.Linear;

/// <summary>Which constants <see cref="Dadao"/> runs with.</summary>
public enum DadaoConstantSet
{
    /// <summary>The paper's, <see cref="DadaoConstants"/>. Their rate is proven.</summary>
    Paper,

    /// <summary>Constants from a numerical search. They need about a third of the steps; their rate is predicted, not proven.</summary>
    Tuned,
}
