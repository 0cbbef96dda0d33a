namespace Gossip.Methods.Online;

/// <summary>A learner whose round has two halves, between which neighbours average one vector.</summary>
internal interface ISharingLearner : IOnlineLearner
{
    /// <summary>The vector that neighbours average, padded.</summary>
    Span<double> Anchored { get; }

    /// <summary>The first half of a round, which moves <see cref="Anchored"/>.</summary>
    void Absorb(ReadOnlySpan<double> gradient);

    /// <summary>The second half, which makes the coming point. It may be repeated.</summary>
    void Prepare();
}
