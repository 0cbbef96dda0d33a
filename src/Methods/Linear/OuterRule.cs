namespace Gossip.Methods.Linear;

/// <summary>What a node of <see cref="GossipSgd"/> makes of D, the way that its model has gone since its last exchange.</summary>
public abstract record OuterRule
{
    /// <summary>How many times D counts in the long run.</summary>
    public abstract double Gain { get; }

    /// <summary>The method with this rule and the step size γ = <paramref name="rate"/>; x is its first row.</summary>
    public abstract LinearMethod Create(double rate);
}
