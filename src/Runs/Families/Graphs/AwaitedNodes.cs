using Gossip.Core;
using Gossip.Experiments;
using Gossip.Nodes;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Nodes.Engines.Timing;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Families.Graphs;

/// <summary>
/// The simulated absences of a run with adaptive constants. The sums of its stages need every node, so the run waits for the absent
/// ones, as a cluster does. Its events are those of nodes that are always there.
/// </summary>
internal sealed class AwaitedNodes
{
    /// <summary>If all nodes are there for a smaller share of the time, the run would almost only wait.</summary>
    private const double LeastPresence = 1e-3;

    private readonly Machines _machines;

    private AwaitedNodes(Machines machines) => _machines = machines;

    /// <summary>The same machines without their absences.</summary>
    public Machines Present => _machines with { AwayShare = 0, Trace = null };

    /// <summary>The first node that leaves for ever; null for none.</summary>
    public int? Lost => _machines.Trace?.FirstLost;

    /// <summary>Null for a run that has no absences, or goes on during them.</summary>
    /// <exception cref="InputException">Random absences hardly ever leave all nodes there.</exception>
    public static AwaitedNodes? Of(Experiment experiment, Machines machines)
    {
        if (!machines.HasAbsences || !experiment.IsAdaptive)
            return null;
        int nodes = machines.Speeds.Count;
        double most = 1 - Math.Pow(LeastPresence, 1.0 / nodes);
        return machines.Trace is null && machines.AwayShare > most
            ? throw experiment.Refusal(
                "nodes.downtime.fraction",
                $"less than {NumberFormat.Number(most)}, or method.constants: tuned: "
                    + $"adaptive constants wait for all {nodes} nodes, which would hardly ever be there at once"
            )
            : new(machines);
    }

    /// <summary>The clock of a run, with its waits.</summary>
    public WaitingTimingModel Clock(RunDefinition definition) => new(new(definition, Present), _machines);

    /// <summary>The method's time beyond which a run cannot get, since a node never returns; infinite where all do.</summary>
    public double LastTime(RunDefinition definition) => Lost is null ? double.PositiveInfinity : Clock(definition).LastTime();
}
