using Gossip.Methods.Online.Domains;
using Gossip.Methods.Online.Maps;

namespace Gossip.Methods.Online;

/// <summary>The distance that steps are measured in: what "near the anchor" means.</summary>
public abstract record MirrorMap
{
    /// <summary>½|x|².</summary>
    public static MirrorMap Euclidean { get; } = new EuclideanMap();

    /// <summary>Σ xₖ ln xₖ, on the simplex: steps multiply.</summary>
    public static MirrorMap Entropy { get; } = new EntropyMap();

    /// <summary>Why it does not go with a domain; null where it does.</summary>
    public abstract string? Refusal(Domain domain);

    /// <summary>Steps of this map on a domain of dimension d, nothing seen yet.</summary>
    public abstract Geometry On(Domain domain, int dimension);

    private sealed record EuclideanMap : MirrorMap
    {
        public override string? Refusal(Domain domain) => null;

        public override Geometry On(Domain domain, int dimension) => new EuclideanGeometry(domain, dimension);
    }

    private sealed record EntropyMap : MirrorMap
    {
        public override string? Refusal(Domain domain) => domain is Simplex { Sum: null or 1 } ? null : domain is Simplex ? "a simplex with the sum 1" : "simplex";

        public override Geometry On(Domain domain, int dimension) => new EntropyGeometry(dimension);
    }
}
