using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Methods.Rounds;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Rounds;

/// <summary>The earlier name of <see cref="RoundRunDefinition"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RoundSwarm
{
    private readonly RoundRunDefinition _present;

    public RoundSwarm() =>
        _present = new()
        {
            Method = default!,
            Objectives = default!,
            Weights = default!,
        };

    [SetsRequiredMembers]
    private RoundSwarm(RoundRunDefinition present) => _present = present;

    public int Dimension => _present.Dimension;

    public required RoundMethod Method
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

    public ulong Seed
    {
        get => _present.Seed;
        init => _present = _present with { Seed = value };
    }

    public required Schedule Weights
    {
        get => _present.Weights;
        init => _present = _present with { Weights = value };
    }

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator RoundRunDefinition?(RoundSwarm? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator RoundSwarm?(RoundRunDefinition? present) => present is null ? null : new(present);
}
