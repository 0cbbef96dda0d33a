using System.Collections.Immutable;
using System.ComponentModel;

namespace Gossip.Nodes;

/// <summary>The earlier name of <see cref="StateVectors"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public class NodeRows : IDisposable
{
    private readonly StateVectors _present;

    private protected NodeRows(StateVectors present) => _present = present;

    public int Dimension => _present.Dimension;

    public ImmutableArray<string> Names => _present.Names;

    public int Nodes => _present.Nodes;

    public int RowCount => _present.RowCount;

    public string Digest() => _present.Digest();

    public void Estimate(int node, Span<double> x) => _present.Estimate(node, x);

    public long GradientsOf(int node) => _present.GradientsOf(node);

    public double[] Mean() => _present.Mean();

    public ReadOnlySpan<double> Row(int node, int row) => _present.Row(node, row);

    public double Time(int node) => _present.Time(node);

    public void Load(BinaryReader from) => _present.Load(from);

    public void Save(BinaryWriter to) => _present.Save(to);

    public void Dispose()
    {
        _present.Dispose();
        GC.SuppressFinalize(this);
    }

    public static implicit operator StateVectors(NodeRows earlier) => earlier._present;

    public static implicit operator NodeRows(StateVectors present) =>
        present is NodeStates states ? (SwarmState)states : new NodeRows(present);
}
