using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Peers;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What the method <c>peers</c> refuses.</summary>
internal static class PeerRules
{
    public static Rule[] All => [.. Rule.At(Moment.Keys, [.. OfProblem(), .. OfRun()]), .. Rule.At(Moment.Start, OfPlaces())];

    private static Rule[] OfProblem() =>
        [
            new Rule<PeerMethod>("peers-without-network", Reason.NotBuilt)
            {
                Example = Example.Graph("method=peers"),
                Check = (e, _) =>
                    e.Problem.Network is null
                        ? new("method.name", "another method: peers needs problem.loss: torch; a loop in Python joins with gossip.join")
                        : null,
            },
            Keys("peers-in-float64", Reason.NotBuilt, "problem.dtype=float64", "float32, in which peers train and average", e =>
                [("problem.dtype", e.Problem.Network?.Type == "float64")]
            ),
            Keys(
                "private-peers",
                Reason.Unsound,
                "privacy.noise=1",
                "none, or ad-psgd: peers take plain gradients, and BatchNorm mixes rows",
                e => [("privacy", e.Privacy is not null), ("exchange.secure", e.Exchange.Secure == true)]
            ),
            Keys("peers-among-liars", Reason.NotBuilt, "exchange.clip=1", "none, or ad-psgd: peers trust each other", e =>
                [
                    ("nodes.attack", e.Nodes.Attack is not null),
                    (e.Exchange.Clip is null ? "exchange.adaptive-clip" : "exchange.clip", e.Exchange.Radius is not null),
                    ("cluster.screening", e.Cluster.Screening is not null),
                ]
            ),
            Keys(
                "peers-with-other-objective",
                Reason.NotBuilt,
                "problem.regulariser={ l1: 0.1 }",
                "none, or ad-psgd: peers minimise the plain loss",
                e =>
                    [
                        ("problem.regulariser", e.Problem.Regulariser is not null),
                        ("problem.domain", e.Problem.Domain is not null),
                        ("local.domain", e.Local.Domain is not null),
                        ("problem.perturbation", e.Problem.Perturbation is not null),
                        ("problem.after", e.Problem.Network?.After is not null),
                    ]
            ),
            Keys("peers-with-weights", Reason.NoEffect, "clients.weights=samples", "none: AdamW ignores a factor on a node's loss", e =>
                [("clients.weights", e.Clients.Given is not null || e.Clients.CountsRows)]
            ),
            Keys("peers-with-curvature", Reason.NoEffect, "problem.l=2", "none: the steps of peers follow method.step-size", e =>
                [("problem.l", e.Problem.L is not null), ("problem.mu", e.Problem.Mu is not null)]
            ),
            Keys(
                "peers-from-several-starts",
                Reason.NoEffect,
                "start.from=start.csv",
                "a safetensors file: all peers start from one model",
                e => [("start.from", !e.Start.IsCommon)]
            ),
        ];

    private static Rule[] OfRun() =>
        [
            Keys("compressed-peers", Reason.NoEffect, "exchange.bits=4", "none: peers always exchange 8 bits", e =>
                [("exchange.bits", e.Exchange.Bits is not null), ("messages", e.Messages is not null)]
            ),
            Keys("peers-that-wait", Reason.NotBuilt, "nodes.overlap=false", "none: peers keep one graph, and never pause", e =>
                [
                    (e.Graph.KeyOfChange ?? "", e.Graph.KeyOfChange is not null),
                    ("nodes.downtime", e.Nodes.Downtime is not null),
                    ("nodes.overlap", e.Nodes.Overlap == false),
                ]
            ),
            Keys("timed-peers", Reason.NoEffect, "nodes.timed-gradients=true", "none: the steps of peers always take time", e =>
                [("nodes.timed-gradients", e.Nodes.TimedGradients == true)]
            ),
            Keys("records-of-peers", Reason.NotBuilt, "record.events=true", "none: peers leave their mean and its measurements", e =>
                [
                    ("record.events", e.Record.Events),
                    ("record.state", e.Record.State == true),
                    ("record.one-process", e.Record.OneProcess == true),
                    ("record.curvature", e.Record.Curvature is not null),
                    ("checkpoint.every", e.Checkpoint.Every is not null),
                ]
            ),
            Keys(
                "measures-of-peers",
                Reason.NotBuilt,
                "record.measures=[gradient-norm]",
                "loss or accuracy: peers take no other measure",
                e =>
                    [
                        .. from measure in Measure.All
                        where measure.Name is not ("loss" or "accuracy")
                        select (
                            e.Record.Measures.Contains(measure.Name) ? "record.measures" : $"stop.{measure.Name}",
                            e.Records(measure.Name)
                        ),
                        ("stop.error", e.Source.IsGiven("stop.error") && e.Stop.Error is not null),
                    ]
            ),
        ];

    private static Rule[] OfPlaces() =>
        [
            new Rule<PeerMethod>("peers-on-virtual-cluster", Reason.NotBuilt)
            {
                Where = RunsOn.VirtualCluster,
                Example = Example.Network("method=peers"),
                Check = (_, _) => new("runtime.time", "real, or 'gossip run', which simulates peers in one process"),
            },
            Keys(
                "goals-of-real-peers",
                Reason.NotBuilt,
                "stop.accuracy=0.9",
                "only stop.time: in real time, peers score their mean at the end",
                e => [.. (e.Stop.Goals ?? []).Keys.Select(goal => ($"stop.{Column.Of(goal).Key}", true))]
            ) with
            {
                Where = RunsOn.RealTime,
            },
            Keys(
                "pace-of-real-peers",
                Reason.NoEffect,
                "nodes.speed={ 0: 0.5 }",
                "none: in real time, each peer steps as fast as it can",
                e =>
                    [
                        ("nodes.speed", e.Nodes.Speed is not null),
                        ("edge-rates.costs", e.Rates.Plan is { MeasuresCosts: true }),
                        ("cluster.time-scale", e.Cluster.TimeScale != new ClusterSettings().TimeScale),
                        ("cluster.min-time-scale", e.Cluster.MinTimeScale != ClusterSettings.UsualMinTimeScale),
                    ]
            ) with
            {
                Where = RunsOn.RealTime,
            },
        ];

    /// <summary>A rule that refuses the first of some keys that is given.</summary>
    private static Rule<PeerMethod> Keys(
        string name,
        Reason why,
        string change,
        string expected,
        Func<Experiment, (string Key, bool IsGiven)[]> keys
    ) =>
        new(name, why)
        {
            Example = Example.Network("method=peers", change),
            Check = (e, _) => Array.Find(keys(e), each => each.IsGiven).Key is { } key ? new(key, expected) : null,
        };
}
