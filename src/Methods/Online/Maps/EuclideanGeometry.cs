namespace Gossip.Methods.Online.Maps;

/// <summary>Π(from − η·direction).</summary>
internal sealed class EuclideanGeometry(Domain domain, int dimension) : Geometry
{
    public override void Step(ReadOnlySpan<double> from, ReadOnlySpan<double> direction, double η, Span<double> to)
    {
        Vectors.Combine(from, -η, direction, to);
        domain.Project(to, dimension);
    }
}
