using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Settings;
using Gossip.Methods.Linear;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What DADAO's adaptive constants refuse, and where a run takes these constants unasked.</summary>
internal static class AdaptiveRules
{
    /// <summary>Whether levels that separate the classes would keep a run from its goal.</summary>
    public static bool HeedsSeparation(Experiment experiment) =>
        WouldHeedSeparation(experiment) && experiment.Stop.Asks(Columns.ExcessLoss);

    /// <summary>The same if the run had the goal <c>excess-loss</c>.</summary>
    public static bool WouldHeedSeparation(Experiment experiment) =>
        experiment is { IsAdaptive: true, Start.From: StartSettings.Auto, Problem: { HasL2: false, Bias: true } }
        && experiment.Problem.OfRows is LogisticLoss or SoftmaxLoss or Poisson;

    private const string Adaptive = "method.constants=adaptive";
    private const string Instead = "auto, which takes fixed constants here";

    public static IReadOnlyList<Rule> All { get; } =
    [
        new Rule<Dadao>("adaptive-with-noise", Reason.Unsound)
        {
            Example = Example.Graph(Adaptive, "problem.batch=2"),
            Check = (e, method) =>
                method.IsAdaptive && KeyOfNoise(e) is { } key
                    ? new("method.constants", $"{Instead}: the noise of {key} would swamp the secants that tell L")
                    : null,
        },
        new Rule<Dadao>("adaptive-with-terms", Reason.NotBuilt)
        {
            Example = Example.Graph(Adaptive, "problem.regulariser={ l1: 0.1 }"),
            Check = (e, method) =>
                method.IsAdaptive && Terms.KeyOf(e) is { } key
                    ? new("method.constants", $"{Instead}: adaptive constants take no proximal steps for {key}")
                    : null,
        },
        new Rule<Dadao>("adaptive-without-convexity", Reason.Unsound)
        {
            Example = Example.Network("method={ name: dadao, constants: adaptive }"),
            Check = (e, method) =>
                method.IsAdaptive && !IsConvex(e)
                    ? new("method", "a method for any loss, such as a2cid2 or ad-psgd: adaptive constants need a smooth, convex loss")
                    : null,
        },
        new Rule<Dadao>("adaptive-with-falling-mu", Reason.NoEffect)
        {
            Example = Example.Graph(Adaptive, "method.falling-mu=true"),
            Check = (_, method) =>
                method is { IsAdaptive: true, FallingMu: true }
                    ? new("method.falling-mu", "no falling-mu: adaptive constants lower mu by themselves")
                    : null,
        },
    ];

    /// <summary>The experiment with adaptive constants, if it asks for no proof and its objective has no μ or no L.</summary>
    public static Experiment WhereNeeded(Experiment experiment, Curvature curvature)
    {
        bool hasConstants = curvature is { Mu: > 0, L: < double.PositiveInfinity };
        return !hasConstants && MayApply(experiment) ? Adapted(experiment) : experiment;
    }

    /// <summary>Whether a run has adaptive constants, or gets them if its objective has no μ or no L.</summary>
    public static bool MayApply(Experiment experiment) => experiment.IsAdaptive || (AsksNoProof(experiment) && Allow(experiment));

    private static bool AsksNoProof(Experiment experiment) =>
        experiment.Method is Dadao { Constants: DadaoConstantSet.Tuned } || experiment.Source.IsOpen("method.constants");

    /// <summary>Whether the other keys of an experiment with DADAO go with adaptive constants.</summary>
    public static bool Allow(Experiment experiment) => experiment.Method is Dadao && All.All(rule => rule.Ask(Adapted(experiment)) is null);

    /// <summary>Whether the file itself asks for adaptive constants, by their name or by <c>auto</c>.</summary>
    public static bool AreNamed(Experiment experiment) =>
        experiment.Source.Found("method.constants") == "'adaptive'" || experiment.IsAdaptiveByAuto;

    /// <summary>The experiment with adaptive constants.</summary>
    public static Experiment Adapted(Experiment e) =>
        e with
        {
            Method = (Dadao)e.Method with { Constants = DadaoConstantSet.Adaptive, FallingMu = null },
        };

    /// <summary>Whether the loss is convex, as far as the keys tell.</summary>
    public static bool IsConvex(Experiment e) => e.Problem is { Network: null, OfRows: not NonlinearLoss, IsDispatch: false };

    /// <summary>A key that makes gradients noisy; null for none.</summary>
    public static string? KeyOfNoise(Experiment e) =>
        Rule.FirstGiven(
            ("problem.batch", e.Problem.Batch is not null),
            ("method.local.batch", e.Profile.Local?.Batch is not null),
            ("privacy", e.Privacy is not null),
            ("nodes.attack", e.Nodes.Attack is not null)
        );
}
