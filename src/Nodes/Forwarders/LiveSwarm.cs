using System.Collections.Immutable;
using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Methods.Linear;
using Gossip.Topology;

namespace Gossip.Nodes.Live;

/// <summary>The earlier name of <see cref="LiveRun"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LiveSwarm
{
    private readonly LiveRun _present;

    public LiveSwarm() =>
        _present = new()
        {
            Digest = default!,
            Dimension = default!,
            Graph = default!,
            Method = default!,
            Rate = default!,
            Seed = default!,
        };

    [SetsRequiredMembers]
    private LiveSwarm(LiveRun present) => _present = present;

    public required ReadOnlyMemory<byte> Digest
    {
        get => _present.Digest;
        init => _present = _present with { Digest = value };
    }

    public required int Dimension
    {
        get => _present.Dimension;
        init => _present = _present with { Dimension = value };
    }

    public required Graph Graph
    {
        get => _present.Graph;
        init => _present = _present with { Graph = value };
    }

    public bool MeasuresCosts
    {
        get => _present.MeasuresCosts;
        init => _present = _present with { MeasuresCosts = value };
    }

    public required Func<double, double, LinearMethod> Method
    {
        get => _present.Method;
        init => _present = _present with { Method = value };
    }

    public required Func<Graph, ImmutableArray<double>, RateOrder, RatedGraph> Rate
    {
        get => _present.Rate;
        init => _present = _present with { Rate = value };
    }

    public required ulong Seed
    {
        get => _present.Seed;
        init => _present = _present with { Seed = value };
    }

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator LiveRun?(LiveSwarm? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator LiveSwarm?(LiveRun? present) => present is null ? null : new(present);
}
