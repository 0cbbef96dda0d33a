using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Objectives.Losses;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// Who takes part, who talks to whom how often, and the method with the constants that fit. Every process computes it
/// from the members it sees; two nodes exchange only when they are in the same epoch.
/// </summary>
internal sealed class MembershipView
{
    /// <summary>An epoch of the given members.</summary>
    /// <param name="id">Equal at two processes exactly if all else is.</param>
    /// <param name="incarnations">Each node's incarnation; 0 where the node is absent.</param>
    /// <param name="rated">The edges between members with their rates, on all n nodes.</param>
    /// <param name="method">The method with the constants of this graph.</param>
    /// <param name="dimension">d.</param>
    public MembershipView(ulong id, ImmutableArray<uint> incarnations, RatedGraph rated, LinearMethod method, int dimension)
    {
        (Id, Incarnations, Rated) = (id, incarnations, rated);
        Members = [.. Enumerable.Range(0, incarnations.Length).Where(Has)];
        Kernel = new LinearKernel(method, dimension);
    }

    /// <summary>The epoch's name.</summary>
    public ulong Id { get; }

    /// <summary>Each node's incarnation, 0 where it is absent.</summary>
    public ImmutableArray<uint> Incarnations { get; }

    /// <summary>The nodes that take part, in order.</summary>
    public ImmutableArray<int> Members { get; }

    /// <summary>The nodes that take no part, but whose shares are kept, in order.</summary>
    public ImmutableArray<int> Away { get; init; } = [];

    /// <summary>Whether the method has its safe constants in the place of those that were asked for.</summary>
    public bool IsSafe { get; init; }

    /// <summary>A hash of the nodes whose objectives count: the members, and those that are away. Rows are kept while it stays the same.</summary>
    public ulong Objective =>
        field != 0 ? field : field = Counted.Aggregate(CounterStream.Golden, (hash, node) => CounterStream.Mix(hash + (ulong)node));

    /// <summary>The nodes whose objectives do not count, in order: they are given up or excluded, or have never come.</summary>
    public int[] Lacking => field ??= [.. Enumerable.Range(0, Incarnations.Length).Except(Counted)];

    /// <summary>A spanning tree along the admitted edges, by places in <see cref="Members"/>.</summary>
    public MemberTree Tree => field ??= MemberTree.Along([.. Members.Select(node => (int[])[node])], Admitted);

    /// <summary>The root seed of the Poisson clocks.</summary>
    public ulong Seed { get; init; }

    /// <summary>The Poisson clocks. With all nodes and the experiment's rates, they are those of its simulation.</summary>
    public ClockTable Clocks => field ??= new(TimeVaryingGraph.Constant(Rated), Seed);

    /// <summary>The edges in force and their rates.</summary>
    public RatedGraph Rated { get; }

    /// <summary>χ₁ of these rates.</summary>
    public double Chi1 { get; init; } = 1;

    /// <summary>The version of the measured costs that the rates were planned for; 0 for none.</summary>
    public long CostVersion { get; init; }

    /// <summary>What every gradient and proximal step goes through, so that weighted members fit their pooled rows.</summary>
    public Pooling Pooling { get; init; } = Pooling.None;

    /// <summary>The method, compiled.</summary>
    public LinearKernel Kernel { get; }

    /// <summary>The edges that measured costs have not left out. The others may be dead.</summary>
    public Graph Admitted { get => field ?? Rated.Graph; init; }

    private IEnumerable<int> Counted => Members.Concat(Away).Order();

    /// <summary>Whether a node takes part.</summary>
    public bool Has(int node) => Incarnations[node] != 0;
}
