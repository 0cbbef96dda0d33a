using Gossip.Methods.Linear;
using Gossip.Objectives;

namespace Gossip.Nodes.Engines.State;

/// <summary>A node that a process owns.</summary>
/// <param name="Node">Its number.</param>
/// <param name="Objective">Its objective.</param>
/// <param name="Start">Its rows at the start, R rows of length d one after another.</param>
internal sealed record HostedNode(int Node, IObjective Objective, double[] Start)
{
    /// <summary>Its rows at the start, R rows of length d one after another.</summary>
    public double[] Start { get => field.Length == 0 && Origin is { } origin ? origin.RowsOf(Objective) : field; init; } = Start;

    /// <summary>What a live node makes its rows from in their own memory, so that the host needs no copy of them; null where they are given.</summary>
    internal StartPoint? Origin { get; init; }
}

/// <summary>The start of a node's rows: s ⊗ x₀, and if it is warm, u ⊗ ∇f(x₀) on top.</summary>
/// <param name="Method">The method of the whole graph, which has s and u.</param>
/// <param name="X">x₀, of length d; empty for zero.</param>
/// <param name="IsWarm">Whether the node takes one gradient first.</param>
internal sealed record StartPoint(LinearMethod Method, double[] X, bool IsWarm)
{
    /// <summary>The rows on the host, one after another.</summary>
    public double[] RowsOf(IObjective objective)
    {
        using NodeStates start = NodeStates.Start(Method, [objective], X.Length == 0 ? null : [X], IsWarm);
        return [.. Enumerable.Range(0, start.RowCount).SelectMany(r => start.Row(0, r).ToArray())];
    }
}
