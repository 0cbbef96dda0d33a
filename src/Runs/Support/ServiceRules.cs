using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What a learner refuses that serves, or hashes its features.</summary>
internal static class ServiceRules
{
    /// <summary>The cure for a service on a graph, in any command that would start all its nodes.</summary>
    public const string OwnProcesses = "no graph, or 'gossip node' or 'gossip join' for each process: each serves at its own --http";

    private const string Served = "problem={ stream: { input: http, loss: logistic } }";

    public static Rule[] All =>
        [
            new Rule<LearnerOptions>("private-service", Reason.NotBuilt)
            {
                Example = Example.Learner(Served, "privacy={ noise: 1, clip: 1 }"),
                Check = (e, _) =>
                    IsSparse(e) && e.Privacy is not null
                        ? new("privacy", "input: stdin or tcp, and a list of features: noise would have to cover every weight at every row")
                        : null,
            },
            new Rule<LearnerOptions>("service-of-other-learner", Reason.NotBuilt)
            {
                Example = Example.Learner(Served, "method=adagrad"),
                Check = (e, method) =>
                    !IsSparse(e) || method is SeaOmd { Map: Distance.Diagonal } ? null
                    : e.Serves
                        ? new("method", "sea-omd without a domain or steps, which is the learner that serves") { Found = Other(method) }
                    : new("problem.stream.features", "the number of features in x, or their names: only plain sea-omd hashes them"),
            },
            new Rule<LearnerOptions>("preparation-of-service", Reason.NoEffect)
            {
                Example = Example.Learner(Served, "problem.standardise=true"),
                Check = (e, _) =>
                    IsSparse(e) && Rule.FirstGiven(("standardise", e.Problem.Standardise), ("scale", e.Problem.Scale != 1)) is { } key
                        ? new($"problem.{key}", $"no {key}: this learner finds the units of its features itself")
                        : null,
            },
            new Rule<LearnerOptions>("records-of-service", Reason.NotBuilt)
            {
                Example = Example.Learner(Served, "record.average-from=0"),
                Check = (e, _) =>
                    IsSparse(e)
                    && Rule.FirstGiven(
                        ("average-from", e.Record.AveragePointsFrom is not null),
                        ("comparators", e.Record.ComparedWith is not null),
                        ("predictions", e.Serves && e.Record.Predictions == true)
                    )
                        is { } key
                        ? new($"record.{key}", $"no {key}: that needs input: stdin or tcp, and a list of features")
                        : null,
            },
            new Rule<LearnerOptions>("end-of-service", Reason.NoEffect)
            {
                Example = Example.Learner(Served, "stop.rounds=100"),
                Check = (e, _) =>
                    e.Serves && e.Stop.Rounds is not null ? new("stop.rounds", "no rounds: a service runs until it is stopped") : null,
            },
            new Rule<LearnerOptions>("generation-without-start", Reason.Unsound)
            {
                Example = Example.Learner(Served, "stop=null", "problem.stream.generation=1"),
                Check = (e, _) =>
                    e.Problem.Stream?.Generation > 0 && e.Start.From == StartSettings.Auto
                        ? new(
                            "problem.stream.generation",
                            "start.from as well: the model to return to, or origin to forget all that was learned"
                        )
                        : null,
            },
            new Rule<LearnerOptions>("sharing-of-services", Reason.NotBuilt)
            {
                Example = Example.Learner(Served, "stop=null", "graph=ring:4", "method.mixing=gradient-tracking"),
                Check = (e, method) =>
                    e.Serves
                    && Rule.FirstGiven(
                        ("method.mixing", method.Mixing is not (null or Sharing.AdaptThenCombine)),
                        ("messages", e.Messages is not null),
                        ("nodes.speed", e.Nodes.Speed is not null),
                        ("nodes.speed-correction", e.Nodes.SpeedCorrection is not null)
                    )
                        is { } key
                        ? new(key, $"no {key.Split('.')[^1]}: services share exact weights, each counted by its rows")
                        : null,
            },
            new Rule<LearnerOptions>("services-in-one-process", Reason.NotBuilt)
            {
                Where = RunsOn.OneProcess | RunsOn.VirtualCluster,
                When = Moment.Start,
                Example = Example.Learner(Served, "stop=null", "graph=ring:4"),
                Check = (e, _) => e.Serves && e.Graph.Specs.Count > 0 ? new("graph", OwnProcesses) : null,
            },
        ];

    private static bool IsSparse(Experiment e) => e.Problem.Stream is { IsServed: true } or { IsHashed: true };

    private static string Other(LearnerOptions method) => method is SeaOmd ? "a domain or steps" : $"'{method.Name}'";
}
