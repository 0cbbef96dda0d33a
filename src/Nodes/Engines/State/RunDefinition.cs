using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes;

/// <summary>What a runtime runs: a method on every node, each with its own objective, over a schedule of rated graphs.</summary>
public sealed record RunDefinition
{
    /// <summary>The method, the same at every node.</summary>
    public required LinearMethod Method { get; init; }

    /// <summary>Node i's objective; all of one dimension.</summary>
    public required IReadOnlyList<IObjective> Objectives { get; init; }

    /// <summary>Who talks to whom, how often, and when.</summary>
    public required TimeVaryingGraph Schedule { get; init; }

    /// <summary>The root seed of all clocks.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Events to replay instead of drawing them from Poisson clocks, or null.</summary>
    internal RecordedClocks? Recorded { get; init; }

    /// <summary>Machines whose speeds and absences decide which events happen; null where all nodes are alike and always there.</summary>
    internal Machines? Machines { get; init; }

    /// <summary>What messages go through before they leave; null where they travel as they are.</summary>
    internal Outbox? Outbox { get; init; }

    /// <summary>Number of nodes n.</summary>
    public int Nodes => Objectives.Count;

    /// <summary>Dimension d of the problem.</summary>
    public int Dimension => Objectives[0].Dimension;

    /// <summary>The same run with the objectives that its method takes gradients from.</summary>
    internal RunDefinition Staged() => Method.Adaptation is null ? this
        : this with { Objectives = [.. Objectives.Select(objective => Engines.State.StagedObjective.Of(objective, Method))] };

    /// <summary>All its clocks.</summary>
    internal ClockTable Clocks()
    {
        ClockTable clocks = new(Schedule, Seed, Method.TakesGradients, Machines?.GradientRates());
        // an exchange needs both of its nodes
        double presence = Machines?.Presence ?? 1;
        for (int edge = clocks.Nodes; edge < clocks.Count; edge++) clocks.Rate[edge] /= presence * presence;
        return clocks;
    }
}
