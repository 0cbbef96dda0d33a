using Gossip.Methods;
using Gossip.Methods.Trust;

namespace Gossip.Nodes.Live;

/// <summary>What a live node does with w = mᵢ − mⱼ besides applying it: it screens and clips, and lies if it is told to. Vectors are padded.</summary>
internal sealed class Wariness(int node, Distrust? distrust, Screen? screen, int dimension)
{
    private readonly ClippedGossip? _gossip = distrust is null ? null : new(distrust, dimension);

    /// <summary>Whether this end tells the other something else than it applies.</summary>
    public bool Lies { get; } = distrust?.Lies(node) == true;

    /// <summary>Whether w needs a second look, by <see cref="Blame"/>.</summary>
    public bool Suspects(Link link, ReadOnlySpan<double> w) => !Lies && screen?.Suspects(link.Peer, Vectors.Norm(w)) == true;

    /// <summary>Both ends see the same w, so it is the fault of the one with the longer message. Overwrites <paramref name="own"/>.</summary>
    public void Blame(Link link, Span<double> own, Span<double> w)
    {
        double mine = Vectors.Norm(own);
        Vectors.Add(link.Initiates ? -1 : 1, w, own);
        if (double.IsFinite(mine) && !(Vectors.Norm(own) <= mine) && screen!.Drops(link.Peer, Vectors.Norm(w))) w.Clear();
    }

    public void Clip(Span<double> w) => _gossip?.Clip(w);

    /// <summary>Falsifies an answer.</summary>
    public void Answer(Link link, Span<double> w)
    {
        Vectors.Scale(-1, w);
        _gossip!.Tell(node, link.Peer, w);
        Vectors.Scale(-1, w);
    }

    /// <summary>Falsifies an offer. The other message is not known yet, so the liar takes it for equal to its own.</summary>
    public void Offer(Link link, Span<double> m)
    {
        double[] told = new double[m.Length];
        _gossip!.Tell(node, link.Peer, told);
        Vectors.Add(1, told, m);
    }
}
