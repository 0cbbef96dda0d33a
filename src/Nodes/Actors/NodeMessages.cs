using System.Buffers;
using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>Go over to an epoch.</summary>
internal sealed record SwitchTo(MembershipView Epoch);

/// <summary>Write the checkpoint.</summary>
internal sealed class Save
{
    public static readonly Save Now = new();

    /// <summary>What is saved in the place of the node's own estimate, or null.</summary>
    public double[]? Mean { get; init; }
}

/// <summary>Say where you are.</summary>
internal sealed record Look(TaskCompletionSource<NodesReport> Answer, Detail Detail);

/// <summary>Where the nodes of one actor are.</summary>
internal sealed record NodesReport(ImmutableArray<NodeReport> Nodes)
{
    /// <summary>The term of the server that they know; 0 without one.</summary>
    public ulong Term { get; init; }

    /// <summary>The server, if this actor holds it.</summary>
    public ServerReport? Server { get; init; }
}

/// <summary>A message of another node, in memory rented from the shared pool. Long vectors stay out of that pool, which would keep one for each thread.</summary>
internal sealed class Arrival(EdgeHeader header, ReadOnlySpan<double> vector)
{
    private readonly double[] _vector = Copy(vector);
    private readonly int _length = vector.Length;

    public EdgeHeader Header { get; } = header;

    public ReadOnlySpan<double> Vector => _vector.AsSpan(0, _length);

    public void Return()
    {
        if (_length < LongVectors.Least) ArrayPool<double>.Shared.Return(_vector);
    }

    private static double[] Copy(ReadOnlySpan<double> vector)
    {
        if (vector.Length >= LongVectors.Least) return LongVectors.Copy(vector);
        double[] rented = ArrayPool<double>.Shared.Rent(vector.Length);
        vector.CopyTo(rented);
        return rented;
    }
}
