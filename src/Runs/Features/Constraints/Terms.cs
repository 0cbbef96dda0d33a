using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;
using Gossip.Methods.Proximal;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Runs.Inputs;
using Gossip.Topology;

namespace Gossip.Runs.Features.Constraints;

/// <summary>From <c>problem.regulariser</c>, <c>problem.domain</c> and <c>local.domain</c> to the term of each node.</summary>
internal static class Terms
{
    /// <summary>The key that gives an experiment its terms; null where it has none.</summary>
    public static string? KeyOf(Experiment experiment) => Keys(experiment).FirstOrDefault();

    /// <summary>Whether all sets are convex.</summary>
    public static bool AreConvex(Experiment experiment) => experiment.Problem.Domain?.IsConvex != false && !IsLocalAndNotConvex(experiment);

    /// <summary>Whether one node alone knows a set that is not convex.</summary>
    public static bool IsLocalAndNotConvex(Experiment experiment) => experiment.Local.Domain?.Values.Any(set => !set.IsConvex) == true;

    /// <summary>The term that all nodes know; null for none.</summary>
    public static IProximal? Common(Experiment experiment, FeatureMap? features, int dimension) =>
        KeyOf(experiment) is null ? null : Of(experiment, null, [0], features, dimension)[0];

    /// <summary>The term of each of some nodes, or null. Files of other nodes' sets are not read, and only such sets need the graph.</summary>
    public static IProximal?[] Of(Experiment experiment, Graph? graph, IEnumerable<int> nodes, FeatureMap? features, int dimension)
    {
        if (KeyOf(experiment) is not { } key) return [.. nodes.Select(_ => (IProximal?)null)];
        Coefficients coefficients = CoefficientsOf(experiment, features, dimension);
        IProximal? common = Free(experiment.Problem.Regulariser?.On(coefficients) ?? Projection(experiment.Problem.Domain, key));
        Dictionary<int, string> names = [];
        foreach (string name in graph is null ? [] : experiment.Local.Domain?.Keys ?? [])
            if (!names.TryAdd(Networks.Node(graph!, name, graph!.Find(name), coefficients.Place), name)) throw InputException.At(coefficients.Place, $"node {name} twice", "one set per node");
        return [.. nodes.Select(node => common ?? (names.TryGetValue(node, out string? name) ? Free(Projection(experiment.Local.Domain![name], $"{key}.{name}")) : null))];

        IProximal? Projection(ConvexSet? set, string path) => set is AllSpace ? null : set?.On(coefficients with { Place = experiment.Source.PlaceOf(path) });
        IProximal? Free(IProximal? term) => term is not null && features is { HasBias: true } ? new WithoutIntercepts(term, coefficients) : term;
    }

    /// <summary>What the terms of an experiment act on.</summary>
    private static Coefficients CoefficientsOf(Experiment experiment, FeatureMap? features, int dimension)
    {
        (string Name, string Source)[] all = [.. features?.All ?? new NumberedNames(dimension).Select(name => (name, name))];
        return new([.. all.Select(each => each.Name)], [.. all.Select(each => each.Source)], dimension / (features?.Width ?? dimension),
            experiment.Source.PlaceOf(KeyOf(experiment)!), file => DataFile.ReadNumbers(experiment.Locate(file)))
        { Factors = features is null ? null : [.. features.Factors, .. features.Gates.SelectMany(gate => features.Factors.Append(1).Take(gate.Length))] };
    }

    /// <summary>What a user should know, a sentence each.</summary>
    public static IEnumerable<string> Notes(Experiment experiment)
    {
        if (KeyOf(experiment) is not { } key) yield break;
        if (experiment.Profile.Is(Traits.Biased)) yield return $"{experiment.Method.Name} ends beside the optimum; extra, dadao and ad-psgd with memory: true reach it";
        else if (CureOfServer(experiment) is { } cure) yield return $"this run ends beside the optimum, and its zeros may be wrong; {cure} reaches it";
        else if (experiment.Profile is { IsOnGraph: true, IsInRounds: false }) yield return $"with {key}, no convergence proof applies, but {experiment.Method.Name} reaches the optimum in practice";
        ConvexSet?[] sets = [experiment.Problem.Domain, .. experiment.Local.Domain?.Values ?? []];
        if (!AreConvex(experiment)) yield return $"{key} is not convex: the run may end at a local optimum or at none, and errors refer to one local optimum";
        if (experiment.Problem is not { Standardise: false, Scale: 1 } && sets.Any(set => set is not (null or AllSpace or Nonnegative or Bounds)))
            yield return $"{key} bounds the coefficients of the scaled features; model.json has those of the file's columns, which may lie outside";
    }

    /// <summary>A sentence where a run with a term has ended far from its optimum; no forecast tells that.</summary>
    public static IEnumerable<string> Shortfall(Experiment experiment, Summary run)
    {
        if (KeyOf(experiment) is null || run.StopReason != StopReason.Time || !(run.Error > 1e-6) || experiment.Profile.Is(Traits.Biased) || CureOfServer(experiment) is not null) yield break;
        yield return "not converged: the coefficients and their zeros may be wrong; raise stop.time" + (IsLocalAndNotConvex(experiment) ? ", or take a smaller step: long ones never settle on a set that is not convex"
            : experiment.Problem is { Standardise: false, OfRows: not null } ? ", or set problem.standardise: true"
            : experiment.Profile.IsOnGraph && experiment.Method is not Dadao ? ", or try dadao with a small problem.l2" : "");
    }

    /// <summary>What would remove the bias of a run with a server; null where it has none, or no server.</summary>
    private static string? CureOfServer(Experiment experiment) => experiment switch
    {
        { Profile.HasServer: false } or { Profile.Local.Correction: Scaffold } => null,
        { Graph.Specs.Count: > 0 } => "extra or dadao",
        { Profile.Aggregator: not null } => "a run without an aggregator",
        { Method: FedAvg { Sampling: null or SamplingKind.All, Local: { Steps: 1, Epochs: null } } } => null,
        // scaffold is refused beside secure sums and given weights
        { Exchange.Secure: true } => "fedavg with all clients and method.local.steps: 1",
        { Profile.HasGivenWeights: true } => "method.local.correction: scaffold with aggregation-weights: unbiased",
        _ => "method.local.correction: scaffold",
    };

    /// <summary>All keys that give an experiment terms.</summary>
    public static IEnumerable<string> Keys(Experiment experiment)
    {
        if (experiment.Problem.Regulariser is not null) yield return "problem.regulariser";
        if (experiment.Problem.Domain is not (null or AllSpace)) yield return "problem.domain";
        if (experiment.Local.Domain?.Values.Any(set => set is not AllSpace) == true) yield return "local.domain";
    }
}
