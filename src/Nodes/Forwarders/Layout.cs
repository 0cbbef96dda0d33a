using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Gossip.Nodes.Live;

/// <summary>The earlier name of <see cref="NodeAssignment"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Layout
{
    private readonly NodeAssignment _present;

    public Layout(int Replica, int Replicas, uint Since) => _present = new(Replica, Replicas, Since);

    private Layout(NodeAssignment present) => _present = present;

    public int Replica
    {
        get => _present.Replica;
        init => _present = _present with { Replica = value };
    }

    public int Replicas
    {
        get => _present.Replicas;
        init => _present = _present with { Replicas = value };
    }

    public uint Since
    {
        get => _present.Since;
        init => _present = _present with { Since = value };
    }

    public bool Replaces(Layout other) => _present.Replaces(other);

    public IReadOnlyList<int> Share(int nodes) => _present.Share(nodes);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator NodeAssignment?(Layout? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Layout?(NodeAssignment? present) => present is null ? null : new(present);
}
