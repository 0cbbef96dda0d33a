using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>Rules about graphs, ends, records and simulated links that belong to no family and no feature.</summary>
internal static class CommonRules
{
    public static Rule[] All => [.. Rule.At(Moment.Keys, [.. OfKeys(), .. OfIntercepts()]), .. OfPlaces()];

    private static Rule[] OfKeys() =>
        [
            new Rule<MethodOptions>("schedule-of-servers-or-learners", Reason.NotBuilt)
            {
                Example = Example.Server("graph={ schedule: [ring:4, star:4], every: 1 }"),
                Check = (e, _) =>
                    !e.Profile.IsOnGraph && e.Graph.KeyOfChange is { } key
                        ? new(
                            key,
                            e.Profile.IsOnline
                                ? "one graph of learners, or no graph for a single learner"
                                : "one graph of servers, or no graph for a single server"
                        )
                        : null,
            },
            new Rule<MethodOptions>("end-that-never-comes", Reason.NoEffect)
            {
                Example = Example.Server("stop.consensus=0.1"),
                Check = (e, _) =>
                    e.Stop.Goals?.Keys.Select(Column.Of).FirstOrDefault(goal => e.WhyNoEnd(goal) is not null) is { } goal
                        ? new($"stop.{goal.Key}", $"no {goal.Key}: {e.WhyNoEnd(goal)}")
                        : null,
            },
            new Rule<MethodOptions>("one-process-without-network", Reason.NoEffect)
            {
                Example = Example.Graph("record.one-process=true"),
                Check = (e, _) =>
                    e.Record.OneProcess is not null && e.Problem.Network is null
                        ? new("record.one-process", "problem.loss: torch: other runs are compared with their optimum")
                        : null,
            },
            new Rule<MethodOptions>("curvature-without-network", Reason.NoEffect)
            {
                Example = Example.Graph("record.curvature=identity"),
                Check = (e, _) =>
                    e.Record.Curvature is not null && e.Problem.Network is null
                        ? new("record.curvature", "problem.loss: torch: the worth of other models needs no approximation")
                        : null,
            },
            new Rule<MethodOptions>("float32-without-built-in-rows", Reason.NotBuilt)
            {
                Example = Example.Learner("problem={ stream: { dimension: 3 }, dtype: float32 }"),
                Check = (e, _) =>
                    e.Problem.IsSingle && !HasBuiltInRows(e.Problem)
                        ? new("problem.dtype", "float64: only networks, and built-in linear losses on the rows of a file, take float32")
                        : null,
            },
            new Rule<MethodOptions>("gradient-ms-alone", Reason.NoEffect)
            {
                Example = Example.Graph("links.gradient-ms=5"),
                Check = (e, _) =>
                    e.Links is { GradientMs: not null, Bandwidth: null, Latencies: not LinkSettings.OfGraph, Timing: null }
                    && !MeasuredNetwork.IsNamedBy(e)
                    && (e.Links.HasDelays || e.Overlaps)
                        ? new(
                            "links.gradient-ms",
                            e.Links.HasDelays
                                ? "latencies: graph or bandwidth as well: other latencies are in gradients"
                                : "latencies: graph, bandwidth or nodes.overlap: false as well"
                        )
                        : null,
            },
        ];

    private static Rule[] OfIntercepts() =>
        [
            new Rule<MethodOptions>("free-intercept-without-bias", Reason.NoEffect)
            {
                Example = Example.Graph("problem.free-intercept=true", "problem.bias=false"),
                Check = (e, _) =>
                    e.Problem is { FreeIntercept: true, Bias: false }
                        ? new("problem.free-intercept", "a linear model with problem.bias: true")
                        : null,
            },
            new Rule<MethodOptions>("free-intercept-of-live-stream", Reason.NoEffect)
            {
                Example = Example.Learner(
                    "problem={ stream: { input: stdin, loss: logistic, features: 2 }, bias: true, free-intercept: true }"
                ),
                Check = (e, _) =>
                    e.Problem is { FreeIntercept: true, Stream.File: null }
                        ? new("problem.free-intercept", "none: a stream without a file has no l2, and no known mean")
                        : null,
            },
        ];

    private static bool HasBuiltInRows(ProblemSettings problem) =>
        problem.Stream is not { File: null }
        && ((problem.Stream?.OfRows ?? problem.OfRows) is not { } loss || Core.Catalogue.AddedBy(loss.GetType()) is null);

    private static Rule[] OfPlaces() =>
        [
            new Rule<MethodOptions>("earlier-task-on-cluster", Reason.NotBuilt)
            {
                Where = RunsOn.Processes,
                Example = Example.Network("problem.after=first"),
                Check = (e, _) =>
                    e.Problem.Network?.After is not null
                        ? new("problem.after", "start.from instead, or 'gossip run': earlier tasks are read in one process")
                        : null,
            },
        ];
}
