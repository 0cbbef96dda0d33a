using System.Collections.Immutable;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Objectives.Losses;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>What all processes of a cluster agree on; the objectives are each node's own.</summary>
internal sealed record LiveRun
{
    /// <summary>The graph when everybody is there.</summary>
    public required Graph Graph { get; init; }

    /// <summary>Gives a connected graph of two or more nodes its rates; costs of its edges are given where they are measured, else none, and what was ordered
    /// while it runs. Rates that do not fit the graph, or are too low, are an <see cref="Core.InputException"/>.</summary>
    public required Func<Graph, ImmutableArray<double>, RateOrder, RatedGraph> Rate { get; init; }

    /// <summary>The method for a χ₁ and a χ₂.</summary>
    public required Func<double, double, LinearMethod> Method { get; init; }

    /// <summary>What makes some members minimise the objective of their pooled rows.</summary>
    internal Func<IReadOnlyList<int>, Pooling> PoolingOf { get; init; } = _ => Pooling.None;

    /// <summary>The method for such members, a χ₁ and a χ₂; null where nodes have no weights.</summary>
    internal Func<Pooling, double, double, LinearMethod>? PooledMethod { get; init; }

    /// <summary>The same with constants that bear frequent absences; null where the experiment has those already.</summary>
    internal Func<Pooling, double, double, LinearMethod>? SafeMethod { get; init; }

    /// <summary>Whether rates follow what exchanges are measured to cost.</summary>
    public bool MeasuresCosts { get; init; }

    /// <summary>Whether exchanges take no time from gradients. Else a unit of time lasts a gradient and the exchanges of the busiest node.</summary>
    public bool Overlap { get; init; } = true;

    /// <summary>Whether the method has momentum across edges, and so must wait for a gradient that is late.</summary>
    public bool IsAccelerated { get; init; } = true;

    /// <summary>Whether steps are weighted so that slow nodes count as much as fast ones, and learners end together.</summary>
    internal bool CorrectsSpeed { get; init; }

    /// <summary>Whether gradients have noise that is planned for every tick, so that a typical node should drop none.</summary>
    internal bool IsPrivate { get; init; }

    /// <summary>Whether newcomers and nodes that return take the model of the others. Methods with dual rows always do that.</summary>
    internal bool SharesModel { get; init; }

    /// <summary>d.</summary>
    public required int Dimension { get; init; }

    /// <summary>The root seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>SHA-256 of what must be equal at all processes.</summary>
    public required ReadOnlyMemory<byte> Digest { get; init; }
}
