using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Methods.Rounds;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What methods on a graph refuse, by their <see cref="Traits"/>.</summary>
internal static class GraphRules
{
    private const string ClusterTiming = "links={ timing: cluster, gradient-ms: 20 }";
    private const string AtSites = "dadao, a2cid2, ad-psgd, newton and lbfgs do, also at sites";

    public static Rule[] All => [.. Rule.At(Moment.Keys, OfKeys()), .. Rule.At(Moment.Start, OfRuns())];

    private static Rule[] OfKeys() =>
        [
            new Rule<RoundOptions>("rounds-in-real-time", Reason.NotBuilt)
            {
                Where = RunsOn.RealTime,
                Example = Example.Graph("method=extra"),
                Check = (_, method) =>
                    !method.Is(Traits.RunsLive)
                        ? new(
                            "method.name",
                            $"runtime.time: virtual (gossip cluster --time virtual): {method.Name} does not run on a cluster in real time; {AtSites}"
                        )
                        : null,
            },
            new Rule<EventOptions>("baseline-on-cluster", Reason.NotBuilt)
            {
                Where = RunsOn.Processes,
                Example = Example.Graph("method=gossip"),
                Check = (_, method) =>
                    !method.Is(Traits.RunsLive)
                        ? new(
                            "method.name",
                            $"runtime: sequential or actors (gossip run): {method.Name} does not run on a cluster; {AtSites}"
                        )
                        : null,
            },
            new Rule<GossipOptions>("gradient-start", Reason.NoEffect)
            {
                Example = Example.Graph("method=extra", "start=gradient"),
                Check = (e, method) =>
                    e.Start.Kind == StartSettings.Gradient && !method.Is(Traits.StartsWarm)
                        ? new("start", $"zero, or a file: {method.Name} cannot start with a gradient")
                        : null,
            },
            new Rule<GossipOptions>("start-of-dual-method", Reason.NoEffect)
            {
                Example = Example.Graph("method=msda", "start.from=origin"),
                Check = (e, method) =>
                    method.Is(Traits.Dual) && e.Start is { From: not StartSettings.Auto, IsModel: false }
                        ? new("start", $"no start: {method.Name} starts at the optima of the nodes' own objectives, or from a model.json")
                        : null,
            },
            new Rule<GossipOptions>("schedule-of-one-graph-method", Reason.Unsound)
            {
                Example = Example.Graph("method=msda", "graph={ schedule: [ring:4, star:4], every: 1 }"),
                Check = (e, method) =>
                    method.Is(Traits.OneGraph) && e.Graph.Specs.Count > 1
                        ? new(
                            "graph",
                            $"one graph: {method.Name} does not support time-varying graphs; adom-plus, dgd and gradient-tracking do"
                        )
                        : null,
            },
            new Rule<GossipOptions>("averaging-from-origin", Reason.NoEffect)
            {
                Example = Example.Graph("method=gossip", "start.from=origin"),
                Check = (e, method) =>
                    method.Is(Traits.Averages) && e.Start.From == StartSettings.Origin
                        ? new(
                            "start",
                            $"{{ from: auto }} for the optima of the nodes' own objectives, or a file with one row per node: {method.Name} averages these"
                        )
                        : null,
            },
            new Rule<GossipOptions>("weights-of-averaging", Reason.NotBuilt)
            {
                Example = Example.Graph("method=gossip", "clients.weights=samples"),
                Check = (e, method) =>
                    method.Is(Traits.Averages) && e.Clients.Weights is not null
                        ? new("clients.weights", $"no weights: {method.Name} averages vectors of equal weight")
                        : null,
            },
            new Rule<GossipOptions>("objective-of-averaging", Reason.NoEffect)
            {
                Example = Example.Graph("method=gossip", "problem.mu=1"),
                Check = (e, method) =>
                    method.Is(Traits.Averages) && KeyOfObjective(e.Problem) is { } key
                        ? new($"problem.{key}", $"no {key}: {method.Name} averages vectors, without an objective")
                        : null,
            },
            new Rule<GossipOptions>("local-steps-without-gradients", Reason.NoEffect)
            {
                Example = Example.Graph("method=extra", "edge-rates.local-steps=5"),
                Check = (e, method) =>
                    e.Rates.LocalSteps is not null && (method is RoundOptions || !method.TakesGradients)
                        ? new("edge-rates.local-steps", $"no local-steps: {method.Name} takes no gradients between its exchanges")
                        : null,
            },
            new Rule<GossipOptions>("speeds-without-gradients", Reason.NoEffect)
            {
                Example = Example.Graph("method=gossip", "nodes.speed={ 0: 0.5 }"),
                Check = (e, method) =>
                    !method.TakesGradients
                    && Array.Find(["speed", "gradient-times", "timed-gradients"], key => e.Source.Has($"nodes.{key}")) is { } key
                        ? new($"nodes.{key}", $"no {key}: {method.Name} computes no gradients")
                        : null,
            },
            new Rule<EventOptions>("timed-gradients-without-overlap", Reason.NotBuilt)
            {
                Example = Example.Graph("nodes={ timed-gradients: true, overlap: false }"),
                Check = (e, _) =>
                    e is { Nodes.TimedGradients: true, Overlaps: false }
                        ? new("nodes.timed-gradients", "false, or nodes.overlap: true: exchanges go on while a timed gradient is computed")
                        : null,
            },
            new Rule<EventOptions>("events-of-timed-gradients", Reason.NotBuilt)
            {
                Example = Example.Graph("nodes.timed-gradients=true", "record.events=true"),
                Check = (e, _) =>
                    e.Nodes.TimedGradients == true && (e.Record.Events || e.Clocks is not null)
                        ? new("nodes.timed-gradients", "false with record.events or replay-events: a recorded gradient has no duration")
                        : null,
            },
            new Rule<GossipOptions>("cluster-timing-of-peers", Reason.NotBuilt)
            {
                Example = Example.Network("method=peers", ClusterTiming),
                Check = (e, _) =>
                    e is { Links.PredictsSeconds: true, Profile.IsOfPeers: true }
                        ? new("links.timing", "no timing: peers always wait for their simulated messages")
                        : null,
            },
            new Rule<EventOptions>("cluster-timing-of-other-events", Reason.NotBuilt)
            {
                Example = Example.Graph(ClusterTiming, "nodes.downtime.fraction=0.1"),
                Check = (e, _) =>
                    e.Links.PredictsSeconds && KeyOfOtherEvents(e) is { } key
                        ? new("links.timing", $"no timing, or no {key}: the prediction is for a cluster's own events on one graph")
                        : null,
            },
            new Rule<RoundOptions>("downtime-without-gradients", Reason.NoEffect)
            {
                Example = Example.Graph("method=chebyshev-gossip", "nodes.downtime.fraction=0.1"),
                Check = (e, method) =>
                    !method.TakesGradients && e.Source.Has("nodes.downtime")
                        ? new("nodes.downtime", $"no downtime: {method.Name} computes no gradients to miss")
                        : null,
            },
            new Rule<RoundOptions>("overlap-of-allreduce", Reason.NoEffect)
            {
                Example = Example.Graph("method=allreduce-gd", "links.latency=1", "nodes.overlap=true"),
                Check = (e, method) =>
                    method is AllReduceGd or AllReduceNesterov && e.Links.HasDelays && e.Source.Has("nodes.overlap")
                        ? new("nodes.overlap", $"no overlap with these links: in {method.Name}, a node has one partner at a time")
                        : null,
            },
            new Rule<RoundOptions>("own-steps-of-nids", Reason.Unsound)
            {
                Example = Example.Graph("method={ name: nids, largest-step-size: 1 }", "problem.l=2"),
                Check = (e, method) =>
                    method is Nids { LargestStepSize: not null } && e.Problem is not { Batch: null, L: null }
                        ? new(
                            "method.largest-step-size",
                            "no largest-step-size with problem.batch or problem.l: it uses the L of each node's own rows"
                        )
                        : null,
            },
            new Rule<RoundOptions>("events-of-rounds", Reason.NoEffect)
            {
                Example = Example.Graph("method=extra", "record.events=true"),
                Check = (e, method) => e.Record.Events ? new("record", $"events: false: {method.Name} runs in rounds") : null,
            },
        ];

    private static Rule[] OfRuns() =>
        [
            new Rule<GossipOptions>("weights-of-program", Reason.NotBuilt)
            {
                Example = Example.Graph("problem={ loss: process, command: [python3, loss.py] }", "clients.weights=samples"),
                Check = (e, _) =>
                    e.Problem.Program is not null && e.Clients is { Given: not null } or { CountsRows: true }
                        ? new("clients.weights", "no weights: multiply the loss of each node in your program")
                        : null,
            },
        ];

    private static string? KeyOfOtherEvents(Experiment e) =>
        e switch
        {
            { Nodes.Downtime: not null } => "nodes.downtime",
            { Nodes.TimedGradients: not null } => "nodes.timed-gradients",
            { Record.Events: true } => "record.events",
            { Clocks: not null } => "replay-events",
            _ => e.Graph.KeyOfChange,
        };

    private static string? KeyOfObjective(ProblemSettings problem) =>
        problem switch
        {
            { Batch: not null } => "batch",
            { Mu: not null } => "mu",
            { L: not null } => "l",
            _ => null,
        };
}
