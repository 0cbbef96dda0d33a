using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Objectives.Losses;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What only a simulation can do, what only real clocks can, and what sites with their own tables cannot.</summary>
internal static class PlaceRules
{
    public static Rule[] All => Rule.At(Moment.Start, Rows());

    private static Rule[] Rows() =>
        [
            new Rule<MethodOptions>("measured-costs-in-one-process", Reason.NoEffect)
            {
                Where = RunsOn.OneProcess,
                Example = Example.Graph("edge-rates={ kind: optimal, costs: measured }"),
                Check = (e, _) =>
                    e.Rates.Plan is { MeasuresCosts: true }
                        ? new("edge-rates.costs", "a file, or a cluster in real time, where exchanges take time")
                        : null,
            },
            new Rule<MethodOptions>("measured-costs-in-virtual-time", Reason.NoEffect)
            {
                Where = RunsOn.VirtualCluster,
                Example = Example.Graph("edge-rates={ kind: optimal, costs: measured }"),
                Check = (e, _) =>
                    e.Rates.Plan is { MeasuresCosts: true }
                        ? new("edge-rates.costs", "a file: in virtual time, exchanges take no time")
                        : null,
            },
            new Rule<MethodOptions>("simulated-machines-in-virtual-time", Reason.NotBuilt)
            {
                Where = RunsOn.VirtualCluster,
                Example = Example.Graph("links.latency=1"),
                Check = (e, _) =>
                    e.HasSimulatedMachines || e.Links.PredictsSeconds || e.Nodes.Speed is not null || e.CorrectsSpeed
                        ? new(KeyOfMachines(e), "none, or sequential or actors: processes have real times and links")
                        {
                            Found = "simulated machines",
                        }
                        : null,
            },
            new Rule<MethodOptions>("schedule-in-real-time", Reason.NotBuilt)
            {
                Where = RunsOn.RealTime,
                Example = Example.Graph("graph={ schedule: [ring:4, star:4], every: 1 }"),
                Check = (e, _) =>
                    e.Graph.Specs.Count > 1 && Networks.Graphs(e).Length > 1
                        ? new("graph", "one graph: a cluster in real time has no common clock")
                        {
                            Found = $"{e.Graph.Specs.Count} alternating graphs",
                        }
                        : null,
            },
            new Rule<MethodOptions>("replay-in-real-time", Reason.NoEffect)
            {
                Where = RunsOn.RealTime,
                Example = Example.Graph("replay-events=events.csv"),
                Check = (e, _) =>
                    e.Clocks is not null ? new("replay-events", "no replay-events: a run in real time has its own events") : null,
            },
            new Rule<MethodOptions>("chi1-in-real-time", Reason.NoEffect)
            {
                Where = RunsOn.RealTime,
                Example = Example.Graph("method={ name: dadao, chi1: 2 }"),
                Check = (_, method) =>
                    method is Dadao { Chi1: not null } ? new("method.chi1", "no chi1: a cluster computes it from its members") : null,
            },
            new Rule<MethodOptions>("simulated-machines-in-real-time", Reason.NoEffect)
            {
                Where = RunsOn.RealTime,
                Example = Example.Graph("links.latency=1"),
                Check = (e, _) =>
                    e.HasSimulatedMachines
                        ? new(
                            KeyOfMachines(e),
                            $"{(e.Profile.HasServer ? "none" : "only nodes.speed and nodes.overlap")}, or sequential or actors: processes have real times and links"
                        )
                        {
                            Found = "simulated machines",
                        }
                        : null,
            },
        ];

    private static string KeyOfMachines(Experiment e) =>
        e.Source.Has("links") && !(e.Links.PredictsSeconds && e.Nodes.IsSimulated) ? "links" : "nodes";

    /// <summary>Whether the launcher of a cluster leaves the scores of a linear classifier to the processes that have the GPUs.</summary>
    public static bool ScoresInProcesses(Experiment experiment) =>
        experiment is { Runtime.IsReal: true, Profile: { IsFit: false, IsOfPeers: false } }
        && experiment.Problem is { Device: not (null or "cpu"), Stream: null, OfRows: Objectives.LogisticLoss or SoftmaxLoss };
}
