using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What online learners refuse.</summary>
internal static class LearnerRules
{
    /// <summary>
    /// Whether learners on a graph need tracked gradients. A constant difference between nodes is no surprise, so optimistic steps stay
    /// long, and so does the bias of plain averaging. The noise of privacy shortens the steps anyway.
    /// </summary>
    public static bool NeedTracking(Experiment experiment) =>
        experiment is { Method: LearnerOptions { Mixing: null, KeepsStepsWithoutSurprises: true }, Privacy: null };

    public static Rule[] All => [.. Rule.At(Moment.Keys, OfKeys()), .. OfPlaces(), .. Rule.At(Moment.Start, OfStreams())];

    private static Rule[] OfKeys() =>
        [
            new Rule<LearnerOptions>("messages-of-one-learner", Reason.NoEffect)
            {
                Example = Example.Learner("messages=float32"),
                Check = (e, _) =>
                    e.Graph.Specs.Count == 0 && e.Messages is not null
                        ? new("messages", "a graph as well: a single learner sends nothing")
                        : null,
            },
            new Rule<LearnerOptions>("split-of-one-learner", Reason.NoEffect)
            {
                Example = Example.Learner("problem.split=iid"),
                Check = (e, _) =>
                    e.Graph.Specs.Count == 0 && e.Problem.Split is not null
                        ? new("problem.split", "no split: a single learner reads all rows; with a graph, each node has its share")
                        : null,
            },
            new Rule<LearnerOptions>("rates-of-synchronous-learners", Reason.NoEffect)
            {
                Example = Example.Learner("graph=ring:4", "edge-rates=optimal"),
                Check = (e, method) =>
                    !IsOnClocks(e, method) && e.Rates != new RateSettings()
                        ? new("edge-rates", "a graph with method.schedule: asynchronous: synchronous learners exchange every round")
                        : null,
            },
            new Rule<LearnerOptions>("speed-of-synchronous-learners", Reason.NoEffect)
            {
                Example = Example.Learner("graph=ring:4", "nodes.speed={ 1: 0.5 }"),
                Check = (e, method) =>
                    !IsOnClocks(e, method) && e.Nodes is not { Speed: null, SpeedCorrection: null }
                        ? new(
                            e.Nodes.Speed is null ? "nodes.speed-correction" : "nodes.speed",
                            "a graph with method.schedule: asynchronous: synchronous learners wait for each other"
                        )
                        : null,
            },
            new Rule<LearnerOptions>("faults-of-learners", Reason.NotBuilt)
            {
                Example = Example.Learner("graph=ring:4", "nodes.downtime.fraction=0.1"),
                Check = (e, _) =>
                    Rule.FirstGiven(("nodes.downtime", e.Nodes.Downtime is not null), ("nodes.attack", e.Nodes.Attack is not null))
                        is { } key
                        ? new(key, "none: learners can only differ in speed")
                        : null,
            },
            new Rule<LearnerOptions>("count-unit-of-other-learners", Reason.NotBuilt)
            {
                Example = Example.Learner("method=adagrad", "problem.stream.loss=poisson", "problem.stream.count-unit=10"),
                Check = (e, _) =>
                    e.Problem.Stream?.CountUnit is not null && !LiveDefaults.TakesCountUnit(e)
                        ? new("problem.stream.count-unit", "no count-unit: it needs problem.bias, and sea-omd without a domain or privacy")
                        : null,
            },
            new Rule<LearnerOptions>("learner-start", Reason.NoEffect)
            {
                Example = Example.Learner("start=gradient"),
                Check = (e, _) => e.Start.Kind != StartSettings.Zero ? new("start", "zero, or a file with one row: the first point") : null,
            },
            new Rule<LearnerOptions>("synchronous-learners-as-actors", Reason.NotBuilt)
            {
                Where = RunsOn.OneProcess,
                Example = Example.Learner("runtime=actors"),
                Check = (e, method) =>
                    e.Runtime.Kind == RuntimeSettings.Actors && !IsOnClocks(e, method)
                        ? new("runtime", "sequential: only learners on a graph with method.schedule: asynchronous run as actors")
                        : null,
            },
            new Rule<LearnerOptions>("one-learner-on-cluster", Reason.NoEffect)
            {
                Where = RunsOn.Processes,
                Example = Example.Learner(),
                Check = (e, _) =>
                    e.Graph.Specs.Count == 0
                        ? new("graph", "a graph, or runtime: sequential (gossip run): a single learner is one process")
                        : null,
            },
        ];

    private static Rule[] OfPlaces() =>
        [
            new Rule<LearnerOptions>("synchronous-learners-on-cluster", Reason.NotBuilt)
            {
                Where = RunsOn.Processes,
                Example = Example.Learner("graph=ring:4"),
                Check = (e, method) =>
                    !IsOnClocks(e, method)
                        ? new(
                            "method.schedule",
                            "asynchronous: synchronous learners wait for each other, so one failure would stop them all"
                        )
                        {
                            Found = "'synchronous' on a cluster",
                        }
                        : null,
            },
        ];

    private static Rule[] OfStreams() =>
        [
            new Rule<LearnerOptions>("events-of-one-learner", Reason.NoEffect)
            {
                Example = Example.Learner("problem={ stream: { command: [python3, loss.py] } }", "record.events=true"),
                Check = (e, _) =>
                    e.Graph.Specs.Count == 0 && e.Record.Events
                        ? new("record.events", "a graph with method.schedule: asynchronous: a single learner has no clock")
                        : null,
            },
            new Rule<LearnerOptions>("predictions-without-rows", Reason.NoEffect)
            {
                Example = Example.Learner(
                    "problem={ stream: { kind: iid } }",
                    "graph=ring:4",
                    "method.schedule=asynchronous",
                    "record.predictions=true"
                ),
                Check = (e, _) =>
                    e.Problem.Stream!.OfRows is null && e.Record.Predictions == true
                        ? new("record.predictions", "a stream of rows: other losses have no predictions")
                        : null,
            },
            new Rule<LearnerOptions>("sharing-of-one-learner", Reason.NoEffect)
            {
                Example = Example.Learner("method.schedule=asynchronous"),
                Check = (e, method) => e.Graph.Specs.Count == 0 && KeyOfSharing(method) is { } key ? new(key, "a graph as well") : null,
            },
            new Rule<LearnerOptions>("heterogeneity-of-one-learner", Reason.NoEffect)
            {
                Example = Example.Learner("problem={ stream: { kind: iid } }", "problem.stream.heterogeneity=1"),
                Check = (e, _) =>
                    e.Graph.Specs.Count == 0 && e.Problem.Stream!.Heterogeneity != 0
                        ? new("problem.stream.heterogeneity", "a graph as well, with nodes that differ")
                        {
                            Found = $"{e.Problem.Stream.Heterogeneity}",
                        }
                        : null,
            },
            new Rule<LearnerOptions>("learner-of-several-vectors-on-graph", Reason.NotBuilt)
            {
                Example = Example.Learner("method=ader", "graph=ring:4"),
                Check = (e, method) =>
                    e.Graph.Specs.Count > 0 && !method.SharesOneVector
                        ? new("method.name", "sea-omd, optimistic-ftrl, ogd or adagrad, which share one vector")
                        {
                            Found = $"'{method.Name}' on a graph",
                        }
                        : null,
            },
            new Rule<SeaOmd>("growing-box-on-graph", Reason.NotBuilt)
            {
                Example = Example.Learner(
                    "method={ name: sea-omd, domain: all, map: diagonal, mixing: gradient-tracking }",
                    "graph=ring:4"
                ),
                Check = (e, method) =>
                    e.Graph.Specs.Count > 0 && method.Map == Distance.Diagonal && !e.Problem.Stream!.IsLive && !LiveDefaults.LearnsFile(e)
                        ? new("method.map", "euclidean, with a domain: neighbours share diagonal steps only on rows, and only by averaging")
                        : null,
            },
            new Rule<SeaOmd>("hints-in-growing-box", Reason.Unsound)
            {
                Example = Example.Learner(
                    "method={ name: sea-omd, domain: all, map: diagonal, optimism: hint }",
                    "problem={ stream: { input: stdin, loss: logistic, features: 2 } }"
                ),
                Check = (e, method) =>
                    e.Problem.Stream!.IsLive && method is { Map: Distance.Diagonal, Optimism: Expectation.Hint }
                        ? new(
                            "method.optimism",
                            "last-gradient, average or none: with map: diagonal, a hint must not exceed past gradients"
                        )
                        : null,
            },
            new Rule<LearnerOptions>("hints-on-graph", Reason.NotBuilt)
            {
                Example = Example.Learner("graph=ring:4", "method.schedule=asynchronous", "method.optimism=hint"),
                Check = (e, method) =>
                    e.Graph.Specs.Count > 0 && method.Optimism is Expectation.Hint or Expectation.MiddleGradient
                        ? new("method.optimism", "last-gradient, average or none")
                        {
                            Found = $"{e.Source.Found("method.optimism")} on a graph",
                        }
                        : null,
            },
            new Rule<LearnerOptions>("live-stream-on-graph", Reason.NotBuilt)
            {
                Example = Example.Learner(
                    "graph=ring:4",
                    "method.schedule=asynchronous",
                    "problem={ stream: { input: stdin, loss: logistic, features: 2 } }"
                ),
                Check = (e, _) =>
                    e.Graph.Specs.Count > 0 && e.Problem.Stream!.IsLive && !e.Serves
                        ? new("problem.stream.input", "http, at which each node takes its own rows; or a file or a synthetic stream")
                        {
                            Found = $"'{e.Problem.Stream.Input}' on a graph",
                        }
                        : null,
            },
            new Rule<LearnerOptions>("predictions-on-graph", Reason.NotBuilt)
            {
                Example = Example.Learner("graph=ring:4", "method.schedule=asynchronous", "record.predictions=true"),
                Check = (e, _) =>
                    e.Graph.Specs.Count > 0 && e.Record.Predictions == true
                        ? new("record.predictions", "no predictions: every node has its own") { Found = "'true' on a graph" }
                        : null,
            },
            new Rule<LearnerOptions>("mean-of-points-on-graph", Reason.NotBuilt)
            {
                Example = Example.Learner("graph=ring:4", "method.schedule=asynchronous", "record.average-from=0"),
                Check = (e, _) =>
                    e.Graph.Specs.Count > 0 && e.Record.AveragePointsFrom is not null
                        ? new("record.average-from", "no average-from: only a single learner averages its points")
                        : null,
            },
            new Rule<LearnerOptions>("events-of-synchronous-learners", Reason.NoEffect)
            {
                Example = Example.Learner("graph=ring:4", "record.events=true"),
                Check = (e, method) =>
                    e.Record.Events && !IsOnClocks(e, method)
                        ? new("record.events", "method.schedule: asynchronous: synchronous learners exchange every round")
                        : null,
            },
            new Rule<LearnerOptions>("shared-deviation-on-clocks", Reason.Unsound)
            {
                Example = Example.Learner("graph=ring:4", "method.schedule=asynchronous", "method.deviation=shared"),
                Check = (e, method) =>
                    IsOnClocks(e, method) && method.Deviation == Deviation.Shared
                        ? new("method.deviation", "own: with schedule: asynchronous, nodes have no common rounds")
                        : null,
            },
            new Rule<LearnerOptions>("combine-first-on-clocks", Reason.NoEffect)
            {
                Example = Example.Learner("graph=ring:4", "method.schedule=asynchronous", "method.mixing=combine-then-adapt"),
                Check = (e, method) =>
                    IsOnClocks(e, method) && method.Mixing == Sharing.CombineThenAdapt
                        ? new("method.mixing", "adapt-then-combine or gradient-tracking: asynchronous exchanges happen between rounds")
                        : null,
            },
            new Rule<LearnerOptions>("hints-of-stored-stream", Reason.NoEffect)
            {
                Example = Example.Learner("problem={ stream: { command: [python3, loss.py] } }", "method.optimism=hint"),
                Check = (e, method) =>
                    method.Optimism == Expectation.Hint && !e.Problem.Stream!.IsLive
                        ? new("method.optimism", "last-gradient, none or average: only live streams have hints")
                        : null,
            },
        ];

    private static string? KeyOfSharing(LearnerOptions method) =>
        method switch
        {
            { Mixing: not null } => "method.mixing",
            { Pace: not null } => "method.schedule",
            { Deviation: Deviation.Shared } => "method.deviation",
            _ => null,
        };

    private static bool IsOnClocks(Experiment e, LearnerOptions method) =>
        e.Graph.Specs.Count > 0 && method.Pace == LearnerSchedule.Asynchronous;
}
