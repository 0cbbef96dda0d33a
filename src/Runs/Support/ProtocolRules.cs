using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What the protocols of <c>method.protocol</c> do not go with. Each protocol adds its own checks once the rows are known.</summary>
internal static class ProtocolRules
{
    public static Rule[] All => Rule.At(Moment.Start, Rows());

    private static Rule[] Rows() =>
        [
            new Rule<ServerOptions>("protocol-on-cluster", Reason.NotBuilt)
            {
                Where = RunsOn.Processes,
                Example = Example.Server("method.protocol=curriculum"),
                Check = (_, method) => ProtocolOf(method) is not null ? new("method.protocol.kind", ServerRules.OnlyInOneProcess) : null,
            },
            new Rule<ServerOptions>("protocol-on-graph", Reason.NotBuilt)
            {
                Example = Example.Server("method.protocol=curriculum", "graph=ring:4"),
                Check = (e, method) =>
                    ProtocolOf(method) is not null && e.Graph.Specs.Count > 0
                        ? new("method.protocol.kind", ServerRules.OnlyInOneProcess)
                        : null,
            },
            new Rule<ServerOptions>("protocol-without-noise", Reason.Unsound)
            {
                Example = Example.Server("method.protocol=curriculum", "privacy={ noise: 1, clip: 1 }"),
                Check = (e, method) =>
                    e.Privacy is not null && ProtocolOf(method) is { IsPrivate: false } protocol
                        ? new("method.protocol.kind", $"none with privacy: {Catalogue.NameOf(protocol)} reads the rows without noise")
                        : null,
            },
            new Rule<ServerOptions>("protocol-with-private-clients", Reason.Unsound)
            {
                Example = Example.Server("method.protocol=diff2", "privacy={ noise: 1, clip: 1, protects: clients }"),
                Check = (e, method) =>
                    e.Privacy is { IsOfRows: false } && ProtocolOf(method) is { } protocol
                        ? new("privacy.protects", $"rows: {Catalogue.NameOf(protocol)} does not hide whole clients")
                        : null,
            },
            new Rule<ServerOptions>("protocol-on-simulated-links", Reason.NotBuilt)
            {
                Example = Example.Server("method.protocol=curriculum", "links.latency=1"),
                Check = (e, method) =>
                    e.HasSimulatedMachines && ProtocolOf(method) is not null
                        ? new("method.protocol.kind", "none with simulated links: they would not carry its further messages")
                        : null,
            },
            new Rule<ServerOptions>("protocol-with-batch-noise", Reason.NoEffect)
            {
                Example = Example.Server("method.protocol=curriculum", "method.local.batch=4", "method.local.batch-noise=0.9"),
                Check = (_, method) =>
                    method.Local.BatchNoise is not null && ProtocolOf(method) is { } protocol
                        ? new("method.local.batch-noise", $"none: {Catalogue.NameOf(protocol)} chooses the rows")
                        : null,
            },
            new Rule<ServerOptions>("protocol-with-own-direction", Reason.Unsound)
            {
                Example = Example.Server("method.protocol=curriculum", "method.local.optimizer=igt"),
                Check = (_, method) =>
                    method.Local.Optimizer is ProgramOptimizer or { HasOwnDirection: true } && ProtocolOf(method) is { } protocol
                        ? new("method.local.optimizer", $"one that follows plain gradients: {Catalogue.NameOf(protocol)} makes these")
                        : null,
            },
            new Rule<ServerOptions>("protocol-of-gradients", Reason.NoEffect)
            {
                Example = Example.Server("method.protocol=adadagrad", "method.local.steps=5"),
                Check = (e, method) =>
                    ProtocolOf(method) is { SendsGradients: true } protocol && KeyOfLocalWork(e, method) is { } key
                        ? new(
                            key,
                            $"its default: with {Catalogue.NameOf(protocol)}, each client sends one plain gradient of rows that the protocol chooses"
                        )
                        : null,
            },
            new Rule<ServerOptions>("protocol-of-cohorts", Reason.NoEffect)
            {
                Example = Example.Server("method.protocol={ kind: curriculum, clients: easy }", "clients.lost-updates=0.1"),
                Check = (e, method) =>
                    method is FedAvg { Protocol: { ChoosesClients: true } protocol } fedAvg && KeyOfCohorts(e, fedAvg) is { } key
                        ? new(key, $"its default: {Catalogue.NameOf(protocol)} asks all clients, and chooses among them by the model")
                        : null,
            },
        ];

    private static Protocol? ProtocolOf(ServerOptions method) => (method as FedAvg)?.Protocol;

    /// <summary>The first key that makes a client's update more than one plain gradient.</summary>
    private static string? KeyOfLocalWork(Experiment e, ServerOptions method) =>
        Rule.FirstGiven(
            ("method.local.steps", method.Local.Steps > 1),
            ("method.local.epochs", method.Local.Epochs is not null),
            ("method.local.optimizer", method.Local.Optimizer is not Sgd),
            ("method.local.correction", method.Local.Correction is not NoCorrection),
            ("method.local.clip", method.Local.Clip is not null),
            ("method.local.decay", method.Local.Decay > 0),
            ("method.local.warm-up", method.Local.WarmUp > 0),
            ("method.local.shape.kind", method.Local.Shape is not null),
            ("method.local.batch", method.Local.Batch is not null),
            ("problem.batch", e.Problem.Batch is not null),
            ("method.aggregator.kind", method.Aggregator is not null),
            ("nodes.attack.kind", e.Nodes.Attack is not null),
            ("exchange.bits", e.Exchange.Bits is not null),
            ("messages.name", e.Messages is not null)
        );

    /// <summary>The first key that decides which clients count in a round.</summary>
    private static string? KeyOfCohorts(Experiment e, FedAvg method) =>
        Rule.FirstGiven(
            ("method.sampling", method.Sampling is not (null or SamplingKind.All)),
            ("clients.round-times", e.Clients.Spread != 0),
            ("clients.lost-updates", e.Clients.LostUpdates > 0),
            ("record.events", e.Record.Events),
            ("method.aggregator.kind", method.Aggregator is not null),
            ("nodes.attack.kind", e.Nodes.Attack is not null)
        );
}
