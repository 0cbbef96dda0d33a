using Gossip.Objectives.Programs;

namespace Gossip.Objectives.Streams;

/// <summary>The stream of a node that another process holds. Here no more is known than its dimension and its length.</summary>
internal sealed class RemoteStream(int dimension, long? length) : LossStream
{
    public override int Dimension => dimension;

    public override long? Length => length;

    public override bool Next() => throw NotHere();

    public override double Value(ReadOnlySpan<double> x) => throw NotHere();

    public override double Gradient(ReadOnlySpan<double> x, Span<double> gradient) => throw NotHere();

    private static InvalidOperationException NotHere() => new("the stream of a node of another process");
}
