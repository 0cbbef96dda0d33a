using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Constraints;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Federated.Servers;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Features.Constraints;

/// <summary>What penalties, domains and the problem of dispatch do not go with.</summary>
internal static class ConstraintRules
{
    public static Rule[] All => Rule.At(Moment.Keys, Rows());

    private static Rule[] Rows() =>
        [
            new Rule<MethodOptions>("term-of-other-loss", Reason.NotBuilt)
            {
                Example = Example.Network("problem.regulariser={ l1: 0.1 }"),
                Check = (e, _) =>
                    (e.Problem.Network is not null || e.Problem.IsDispatch) && LastKey(e) is { } key
                        ? new(key, $"no {NameOf(key)} with loss: {e.Problem.Loss}")
                        : null,
            },
            new Rule<LearnerOptions>("term-of-learner", Reason.NotBuilt)
            {
                Example = Example.Learner("local.domain={ 0: nonnegative }"),
                Check = (e, _) => LastKey(e) is { } key ? new(key, $"no {NameOf(key)}: online learners have method.domain") : null,
            },
            new Rule<MethodOptions>("term-with-outer-momentum", Reason.NotBuilt)
            {
                Example = Example.Graph("method={ name: ad-psgd, outer: nesterov }", "problem.regulariser={ l1: 0.1 }"),
                Check = (e, method) =>
                    method is GossipSgd { Outer: not null } && LastKey(e) is { } key
                        ? new(key, $"no {NameOf(key)} with method.outer, which has no proximal step")
                        : null,
            },
            new Rule<MethodOptions>("term-without-proximal-step", Reason.NotBuilt)
            {
                Example = Example.Graph("method=gradient-tracking", "problem.regulariser={ l1: 0.1 }"),
                Check = (e, method) =>
                    !TakesTerms(e.Profile) && LastKey(e) is { } key
                        ? new(key, $"no {NameOf(key)}: {method.Name} has no proximal step; use one of {ProximalMethods()}")
                        : null,
            },
            new Rule<ServerOptions>("local-set-with-server", Reason.NotBuilt)
            {
                Example = Example.Server("local.domain={ 0: nonnegative }"),
                Check = (e, _) =>
                    Terms.Keys(e).Contains("local.domain") ? new("local.domain", "problem.domain: the server has to know the set") : null,
            },
            new Rule<ServerOptions>("term-with-rescaled-updates", Reason.Unsound)
            {
                Example = Example.Server("problem.regulariser={ l1: 0.1 }", "method.server=momentum"),
                Check = (e, method) =>
                    LastKey(e) is { } key && Rescaling(e, method) is var (other, plain)
                        ? new(other, $"{plain} with {key}: the server's proximal step has to match a plain sum of gradient steps")
                        : null,
            },
            new Rule<MethodOptions>("two-terms", Reason.NotBuilt)
            {
                Example = Example.Graph("problem.regulariser={ l1: 0.1 }", "problem.domain=nonnegative"),
                Check = (e, _) =>
                    Terms.Keys(e).ToArray() is [var first, .., var key]
                        ? new(key, $"no {NameOf(key)} with {first}: a node takes one proximal step; {CureOfTwo(first, key)}")
                        : null,
            },
            new Rule<MethodOptions>("sets-beside-one-not-convex", Reason.Unsound)
            {
                Example = Example.Graph("local.domain={ 0: { quadrics: q.csv }, 1: nonnegative }"),
                Check = (e, _) =>
                    Terms.IsLocalAndNotConvex(e) && e.Local.Domain!.Values.Count(set => set is not AllSpace) > 1
                        ? new("local.domain", "no other node's set beside one that is not convex: give all equations to one node")
                        : null,
            },
            new Rule<MethodOptions>("dispatch-without-gradients", Reason.Unsound)
            {
                Example = Example.Graph("problem={ loss: dispatch, data: grid.csv }", "method=gossip"),
                Check = (e, method) =>
                    e.Problem.IsDispatch && (!e.Profile.IsOnGraph || e.Profile.Is(Traits.Averages) || e.Profile.Is(Traits.Dual))
                        ? new("method", $"{Dispatch.Exact}, on a graph: {method.Name} cannot find a price")
                        : null,
            },
            new Rule<MethodOptions>("weights-of-dispatch", Reason.Unsound)
            {
                Example = Example.Graph("problem={ loss: dispatch, data: grid.csv }", "method=extra", "clients.weights=samples"),
                Check = (e, _) =>
                    e.Problem.IsDispatch && e.Clients.Weights is not null
                        ? new("clients.weights", "no weights: all demands count alike")
                        : null,
            },
        ];

    private static bool TakesTerms(MethodProfile method) => method.Is(Traits.Proximal) || method.HasServer;

    /// <summary>A key by which a server's update is no plain sum of gradient steps, and its plain value; null where there is none.</summary>
    private static (string Key, string Plain)? Rescaling(Experiment e, ServerOptions method) =>
        method switch
        {
            { Server: not PlainServer } => ("method.server.kind", "plain"),
            { Local.Optimizer: not Sgd } => ("method.local.optimizer", "sgd"),
            { Local.Correction: not (NoCorrection or FedProx or Scaffold) } => ("method.local.correction", "none, fedprox or scaffold"),
            { Local.Clip: not null } => ("method.local.clip", "no clip"),
            { Local.BatchNoise: not null } => ("method.local.batch-noise", "no batch-noise"),
            FedAvg { Protocol: not null } => ("method.protocol.kind", "no protocol"),
            _ => e.Privacy is { IsOfRows: false } ? ("privacy.protects", "rows") : null,
        };

    private static string? LastKey(Experiment e) => Terms.Keys(e).LastOrDefault();

    private static string NameOf(string key) => key.Split('.')[^1];

    private static string CureOfTwo(string first, string second) =>
        NameOf(first) == NameOf(second) ? "give each set to another node in local.domain" : "l1 and elastic-net have positive: true";

    private static string ProximalMethods()
    {
        IEnumerable<MethodOptions> methods = Catalogue.Of<MethodOptions>().Select(entry => (MethodOptions)entry.Make(_ => null));
        return string.Join(", ", methods.Where(method => TakesTerms(MethodProfile.Of(method))).Select(method => method.Name));
    }
}
