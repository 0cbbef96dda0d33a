using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Methods.Linear;
using Gossip.Nodes.Clocks;
using Gossip.Topology;

namespace Gossip.Nodes.Virtual;

/// <summary>The earlier name of <see cref="VirtualEventRun"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record VirtualSwarm
{
    private readonly VirtualEventRun _present;

    public VirtualSwarm() =>
        _present = new()
        {
            Dimension = default!,
            Method = default!,
            Schedule = default!,
            Seed = default!,
            Digest = default!,
        };

    [SetsRequiredMembers]
    private VirtualSwarm(VirtualEventRun present) => _present = present;

    public required int Dimension
    {
        get => _present.Dimension;
        init => _present = _present with { Dimension = value };
    }

    public required LinearMethod Method
    {
        get => _present.Method;
        init => _present = _present with { Method = value };
    }

    public int Nodes => _present.Nodes;

    public RecordedClocks? Recorded
    {
        get => _present.Recorded;
        init => _present = _present with { Recorded = value };
    }

    public required Schedule Schedule
    {
        get => _present.Schedule;
        init => _present = _present with { Schedule = value };
    }

    public required ulong Seed
    {
        get => _present.Seed;
        init => _present = _present with { Seed = value };
    }

    public static VirtualSwarm Of(Swarm swarm, ReadOnlyMemory<byte> digest) => Gossip.Nodes.Virtual.VirtualEventRun.Of(swarm, digest);

    public required ReadOnlyMemory<byte> Digest
    {
        get => _present.Digest;
        init => _present = _present with { Digest = value };
    }

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator VirtualEventRun?(VirtualSwarm? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator VirtualSwarm?(VirtualEventRun? present) => present is null ? null : new(present);
}
