using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Fits;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;
using Gossip.Methods.Proximal;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Losses;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Families.Fits;

/// <summary>What <c>newton</c> and <c>lbfgs</c> refuse, and the keys that only they have.</summary>
internal static class FitRules
{
    private const string Losses = "logistic, softmax, poisson, cox, least-squares, multi-output-least-squares, huber or squared-hinge";
    private const string OfProgram = "problem={ loss: process, command: [python3, loss.py] }";

    public static Rule[] All => [.. Rule.At(Moment.Keys, [.. OfTrust(), .. OfProblem(), .. OfRun()]), .. Rule.At(Moment.Start, OfStart())];

    /// <summary>Whether a fit could minimise the objective of an experiment, and keep its promises.</summary>
    public static bool CouldFit(Experiment experiment)
    {
        Experiment fit = experiment with { Method = new LbfgsOptions() };
        return GlmFamily.Of(fit.Problem.OfRows) is not null && ((Rule[])[.. OfTrust(), .. OfProblem()]).All(rule => rule.Ask(fit) is null);
    }

    private static Rule[] OfTrust() =>
        [
            Fit("private-fit", Reason.Unsound, ["privacy.noise=1"], (e, method) =>
                e.Privacy is not null
                    ? new(
                        "method.name",
                        $"ad-psgd or fedavg with privacy: {method.Name} needs exact sums for its line search and its certificate"
                    )
                    : null
            ),
            Fit("fit-among-liars", Reason.Unsound, ["exchange.clip=1"], (e, method) =>
                Rule.FirstGiven(
                    ("nodes.attack", e.Nodes.Attack is not null),
                    (e.Exchange.Clip is null ? "exchange.adaptive-clip" : "exchange.clip", e.Exchange.Radius is not null),
                    ("cluster.screening", e.Cluster.Screening is not null)
                )
                    is { } key
                    ? new(key, $"none, or dgd: {method.Name} sees only totals, in which one liar can put any number")
                    : null
            ),
        ];

    private static Rule[] OfProblem() =>
        [
            new Rule<MethodOptions>("key-of-a-fit", Reason.NotBuilt)
            {
                Example = Example.Graph("problem.offset=a"),
                Check = (e, method) =>
                    method is not FitOptions && KeyOfFit(e.Problem) is { } key
                        ? new(
                            key,
                            key == "problem.formula"
                                ? $"no {(e.Problem.ParsedFormula!.HasTrials ? "cbind" : "offset")}, or method: newton or lbfgs: {method.Name} has none"
                                : $"none, or method: newton or lbfgs: {method.Name} does not have this key"
                        )
                        : null,
            },
            new Rule<MethodOptions>("cox-without-a-fit", Reason.NotBuilt)
            {
                Example = Example.Graph("problem.loss=cox"),
                Check = (e, method) =>
                    method is not FitOptions && e.Problem.OfRows is CoxLoss
                        ? new("method.name", $"newton or lbfgs: {method.Name} needs a loss of single rows, and cox has none")
                        : null,
            },
            Fit("cox-without-time", Reason.Unsound, ["problem.loss=cox"], (e, _) =>
                e.Problem is { OfRows: CoxLoss, Time: null }
                    ? new("problem.time", "the column with the time until the event or the censoring")
                    : null
            ),
            Fit("time-without-cox", Reason.NoEffect, ["problem.time=a"], (e, _) =>
                e.Problem is { OfRows: not CoxLoss, Time: not null } ? new("problem.time", "none, or problem.loss: cox") : null
            ),
            Fit("cox-with-intercept", Reason.NoEffect, ["problem.loss=cox", "problem.time=a", "problem.bias=true"], (e, _) =>
                e.Problem is { OfRows: CoxLoss, Bias: true }
                    ? new("problem.bias", "false: the baseline hazard of cox takes the place of an intercept")
                    : null
            ),
            Fit("offset-of-several-outputs", Reason.NotBuilt, ["problem.loss=softmax", "problem.offset=a"], (e, _) =>
                e.Problem is { Offset: not null, OfRows.Labels: Labels.Classes or Labels.Vectors }
                    ? new("problem.offset", $"no offset: {e.Problem.Loss} has several predictions in a row")
                    : null
            ),
            Fit("fit-with-other-term", Reason.NotBuilt, ["problem.regulariser={ group: 0.1 }"], (e, method) =>
                Rule.FirstGiven(
                    ("problem.regulariser", e.Problem.Regulariser is not (null or Lasso or ElasticNet)),
                    ("problem.domain", e.Problem.Domain is not (null or AllSpace or Nonnegative or Box or Bounds)),
                    ("local.domain", e.Local.Domain is not null)
                )
                    is { } key
                    ? new(key, $"l1, elastic-net, nonnegative, box or bounds in problem: {method.Name} takes no other term; dadao does")
                    : null
            ),
            Fit("term-in-fit-of-program", Reason.NotBuilt, [OfProgram, "method=lbfgs", "problem.regulariser={ l1: 0.1 }"], (e, _) =>
                e.Problem.Program is not null && Terms.KeyOf(e) is { } key
                    ? new(key, "none, or dadao: lbfgs takes a program's loss only as it is, and that must be smooth")
                    : null
            ),
            Fit("fit-of-changed-rows", Reason.NotBuilt, ["problem.features.gates=2"], (e, method) =>
                Rule.FirstGiven(
                    ("problem.features", e.Problem.Features?.Gates is not null),
                    ("problem.perturbation", e.Problem.Perturbation is not null)
                )
                    is { } key
                    ? new(key, $"none, or dadao: {method.Name} fits the columns as they are")
                    : null
            ),
        ];

    private static Rule[] OfRun() =>
        [
            Fit("weights-in-fit-of-program", Reason.NotBuilt, [OfProgram, "method=lbfgs", "clients.weights=samples"], (e, _) =>
                e.Problem.Program is not null && e.Clients is { Given: not null } or { CountsRows: true }
                    ? new("clients.weights", "no weights: multiply the loss of each node in your program")
                    : null
            ),
            Fit("tolerance-in-fit-of-program", Reason.NoEffect, [OfProgram, "method={ name: lbfgs, tolerance: 0.5 }"], (e, method) =>
                e.Problem.Program is not null && method is LbfgsOptions && method != new LbfgsOptions()
                    ? new("method.tolerance", "none: a program's loss has no standard errors; stop.excess-loss ends its fit")
                    : null
            ),
            Fit("fit-with-weights-of-nodes", Reason.NotBuilt, ["clients.weights=uniform"], (e, method) =>
                e.Problem.Program is null && e.Source.Has("clients.weights") && !e.Clients.CountsRows
                    ? new("clients.weights", $"samples: {method.Name} pools the rows; problem.row-weights weighs them")
                    : null
            ),
            Fit("compressed-fit", Reason.Unsound, ["exchange.bits=4"], (e, method) =>
                Rule.FirstGiven(("exchange.bits", e.Exchange.Bits is not null), ("messages", e.Messages is not null)) is { } key
                    ? new(key, $"none: {method.Name} needs exact sums, and sends few of them")
                    : null
            ),
            Fit("fit-in-float32", Reason.Unsound, ["problem.dtype=float32"], (e, method) =>
                e.Problem.IsSingle ? new("problem.dtype", $"float64: {method.Name} needs exact sums; dadao takes float32") : null
            ),
            Fit("fit-with-clocks", Reason.NoEffect, ["record.events=true"], (e, method) =>
                Rule.FirstGiven(
                    (e.Graph.KeyOfChange ?? "", e.Graph.KeyOfChange is not null),
                    ("links", e.Links != new LinkSettings()),
                    ("nodes.downtime", e.Nodes.IsSimulated),
                    ("record.events", e.Record.Events),
                    ("record.state", e.Record.State == true)
                )
                    is { } key
                    ? new(key, $"none: {method.Name} takes sums along one tree, without clocks or a state of each node")
                    : null
            ),
            Fit("measures-of-fit", Reason.NotBuilt, ["record.measures=[gradient-norm]"], (e, method) =>
                e.Record.Measures.Except(["loss", "accuracy", "test-loss", "test-accuracy"]).Any()
                    ? new("record.measures", $"loss, accuracy, test-loss or test-accuracy: {method.Name} takes no other measure")
                    : null
            ),
            Fit("rounds-of-fit", Reason.NoEffect, ["stop.rounds=3"], (e, _) =>
                e.Source.Has("stop.rounds") ? new("stop.rounds", "none: a fit counts passes; use stop.time") : null
            ),
            new Rule<NewtonOptions>("classical-errors-without-likelihood", Reason.Unsound)
            {
                Example = Example.Graph("method={ name: newton, standard-errors: classical }", "problem.loss=huber"),
                Check = (e, method) =>
                    method.StandardErrors == StandardErrors.Classical && GlmFamily.Of(e.Problem.OfRows) is { IsLikelihood: false }
                        ? new("method.standard-errors", $"sandwich: {e.Problem.Loss} is no likelihood with one variance")
                        : null,
            },
            new Rule<NewtonOptions>("clusters-without-sandwich", Reason.NoEffect)
            {
                Example = Example.Graph("method={ name: newton, standard-errors: none, cluster: a }"),
                Check = (e, method) =>
                    method.Cluster is not null
                    && (
                        method.StandardErrors is not (null or StandardErrors.Sandwich)
                        || e.Problem is not { Regulariser: null, Domain: null or AllSpace }
                    )
                        ? new("method.cluster", "none: only sandwich errors are clustered")
                        : null,
            },
            new Rule<NewtonOptions>("split-of-clusters", Reason.NoEffect)
            {
                Example = Example.Graph("method={ name: newton, cluster: a }", "problem.split=sorted"),
                Where = RunsOn.OneProcess | RunsOn.VirtualCluster,
                Check = (e, method) =>
                    method.Cluster is not null && e.Problem.Split is { Kind: not SplitKind.Iid }
                        ? new("problem.split", "none: with method.cluster, whole clusters are dealt to the nodes")
                        : null,
            },
            new Rule<NewtonOptions>("standard-errors-of-kinks", Reason.Unsound)
            {
                Example = Example.Graph("method={ name: newton, standard-errors: sandwich }", "problem.regulariser={ l1: 0.1 }"),
                Check = (e, method) =>
                    method.StandardErrors is not (null or StandardErrors.None)
                    && e.Problem is not { Regulariser: null, Domain: null or AllSpace }
                        ? new("method.standard-errors", "none: coefficients that an l1 penalty or a bound selects have no such errors")
                        : null,
            },
        ];

    private static Rule[] OfStart() =>
        [
            Fit("fit-of-other-loss", Reason.NotBuilt, ["problem={ loss: quadratic, data: terms.csv }"], (e, method) =>
                e.Problem.Program is null && GlmFamily.Of(e.Problem.OfRows) is null
                    ? new("problem.loss", $"{Losses}: {method.Name} fits smooth linear models")
                    : null
            ),
            Fit("newton-of-program", Reason.NotBuilt, [OfProgram], (e, method) =>
                e.Problem.Program is not null && method is NewtonOptions ? new("method.name", "lbfgs: a program gives no Hessians") : null
            ),
            Fit("secure-fit-of-two", Reason.Unsound, ["exchange.secure=true", "graph=path:2"], (e, _) =>
                e.Exchange.Secure == true && Networks.Graphs(e)[0].Graph.Nodes < 3
                    ? new("exchange.secure", "false, or at least 3 sites: each of two could subtract its own share")
                    : null
            ) with
            {
                Where = RunsOn.RealTime,
            },
            Fit("secure-fit-in-one-place", Reason.NoEffect, ["exchange.secure=true"], (e, _) =>
                e.Exchange.Secure == true
                    ? new("exchange.secure", "false, or 'gossip cluster' in real time: this run has all rows in one place")
                    : null
            ) with
            {
                Where = RunsOn.OneProcess | RunsOn.VirtualCluster,
            },
        ];

    private static Rule<FitOptions> Fit(string name, Reason why, string[] changes, Func<Experiment, FitOptions, Objection?> check) =>
        new(name, why) { Example = Example.Graph(["method=newton", .. changes]), Check = check };

    private static string? KeyOfFit(ProblemSettings problem) =>
        Rule.FirstGiven(
            ("problem.formula", problem.ParsedFormula is { Offset: not null } or { HasTrials: true }),
            ("problem.offset", problem.Offset is not null),
            ("problem.row-weights", problem.RowWeights is not null),
            ("problem.time", problem.Time is not null),
            ("problem.reference", problem.Reference is not null)
        );
}
