namespace Gossip.Sdp.Design;

/// <summary>The links that were found.</summary>
/// <param name="Plan">The links with their best rates, and both proofs.</param>
internal sealed record LinkDesign(Plan Plan)
{
    /// <summary>Other networks with their best rates: today's links, and the usual graphs within the same limits.</summary>
    public IReadOnlyList<Rival> Rivals { get; init; } = [];

    /// <summary>All candidates together; null where they are too many.</summary>
    public Rival? All { get; init; }

    /// <summary>How many sets of links were tried, where these were all with at least <see cref="Fewest"/> links; else 0.</summary>
    public long Tried { get; init; }

    /// <summary>See <see cref="Tried"/>.</summary>
    public int Fewest { get; init; }
}
