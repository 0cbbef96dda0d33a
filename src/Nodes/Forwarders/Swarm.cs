using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Methods.Linear;
using Gossip.Nodes.Clocks;
using Gossip.Nodes.Simulated;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes;

/// <summary>The earlier name of <see cref="RunDefinition"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Swarm
{
    private readonly RunDefinition _present;

    public Swarm() =>
        _present = new()
        {
            Method = default!,
            Objectives = default!,
            Schedule = default!,
            Seed = default!,
        };

    [SetsRequiredMembers]
    private Swarm(RunDefinition present) => _present = present;

    public int Dimension => _present.Dimension;

    public Machines? Machines
    {
        get => _present.Machines;
        init => _present = _present with { Machines = value };
    }

    public required LinearMethod Method
    {
        get => _present.Method;
        init => _present = _present with { Method = value };
    }

    public int Nodes => _present.Nodes;

    public required IReadOnlyList<IObjective> Objectives
    {
        get => _present.Objectives;
        init => _present = _present with { Objectives = value };
    }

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

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator RunDefinition?(Swarm? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Swarm?(RunDefinition? present) => present is null ? null : new(present);
}
