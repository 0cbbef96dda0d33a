using System.Runtime.InteropServices;
using Gossip.Core;

namespace Gossip.Methods.Online.Maps;

/// <summary>
/// from − ηA⁻¹·direction, projected onto a ball in the norm of A. Only B = A⁻¹ is kept, changed by rank one a round (Sherman and
/// Morrison), since both the step and the projection (<see cref="MetricBall"/>) need products with B alone.
/// </summary>
internal sealed class NewtonGeometry : Geometry
{
    private readonly int _dimension, _stride;
    private readonly double _radius, _beta;
    private readonly AlignedBuffer _memory;
    private readonly MetricBall _ball;
    private readonly Product _multiply;

    public NewtonGeometry(int dimension, double radius, double beta, double ridge)
    {
        (_dimension, _stride, _radius, _beta) = (dimension, Padding.Of(dimension), radius, beta);
        _memory = new((dimension + 1L) * _stride);
        for (int k = 0; k < dimension; k++) Row(k)[k] = 1 / ridge;
        _ball = new(dimension);
        _multiply = Multiply;
    }

    /// <summary>Products with B so far: a round needs a few, whatever d is.</summary>
    public long Products { get; private set; }

    private Span<double> Scratch => _memory.Slice((long)_dimension * _stride, _stride);

    public override void Step(ReadOnlySpan<double> from, ReadOnlySpan<double> direction, double η, Span<double> to)
    {
        Span<double> along = Scratch;
        Multiply(direction, along);
        Vectors.Combine(from, -η, along, to);
        if (Vectors.Norm(to) > _radius) _ball.Project(to, _radius, _multiply);
    }

    /// <summary>B ← B − (c/(1 + c gᵀBg)) (Bg)(Bg)ᵀ, c = β/2.</summary>
    public override void See(ReadOnlySpan<double> gradient, ReadOnlySpan<double> deviation)
    {
        Span<double> along = Scratch;
        Multiply(gradient, along);
        double c = _beta / 2, factor = c / (1 + c * Vectors.Dot(gradient, along));
        for (int k = 0; k < _dimension; k++) Vectors.Add(-factor * along[k], along, Row(k));
    }

    public override void Save(BinaryWriter to)
    {
        for (int k = 0; k < _dimension; k++) to.Write(MemoryMarshal.AsBytes(Row(k)));
    }

    public override void Load(BinaryReader from)
    {
        for (int k = 0; k < _dimension; k++) from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Row(k)));
    }

    protected override void Dispose(bool disposing)
    {
        _memory.Dispose();
        _ball.Dispose();
        base.Dispose(disposing);
    }

    private void Multiply(ReadOnlySpan<double> x, Span<double> to)
    {
        Products++;
        for (int k = 0; k < _dimension; k++) to[k] = Vectors.Dot(Row(k), x);
    }

    private Span<double> Row(int k) => _memory.Slice((long)k * _stride, _stride);
}
