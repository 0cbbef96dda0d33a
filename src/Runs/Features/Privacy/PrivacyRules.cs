using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Online;
using Gossip.Methods.Rounds;
using Gossip.Objectives;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Features.Privacy;

/// <summary>Combinations that would break the promise of differential privacy.</summary>
internal static class PrivacyRules
{
    public static Rule[] All => [.. OfRows(), .. OfClients(), .. Rule.At(Moment.Start, OfPlaces()), .. Rule.At(Moment.NewRun, OfNewRuns())];

    /// <summary>Asks the rules of new runs, for a caller that learns only late that its run is one.</summary>
    /// <exception cref="Core.InputException">A rule is broken.</exception>
    public static void RefuseNewRun(Experiment experiment)
    {
        if (OfNewRuns().Select(rule => rule.Ask(experiment)).OfType<Objection>().FirstOrDefault() is { } objection)
            throw objection.For(experiment);
    }

    private static Rule[] OfRows() =>
        [
            new Rule<MethodOptions>("private-earlier-task", Reason.Unsound)
            {
                Example = Example.Network("privacy={ noise: 1 }", "problem.after=first"),
                Check = (e, _) =>
                    e.Privacy is not null && e.Problem.Network?.After is not null
                        ? new("problem.after", "start.from instead: earlier rows are read without noise")
                        : null,
            },
            new Rule<MethodOptions>("private-step-search", Reason.Unsound)
            {
                Example = Example.Network("privacy={ noise: 1 }", "method=ad-psgd"),
                Check = (e, _) =>
                    e.Privacy is not null && e.Problem.Network is not null && KeysFromRows.OfSteps(e) is not null
                        ? new(
                            e.Profile.HasServer ? "method.local.step-size" : "method.step-size",
                            "a number, such as 0.1: a search for it would spend privacy that is not counted"
                        )
                        : null,
            },
            new Rule<MethodOptions>("epsilon-without-end", Reason.Unsound)
            {
                Example = Example.Graph("privacy={ epsilon: 1 }", "stop={ error: 0.1 }"),
                Check = (e, _) =>
                    e.Privacy?.Epsilon is not null && !e.Profile.IsOnline && e.Stop.Time is null && !e.Stop.Asks("rounds")
                        ? new("stop.time", "a time: the noise for privacy.epsilon depends on the length of the run")
                        : null,
            },
            new Rule<MethodOptions>("private-end-by-rows", Reason.Unsound)
            {
                Example = Example.Graph("privacy={ noise: 1 }", "stop.accuracy=0.9"),
                Check = (e, _) =>
                    e.HasSecretNoise && KeysFromRows.OfEnd(e) is { } key
                        ? new(key, "null, and stop.time: an end that is measured on the rows tells of them without noise")
                        : null,
            },
            new Rule<ServerOptions>("private-batch-noise", Reason.Unsound)
            {
                Example = Example.Server("privacy={ noise: 1 }", "method.local.batch=4", "method.local.batch-noise=0.9"),
                Check = (e, method) =>
                    e.Privacy is not null && method.Local.BatchNoise is not null
                        ? new("method.local.batch-noise", "none with privacy: the variance of the rows is sent without noise")
                        : null,
            },
            new Rule<ServerOptions>("private-steps-of-program", Reason.Unsound)
            {
                Example = Example.Server(
                    "privacy={ noise: 1 }",
                    "problem={ loss: process, command: [python3, loss.py] }",
                    "method.local.optimizer=program"
                ),
                Check = (e, method) =>
                    e.ProtectsRows && method.Local.Optimizer is ProgramOptimizer
                        ? new(
                            "method.local.optimizer",
                            "another optimizer, or privacy.protects: clients: the program's own steps have no noise"
                        )
                        : null,
            },
            new Rule<GossipOptions>("private-solutions", Reason.Unsound)
            {
                Example = Example.Graph("privacy={ noise: 1 }", "method=msda"),
                Check = (e, method) =>
                    e.Privacy is not null && (method.Is(Traits.Dual) || method.Is(Traits.Averages))
                        ? new(
                            "method.name",
                            "a method with gradients, such as dadao: this one sends what it has solved from its rows, without noise"
                        )
                        : null,
            },
            new Rule<MethodOptions>("private-own-steps", Reason.Unsound)
            {
                Example = Example.Graph("privacy={ noise: 1 }", "method={ name: nids, largest-step-size: 1 }"),
                Check = (e, method) =>
                    e.Privacy is not null && method is Nids { LargestStepSize: not null }
                        ? new("method.largest-step-size", "none with privacy: each node would derive its step from its rows")
                        : null,
            },
            new Rule<MethodOptions>("private-stream-without-rows", Reason.NoEffect)
            {
                Example = Example.Learner("privacy={ noise: 1 }", "problem={ stream: { kind: iid } }"),
                Check = (e, _) =>
                    e.Privacy is not null && e.Problem.Stream is { OfRows: null }
                        ? new("problem.stream.file", "a file, or live lines: privacy protects rows")
                        : null,
            },
            new Rule<MethodOptions>("private-levels-without-table", Reason.NoEffect)
            {
                Example = Example.Learner(
                    "privacy={ noise: 1, levels: { y: [ham, spam] } }",
                    "problem={ stream: { input: stdin, loss: logistic, features: 2 } }"
                ),
                Check = (e, _) =>
                    e is { Privacy.Levels: not null, Problem: { Program: not null } or { Stream.File: null } }
                        ? new("privacy.levels", "none: they belong to the columns of a table, and live lines have problem.stream.labels")
                        : null,
            },
            new Rule<MethodOptions>("private-label-shift", Reason.Unsound)
            {
                Example = Example.Learner("privacy={ noise: 1 }", "problem.stream.label-shift-periods=2"),
                Check = (e, _) =>
                    e.Privacy is not null && e.Problem.Stream is { LabelShiftPeriods: > 0 }
                        ? new("problem.stream.label-shift-periods", "none with privacy: one label would change the order of all rows")
                        : null,
            },
            new Rule<MethodOptions>("private-running-means", Reason.Unsound)
            {
                Example = Example.Learner(
                    "privacy={ noise: 1 }",
                    "problem={ stream: { input: stdin, loss: logistic, features: 2 }, standardise: true }"
                ),
                Check = (e, _) =>
                    e.Privacy is not null && e.Problem is { Stream.IsLive: true, Standardise: true }
                        ? new("problem.standardise", "false with privacy: each line would change the features of all later ones")
                        : null,
            },
            new Rule<LearnerOptions>("private-hints", Reason.Unsound)
            {
                Example = Example.Learner("privacy={ noise: 1 }", "graph=ring:4", "method.schedule=asynchronous", "method.optimism=hint"),
                Check = (e, method) =>
                    e.Privacy is not null && method.Optimism is Expectation.Hint or Expectation.MiddleGradient
                        ? new("method.optimism", "another one with privacy: this hint has no noise")
                        : null,
            },
        ];

    private static Rule[] OfClients() =>
        [
            new Rule<MethodOptions>("private-clients-without-server", Reason.Unsound)
            {
                Example = Example.Graph("privacy={ noise: 1, protects: clients }"),
                Check = (e, _) =>
                    e.Privacy is { IsOfRows: false } && !e.Profile.HasServer
                        ? new("privacy.protects", "rows: only a server can hide whole clients")
                        : null,
            },
            new Rule<ServerOptions>("private-clients-with-aggregator", Reason.Unsound)
            {
                Example = Example.Server("privacy={ noise: 1, protects: clients }", "method.aggregator={ kind: median, liars: 1 }"),
                Check = (e, method) =>
                    e.Privacy is { IsOfRows: false } && method.Aggregator is not null
                        ? new(
                            "method.aggregator.kind",
                            "none, or privacy.protects: rows: the noise covers one client's part in a sum, and in no other rule"
                        )
                        : null,
            },
            new Rule<ServerOptions>("private-clients-with-scaffold", Reason.Unsound)
            {
                Example = Example.Server("privacy={ noise: 1, protects: clients }", "method.local.correction=scaffold"),
                Check = (e, method) =>
                    e.Privacy is { IsOfRows: false } && method.Local.Correction is Scaffold
                        ? new("method.local.correction", "another one: scaffold's controls are sent without noise")
                        : null,
            },
            new Rule<ServerOptions>("private-clients-drawn-twice", Reason.Unsound)
            {
                Example = Example.Server("privacy={ noise: 1, protects: clients }", "method.sampling=multinomial", "method.sample=3"),
                Check = (e, method) =>
                    e.Privacy is { IsOfRows: false } && method is FedAvg { Sampling: SamplingKind.Multinomial }
                        ? new("method.sampling", "poisson or uniform: a client that is drawn twice would count twice")
                        : null,
            },
            new Rule<ServerOptions>("private-cohort-in-weights", Reason.Unsound)
            {
                Example = Example.Server(
                    "privacy={ noise: 1, protects: clients }",
                    "method.sampling=poisson",
                    "method.sample=3",
                    "method.aggregation-weights=estimated"
                ),
                Check = (e, method) =>
                    e.Privacy is { IsOfRows: false } && method is FedAvg { Sampling: SamplingKind.Poisson, Weights: EstimatedWeights }
                        ? new("method.aggregation-weights", "unbiased: estimated weights would tell who was chosen")
                        : null,
            },
            new Rule<ServerOptions>("private-cohort-in-events", Reason.Unsound)
            {
                Example = Example.Server(
                    "privacy={ noise: 1, protects: clients }",
                    "method.sampling=poisson",
                    "method.sample=3",
                    "record.events=true"
                ),
                Check = (e, method) =>
                    e.Privacy is { IsOfRows: false }
                    && e.HasSecretNoise
                    && e.Record.Events
                    && method is FedAvg { Sampling: SamplingKind.Poisson }
                        ? new("record.events", "false: the events would tell who was chosen")
                        : null,
            },
            new Rule<ServerOptions>("adaptive-clip-without-lengths", Reason.NotBuilt)
            {
                Example = Example.Server("privacy={ noise: 1, protects: clients }", "privacy.adaptive-clip=true", "method=async-fedavg"),
                Check = (e, method) =>
                    e.Privacy is { IsOfRows: false, AdaptiveClip: true }
                    && (method is not FedAvg || e.Graph.Specs.Count > 0 || e.Exchange.Secure == true)
                        ? new("privacy.adaptive-clip", "false: it needs fedavg with one server that sees the lengths of updates")
                        : null,
            },
            new Rule<ServerOptions>("budget-of-servers-on-graph", Reason.NotBuilt)
            {
                Example = Example.Server("privacy={ noise: 1, protects: clients }", "graph=ring:4", "stop.epsilon=3"),
                Check = (e, _) =>
                    e.Privacy is { IsOfRows: false } && e.Graph.Specs.Count > 0 && e.Stop.Asks("epsilon")
                        ? new("stop.epsilon", "privacy.epsilon: no server on a graph knows what the others have spent")
                        : null,
            },
        ];

    private static Rule[] OfPlaces() =>
        [
            new Rule<MethodOptions>("seeded-noise-in-real-time", Reason.Unsound)
            {
                Where = RunsOn.RealTime,
                Example = Example.Graph("privacy={ noise: 1 }", "privacy.generator=seed"),
                Check = (e, _) =>
                    e.Privacy?.Generator == PrivacySettings.Seed
                        ? new("privacy.generator", "system: every process knows the seed, and could subtract the noise")
                        : null,
            },
        ];

    private static Rule[] OfNewRuns() =>
        [
            new Rule<MethodOptions>("private-exact-statistics", Reason.Unsound)
            {
                Example = Example.Graph("privacy={ noise: 1 }", "problem.standardise=true"),
                Check = (e, _) => ExactStatistics.Objection(e),
            },
            new Rule<MethodOptions>("private-regression-without-clip", Reason.Unsound)
            {
                Example = Example.Graph("privacy={ noise: 1 }"),
                Check = (e, _) =>
                    e.Privacy is { AdaptiveClip: false } && IsRegression(e) && !e.Source.Has("privacy.clip")
                        ? new("privacy.clip", "a number in the unit of the target, such as a usual error: private rows cannot tell it")
                        {
                            Found = "nothing",
                        }
                        : null,
            },
        ];

    /// <summary>Whether the length of a gradient follows the unit of the target.</summary>
    private static bool IsRegression(Experiment e) =>
        (e.Problem.OfRows ?? e.Problem.Stream?.OfRows)?.Labels is Labels.Numbers or Labels.Vectors or Labels.Counts;
}
