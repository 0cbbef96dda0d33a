using System.Collections.Immutable;
using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Gossip.Topology;

/// <summary>The earlier name of <see cref="TimeVaryingGraph"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Schedule
{
    private readonly TimeVaryingGraph _present;

    public Schedule(IEnumerable<RatedGraph> graphs, double every) => _present = new(graphs, every);

    private Schedule(TimeVaryingGraph present) => _present = present;

    public double Chi1 => _present.Chi1;

    public double Chi2 => _present.Chi2;

    public bool Chi2IsExact => _present.Chi2IsExact;

    public double Every => _present.Every;

    public ImmutableArray<RatedGraph> Graphs => _present.Graphs;

    public int Nodes => _present.Nodes;

    public Graph Union => _present.Union;

    public int ActiveAt(double time) => _present.ActiveAt(time);

    public double ActiveTime(int graph, double time) => _present.ActiveTime(graph, time);

    public double ToGlobal(int graph, double active) => _present.ToGlobal(graph, active);

    public static Schedule Constant(RatedGraph graph) => Gossip.Topology.TimeVaryingGraph.Constant(graph);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator TimeVaryingGraph?(Schedule? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Schedule?(TimeVaryingGraph? present) => present is null ? null : new(present);
}
