using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Methods;

namespace Gossip.Experiments.Processes;

/// <summary>What an experiment may not ask of a cluster in real time.</summary>
internal static class ClusterRules
{
    public const string OnlyInOneProcess = "none: it runs with one server, on the sequential and actors runtimes";

    /// <summary>Throws <see cref="InputException"/> where it does.</summary>
    public static void Check(Experiment experiment)
    {
        Yaml.Section root = experiment.Source.Root;
        Trust.TrustRules.RefuseInRealTime(experiment);
        if (experiment.Method is GossipOptions method && !method.Is(Traits.RunsLive)) throw experiment.Refusal("method.name", $"dadao, a2cid2 or ad-psgd: {method.Name} does not run on a cluster in real time");
        if (experiment.Messages is { } messages && !(messages is SinglePrecision && experiment.Method is GossipOptions))
            throw InputException.At(root.Has("messages") ? root.Place("messages") : experiment.Place("cluster", "float32"), $"'{Catalogue.NameOf(messages)}'", experiment.Method is GossipOptions
                ? $"float32, or runtime.time: {RuntimeSettings.Virtual}: in real time, there is no other compression"
                : $"no {(root.Has("messages") ? "messages" : "float32")}: in real time, {experiment.Method.Name} sends full vectors");
        if (experiment.Method is ServerOptions)
        {
            CheckServer(experiment, root);
            return;
        }
        if (experiment.Graph.Specs.Count > 1 && Networks.Graphs(experiment).Length > 1) throw InputException.At(root.Place("graph"), $"{experiment.Graph.Specs.Count} alternating graphs", "one graph: a cluster in real time has no common clock");
        if (experiment.Clocks is { } clocks) throw InputException.At(root.Place("replay-events"), $"'{clocks}'", "no replay-events: a run in real time has its own events");
        if (experiment.Method is Dadao { Chi1: not null }) throw InputException.At(root.Place("method") + ".chi1", "a value", "no chi1: a cluster computes it from its members");
        if (experiment.Nodes.Speed is not null) _ = SimulatedMachines.Speeds(experiment, Networks.Graphs(experiment)[0].Graph);
        if (experiment.HasSimulatedMachines) RefuseSimulated(root, "only nodes.speed and nodes.overlap");
    }

    /// <summary>How many processes the nodes are divided over; at most one for each node.</summary>
    public static int Processes(Experiment experiment, int nodes)
    {
        int processes = experiment.Runtime.ProcessesFor(nodes);
        return processes <= nodes ? processes : throw InputException.At(experiment.Source.PlaceOf("runtime.processes"), $"{processes} processes for {nodes} nodes", "at least one node for each");
    }

    /// <summary>What an experiment may not ask of a cluster in virtual time.</summary>
    public static void CheckVirtual(Experiment experiment)
    {
        Yaml.Section root = experiment.Source.Root;
        if (experiment.Cluster.Float32) throw InputException.At(experiment.Place("cluster", "float32"), "'true'", "messages: float32, which also applies in virtual time");
        if (experiment.Rates.Plan is { MeasuresCosts: true }) throw InputException.At(root.Place("edge-rates") + ".costs", $"'{PlanSettings.Measured}'", "a file: in virtual time, exchanges take no time");
        if (experiment.HasSimulatedMachines || experiment.Nodes.Speed is not null) RefuseSimulated(root, "none");
    }

    private static void RefuseSimulated(Yaml.Section root, string allowed) => throw InputException.At(
        root.Place(root.Has("links") ? "links" : "nodes"), "simulated machines", $"{allowed}, or {RuntimeSettings.Sequential} or {RuntimeSettings.Actors}: processes have real times and links");

    private static void CheckServer(Experiment experiment, Yaml.Section root)
    {
        if (experiment.Graph.Specs.Count > 0) throw InputException.At(root.Place("graph"), $"'{experiment.Graph.Specs[0]}' with {experiment.Method.Name} on a cluster", $"no graph: on a cluster, all clients have one server; for a graph, use {RuntimeSettings.Sequential} or {RuntimeSettings.Actors}");
        if (experiment.HasSimulatedMachines) RefuseSimulated(root, "none");
        if (experiment.Method is FedAvg { Protocol: not null }) throw experiment.Refusal("method.protocol.kind", OnlyInOneProcess);
        if (experiment.Method is ServerOptions { Local.NeedsOneProcess: { } key }) throw InputException.At(experiment.Place("method", $"local.{key}"), experiment.Source.Found($"method.local.{key}"), OnlyInOneProcess);
        if (experiment.Clients.IsMeasured && experiment.Method is ServerOptions { Weights: UnbiasedWeights or GivenWeights } and not FedAvg)
            throw InputException.At(root.Place("method") + ".aggregation-weights", $"{experiment.Source.Found("method.aggregation-weights")} with clients.round-times: {ClientSettings.Measured}", $"estimated: the times are unknown in advance");
    }

    /// <summary>What a user should know of such a run, a sentence each.</summary>
    public static IEnumerable<string> Warnings(Experiment experiment)
    {
        if (experiment.Rates.Plan is { } plan && (plan.HasLimits || plan is { Costs: not null, MeasuresCosts: false }))
            yield return "costs, caps and budgets apply only while all nodes take part";
        if (experiment.Rates.Plan is { MeasuresCosts: true, HasLimits: true })
            yield return "caps and budgets apply only until costs are measured";
    }
}
