using Gossip.Core;

namespace Gossip.Methods.Online.Maps;

/// <summary>Steps of their own for every coordinate, projected in the norm that they are steepest in.</summary>
internal sealed class DiagonalGeometry(Domain domain, int dimension, double diameter) : Geometry
{
    private readonly double[] _squares = new double[Padding.Of(dimension)], _weights = new double[Padding.Of(dimension)];

    public override bool SeesPresent => true;

    public override void See(ReadOnlySpan<double> gradient, ReadOnlySpan<double> deviation)
    {
        for (int k = 0; k < dimension; k++)
        {
            _squares[k] += deviation[k] * deviation[k];
            _weights[k] = Math.Sqrt(2 * _squares[k]) / diameter;
        }
    }

    public override void Step(ReadOnlySpan<double> from, ReadOnlySpan<double> direction, double η, Span<double> to)
    {
        from.CopyTo(to);
        for (int k = 0; k < dimension; k++)
            if (_weights[k] > 0) to[k] -= η * direction[k] / _weights[k];
        domain.TryProject(to, _weights, dimension);
    }

    public override void Save(BinaryWriter to) => to.WriteNumbers(_squares);

    public override void Load(BinaryReader from)
    {
        from.ReadNumbers(_squares);
        for (int k = 0; k < dimension; k++) _weights[k] = Math.Sqrt(2 * _squares[k]) / diameter;
    }
}
