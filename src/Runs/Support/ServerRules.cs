using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What methods with a server refuse.</summary>
internal static class ServerRules
{
    public const string OnlyInOneProcess = "none: it runs with one server, on the sequential and actors runtimes";

    public static Rule[] All => [.. Rule.At(Moment.Keys, OfKeys()), .. OfPlaces(), .. Rule.At(Moment.Start, OfRuns())];

    private static Rule[] OfKeys() =>
        [
            new Rule<ServerOptions>("server-downtime", Reason.NotBuilt)
            {
                Example = Example.Server("nodes.downtime.fraction=0.1"),
                Check = (e, _) =>
                    e.Nodes.Downtime is not null
                        ? new("nodes.downtime", "clients.lost-updates: a server's clients have no downtime")
                        : null,
            },
            new Rule<ServerOptions>("two-batches", Reason.NoEffect)
            {
                Example = Example.Server("method.local.batch=4", "problem.batch=8"),
                Check = (e, method) =>
                    method.Local.Batch is not null && e.Problem.Batch is not null
                        ? new("problem.batch", "no batch: method.local.batch replaces it")
                        : null,
            },
            new Rule<ServerOptions>("batch-of-program", Reason.NoEffect)
            {
                Example = Example.Server("problem={ loss: process, command: [python3, loss.py] }", "method.local.batch=4"),
                Check = (e, method) =>
                    e.Problem.Program is not null && method.Local.Batch is not null
                        ? new("method.local.batch", "no batch: your program chooses the rows of each gradient")
                        : null,
            },
            new Rule<ServerOptions>("server-start", Reason.NoEffect)
            {
                Example = Example.Server("start=gradient"),
                Check = (e, _) =>
                    e.Start.Kind != StartSettings.Zero ? new("start", "zero, or a file with one row: the server's first model") : null,
            },
            new Rule<ServerOptions>("local-state-on-graph", Reason.NotBuilt)
            {
                Example = Example.Server("graph=ring:4", "method.local.correction=scaffold"),
                Check = (e, method) =>
                    method.Local.NeedsOneProcess is { } key && e.Graph.Specs.Count > 0
                        ? new($"method.local.{key}", "none on a graph: it runs with one server, which hears all clients")
                        : null,
            },
            new Rule<ServerOptions>("controls-with-secure-sums", Reason.Unsound)
            {
                Example = Example.Server("exchange.secure=true", "method.local.correction=scaffold"),
                Check = (e, method) =>
                    e.Exchange.Secure == true && method.Local.Correction is Scaffold
                        ? new("method.local.correction", "another one with exchange.secure: the controls would show each client's gradient")
                        : null,
            },
            new Rule<ServerOptions>("normalised-weights-without-cohort", Reason.NotBuilt)
            {
                Example = Example.Server("method={ name: fedbuff, buffer: 2, aggregation-weights: normalised }"),
                Check = (e, method) =>
                    method.Weights is NormalisedWeights && (method is not FedAvg { Protocol: null } || e.Graph.Specs.Count > 0)
                        ? new("method.aggregation-weights", "unbiased: normalised weights need fedavg with one server and no protocol")
                        : null,
            },
            new Rule<ServerOptions>("normalised-weights-of-hidden-clients", Reason.Unsound)
            {
                Example = Example.Server("method.aggregation-weights=normalised", "privacy={ noise: 1, protects: clients }"),
                Check = (e, method) =>
                    method.Weights is NormalisedWeights && (e.Privacy is { IsOfRows: false } || e.Exchange.Secure == true)
                        ? new(
                            "method.aggregation-weights",
                            "unbiased: private clients and secure sums need weights that are known in advance"
                        )
                        : null,
            },
            new Rule<ServerOptions>("growing-batches-on-cluster", Reason.NotBuilt)
            {
                Where = RunsOn.Processes,
                Example = Example.Server("method.local.batch=4", "method.local.batch-noise=0.9"),
                Check = (_, method) => method.Local.BatchNoise is not null ? new("method.local.batch-noise", OnlyInOneProcess) : null,
            },
        ];

    private static Rule[] OfPlaces() =>
        [
            new Rule<ServerOptions>("server-in-virtual-time", Reason.NotBuilt)
            {
                Where = RunsOn.VirtualCluster,
                Example = Example.Server(),
                Check = (_, method) =>
                    new("runtime.time", "real; for virtual time, use sequential or actors") { Found = $"'virtual' with {method.Name}" },
            },
            new Rule<ServerOptions>("measured-times-in-simulation", Reason.NoEffect)
            {
                Where = RunsOn.OneProcess,
                Example = Example.Server("clients.round-times=measured"),
                Check = (e, _) =>
                    e.Clients.IsMeasured
                        ? new("clients.round-times", "F80, a list or a file: times are measured only on a cluster in real time")
                        : null,
            },
        ];

    private static Rule[] OfRuns() =>
        [
            new Rule<ServerOptions>("weights-of-servers-on-graph", Reason.NotBuilt)
            {
                Example = Example.Server("graph=ring:4", "clients.weights=samples"),
                Check = (e, _) =>
                    e.Graph.Specs.Count > 0 && e.Clients is { Given: not null } or { CountsRows: true }
                        ? new("clients.weights", "no weights: on a graph, all clients have equal weights")
                        : null,
            },
            new Rule<ServerOptions>("single-updates-on-graph-in-real-time", Reason.NotBuilt)
            {
                Where = RunsOn.RealTime,
                Example = Example.Server("graph=ring:4", "exchange.clip=1"),
                Check = (e, _) =>
                    e.Graph.Specs.Count > 0 && KeyOfSingleUpdates(e) is var (key, instead)
                        ? new(key, $"{instead}, or sequential or actors: in real time, servers on a graph send model and update as one sum")
                        : null,
            },
            new Rule<ServerOptions>("measured-times-on-graph", Reason.NotBuilt)
            {
                Where = RunsOn.RealTime,
                Example = Example.Server("graph=ring:4", "clients.round-times=measured"),
                Check = (e, _) =>
                    e.Graph.Specs.Count > 0 && e.Clients.IsMeasured
                        ? new("clients.round-times", "given times: on a graph, a round waits as long as its updates take")
                        : null,
            },
            new Rule<ServerOptions>("weights-of-unknown-times", Reason.Unsound)
            {
                Where = RunsOn.RealTime,
                Example = Example.Server("method={ name: async-fedavg, aggregation-weights: unbiased }", "clients.round-times=measured"),
                Check = (e, method) =>
                    e.Clients.IsMeasured
                    && !e.Profile.KeepsLatestModels
                    && method is { Weights: UnbiasedWeights or GivenWeights } and not FedAvg
                        ? new("method.aggregation-weights", "estimated: the times are unknown in advance")
                        {
                            Found = $"{e.Source.Found("method.aggregation-weights")} with clients.round-times: measured",
                        }
                        : null,
            },
        ];

    /// <summary>A key that needs each update apart from its sender's model, and the value that does not; null where there is none.</summary>
    private static (string Key, string Instead)? KeyOfSingleUpdates(Experiment e) =>
        e switch
        {
            { Exchange.Clip: not null } => ("exchange.clip", "no clip"),
            { Nodes.Attack: not null } => ("nodes.attack.kind", "no attack"),
            { Privacy.IsOfRows: false } => ("privacy.protects", "rows"),
            { Record.Events: true } => ("record.events", "false"),
            _ => null,
        };
}
