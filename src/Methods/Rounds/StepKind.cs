namespace Gossip.Methods.Rounds;

/// <summary>Where the vectors of a step come from.</summary>
public enum StepKind
{
    /// <summary>v = ∇fᵢ(q) at the point q that the step takes.</summary>
    Gradient,

    /// <summary>v = Σⱼ wᵢⱼ (mᵢ − mⱼ) over the neighbours j, for each message m that the step takes: one communication per edge.</summary>
    Gossip,

    /// <summary>v = (1/n) Σⱼ mⱼ over all nodes: an all-reduce up and down a spanning tree, n − 1 communications.</summary>
    Average,

    /// <summary>None come: a rule changes the node's rows in any way, see <see cref="RoundStep.Local"/>.</summary>
    Local,
}
