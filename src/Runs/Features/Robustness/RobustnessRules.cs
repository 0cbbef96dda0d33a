using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Rounds;
using Gossip.Methods.Trust.Attacks;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Features.Robustness;

/// <summary>What aggregators, clipped exchanges and simulated attacks do not go with.</summary>
internal static class RobustnessRules
{
    public static Rule[] All => [.. OfAggregators(), .. OfClips(), .. OfAttacks(), .. Rule.At(Moment.Start, OfPlaces())];

    private static Rule[] OfAggregators() =>
        [
            new Rule<ServerOptions>("aggregator-on-graph", Reason.NotBuilt)
            {
                Example = Example.Server("method.aggregator={ kind: median, liars: 1 }", "graph=ring:4"),
                Check = (e, method) =>
                    method.Aggregator is not null && e.Graph.Specs.Count > 0
                        ? new("method.aggregator.kind", "none on a graph; use exchange.clip")
                        : null,
            },
            new Rule<ServerOptions>("aggregator-of-one-update", Reason.NoEffect)
            {
                Example = Example.Server("method=async-fedavg", "method.aggregator={ kind: median, liars: 1 }"),
                Check = (_, method) =>
                    method is AsyncFedAvg { Aggregator: not null }
                        ? new("method.name", "fedavg, fedfix or fedbuff: an aggregator needs several updates side by side")
                        : null,
            },
            new Rule<ServerOptions>("aggregator-of-fast-clients", Reason.Unsound)
            {
                Example = Example.Server(
                    "method={ name: fedbuff, buffer: 3, clients: continue }",
                    "method.aggregator={ kind: median, liars: 1 }"
                ),
                Check = (_, method) =>
                    method is FedBuff { Aggregator: not null, Clients: BufferedClients.Continue }
                        ? new("method.clients", "wait: a fast liar could fill the buffer")
                        : null,
            },
            new Rule<ServerOptions>("aggregator-of-repeated-draws", Reason.Unsound)
            {
                Example = Example.Server("method.aggregator={ kind: median, liars: 1 }", "method.sampling=multinomial", "method.sample=3"),
                Check = (_, method) =>
                    method is FedAvg { Aggregator: not null, Sampling: SamplingKind.Multinomial }
                        ? new("method.sampling", "uniform: a liar could be drawn many times")
                        : null,
            },
            new Rule<ServerOptions>("aggregator-with-local-state", Reason.Unsound)
            {
                Example = Example.Server("method.aggregator={ kind: median, liars: 1 }", "method.local.correction=scaffold"),
                Check = (_, method) =>
                    method.Aggregator is not null && method.Local.NeedsOneProcess is { } key
                        ? new($"method.local.{key}", "none with an aggregator: it sends further numbers, which nothing checks")
                        : null,
            },
            new Rule<ServerOptions>("aggregator-with-given-shares", Reason.NotBuilt)
            {
                Example = Example.Server("method.aggregator={ kind: median, liars: 1 }", "method.aggregation-weights=[0.4, 0.2, 0.2, 0.2]"),
                Check = (_, method) =>
                    method is { Aggregator: not null, Weights: GivenWeights }
                        ? new("method.aggregation-weights", "unbiased: an aggregator takes its weights from clients.weights")
                        : null,
            },
        ];

    private static Rule[] OfClips() =>
        [
            new Rule<ServerOptions>("clip-with-one-server", Reason.NoEffect)
            {
                Example = Example.Server("exchange.clip=1"),
                Check = (e, _) =>
                    e.Graph.Specs.Count == 0 && ClipKey(e) is { } key ? new(key, "none: with one server, use method.aggregator") : null,
            },
            new Rule<GossipOptions>("clip-with-memory", Reason.Unsound)
            {
                Example = Example.Graph("exchange.clip=1"),
                Check = (e, method) =>
                    !method.Is(Traits.Clips) && ClipKey(e) is { } key
                        ? new(
                            key,
                            "none, or dgd or plain ad-psgd: in methods that keep a sum or a momentum, clipped lies add up (docs/how-to/lying-nodes.md)"
                        )
                        : null,
            },
            new Rule<MethodOptions>("adaptive-clip-in-pairs", Reason.NotBuilt)
            {
                Example = Example.Graph("method=ad-psgd", "exchange.adaptive-clip=true"),
                Check = (e, _) =>
                    e.Exchange.Clip is null && !e.Profile.IsInRounds && ClipKey(e) is { } key
                        ? new(key, "exchange.clip: only dgd compares all neighbours at once")
                        : null,
            },
            new Rule<MethodOptions>("clip-and-compressed", Reason.Unsound)
            {
                Example = Example.Graph("method=ad-psgd", "exchange.clip=1", "exchange.bits=4"),
                Check = (e, _) =>
                    e.Exchange is { Radius: not null, Bits: not null }
                        ? new("exchange.bits", "null with a clip: both ends of a compressed exchange must apply the same difference")
                        : null,
            },
        ];

    private static Rule[] OfAttacks() =>
        [
            new Rule<MethodOptions>("attack-without-liars", Reason.NoEffect)
            {
                Example = Example.Graph("nodes.attack={ kind: constant, nodes: [0, 0] }"),
                Check = (e, _) =>
                    e.Nodes.Attack?.Nodes is { } liars && (liars.Count == 0 || liars.Distinct().Count() < liars.Count)
                        ? new("nodes.attack.nodes", "one or more different nodes, such as [3]")
                        : null,
            },
            new Rule<GossipOptions>("attack-on-baseline", Reason.NotBuilt)
            {
                Example = Example.Graph("nodes.attack={ kind: constant, nodes: [0] }", "method=allreduce-gd"),
                Check = (e, method) =>
                    e.Nodes.Attack is not null
                    && (method is AllReduceGd or AllReduceNesterov || method.Is(Traits.Dual) || method.Is(Traits.Averages))
                        ? new("nodes.attack.kind", $"none: {method.Name} has no simulated attacks")
                        : null,
            },
            new Rule<GossipOptions>("attack-and-compressed", Reason.NotBuilt)
            {
                Example = Example.Graph("nodes.attack={ kind: constant, nodes: [0] }", "exchange.bits=4"),
                Check = (e, _) =>
                    e.Nodes.Attack is not null && e.Exchange.Bits is not null
                        ? new("exchange.bits", "null with an attack: compressed exchanges have no simulated attacks")
                        : null,
            },
            new Rule<MethodOptions>("attack-on-constraints", Reason.Unsound)
            {
                Example = Example.Graph("nodes.attack={ kind: constant, nodes: [0] }", "local.domain={ 0: nonnegative }"),
                Check = (e, _) =>
                    e.Nodes.Attack is not null && (e.Problem.IsDispatch || e.Source.IsGiven("local.domain"))
                        ? new("nodes.attack.kind", "none: the honest nodes alone do not know all constraints")
                        : null,
            },
            new Rule<MethodOptions>("equivocation-with-one-server", Reason.NoEffect)
            {
                Example = Example.Server("nodes.attack={ kind: equivocating, nodes: [0] }"),
                Check = (e, _) =>
                    e.Nodes.Attack is Equivocating && e.Graph.Specs.Count == 0
                        ? new("nodes.attack.kind", "another attack: a single server hears only one story")
                        : null,
            },
            new Rule<MethodOptions>("label-flip-without-labels", Reason.NoEffect)
            {
                Example = Example.Graph(
                    "problem={ loss: process, command: [python3, loss.py] }",
                    "nodes.attack={ kind: label-flip, nodes: [0] }"
                ),
                Check = (e, _) =>
                    e.Nodes.Attack is { FlipsLabels: true } && (e.Problem.Program is not null || e.Problem.Loss == "quadratic")
                        ? new("nodes.attack.kind", "another attack: Gossip has no labels of this loss")
                        : null,
            },
            new Rule<MethodOptions>("slow-liar-with-given-times", Reason.NotBuilt)
            {
                Example = Example.Server("clients.round-times=times.csv", "nodes.attack={ kind: slow, nodes: [0] }"),
                Check = (e, _) =>
                    e.Nodes.Attack?.Slowness > 1 && (e.Runtime.IsVirtualCluster || e.Clients is { IsMeasured: true } or { File: not null })
                        ? new("nodes.attack.kind", "another attack: the times of this run cannot be stretched")
                        : null,
            },
        ];

    private static Rule[] OfPlaces() =>
        [
            new Rule<MethodOptions>("informed-attack-in-real-time", Reason.NotBuilt)
            {
                Where = RunsOn.RealTime,
                Example = Example.Graph("nodes.attack={ kind: sign, nodes: [0] }"),
                Check = (e, _) =>
                    e.Nodes.Attack is LittleIsEnough || e.Profile.IsOnGraph && e.Nodes.Attack is SignFlip or InnerProduct or Silent
                        ? new(
                            "nodes.attack.kind",
                            "another attack, or virtual time: in real time, a liar does not see the honest messages in advance"
                        )
                        : null,
            },
        ];

    /// <summary>The key that asks for clipped exchanges; null where none does.</summary>
    private static string? ClipKey(Experiment e) =>
        e.Exchange.Radius is null ? null
        : e.Exchange.Clip is null ? "exchange.adaptive-clip"
        : "exchange.clip";
}
