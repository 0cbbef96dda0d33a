using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Trust;
using Gossip.Nodes.Engines.State;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>What a live node does with w = own − theirs besides applying it: it screens and clips, and lies if it is told to. Vectors are padded.</summary>
internal sealed class Wariness(int node, Distrust? distrust, Screen? screen, int dimension)
{
    private readonly ClippedGossip? _gossip = distrust is null ? null : new(distrust, dimension);

    /// <summary>Whether this end tells the other something else than it applies.</summary>
    public bool Lies { get; } = distrust?.Lies(node) == true;

    /// <summary>Whether a w of this length needs a second look, by <see cref="Blame"/>.</summary>
    public bool Suspects(int peer, double length) => !Lies && screen?.Suspects(peer, length) == true;

    /// <summary>Both ends see the same w, so it is the fault of the one with the longer message. Overwrites <paramref name="own"/>.</summary>
    public void Blame(int peer, Span<double> own, Span<double> w)
    {
        double mine = Vectors.Norm(own);
        Vectors.Add(-1, w, own);
        if (double.IsFinite(mine) && !(Vectors.Norm(own) <= mine) && screen!.Drops(peer, Vectors.Norm(w))) w.Clear();
    }

    /// <summary>Whether <see cref="Clip"/> would change a w of this length.</summary>
    public bool Clips(double length) => distrust is { Clip: var τ } && double.IsFinite(τ) && !(length <= τ);

    public void Clip(Span<double> w) => _gossip?.Clip(w);

    /// <summary>Falsifies a message m. A liar that does not know the other message yet takes it for equal to its own.</summary>
    public void Falsify(int peer, Span<double> m, ReadOnlySpan<double> theirs)
    {
        double[] known = Padding.Copy(theirs.IsEmpty ? m : theirs);
        Vectors.Add(-1, known, m);
        _gossip!.Tell(node, peer, m);
        Vectors.Add(1, known, m);
    }
}
