namespace Gossip.Methods.Linear;

/// <summary>A method whose nodes and edges act on Poisson clocks of their own.</summary>
public abstract record EventOptions : GossipOptions
{
    /// <summary>The method for a problem and its graph.</summary>
    public abstract LinearMethod Build(IGossipFacts facts);

    /// <summary>The same for compressed exchanges, whose w has 1 + <paramref name="omega"/> times its square: they go so much less far.</summary>
    public virtual LinearMethod Build(IGossipFacts facts, double omega)
    {
        LinearMethod exact = Build(facts);
        return exact with
        {
            Flow = exact.Flow is MixingFlow mixing ? mixing.Slower(1 + omega) : exact.Flow,
            ExchangeGain = [.. exact.ExchangeGain.Select(e => e / (1 + omega))],
        };
    }
}
