using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Methods.Trust;
using Gossip.Objectives;
using Gossip.Runs.Config;
using Gossip.Topology;

namespace Gossip.Runs.Features.Robustness;

/// <summary>What attacks and defences mean for a run's goal, and what the user should know of them.</summary>
internal static class Liars
{
    /// <summary>The nodes that do not attack.</summary>
    public static int[] Honest(Experiment experiment, int nodes)
    {
        IReadOnlyList<int> liars = experiment.Nodes.Attack?.Nodes ?? [];
        return liars.Count < nodes && liars.All(node => node < nodes) ? [.. Enumerable.Range(0, nodes).Where(node => !liars.Contains(node))]
            : throw experiment.Refusal("nodes.attack.nodes", $"some of the numbers 0 to {nodes - 1}, but not all");
    }

    /// <summary>The problem in which only the honest objectives count.</summary>
    public static Problem Without(Experiment experiment, Problem problem) => experiment.Nodes.Attack is { } attack && Honest(experiment, problem.Nodes).Sum(problem.Weight) is var total
        ? problem.Weighted([.. Enumerable.Range(0, problem.Nodes).Select(node => attack.Has(node) ? 0 : problem.Weight(node) / total)]) : problem;

    /// <summary>How many times as long a node takes.</summary>
    public static double Slowness(Experiment experiment, int node) => experiment.Nodes.Attack is { } attack && attack.Has(node) ? attack.Slowness : 1;

    /// <summary>A sentence where an aggregator cuts the given weights in rounds of so many updates; null where it does not.</summary>
    public static string? NoteOnWeights(Aggregator? rule, IReadOnlyList<double> importance, int updates)
    {
        if (rule is null) return null;
        // the worst round has the heaviest clients, and beside them the lightest
        double[] ascending = [.. importance.Order()];
        double heaviest = ascending.TakeLast(rule.Liars).Sum(), share = heaviest / (heaviest + ascending.Take(updates - rule.Liars).Sum());
        double most = Aggregator.MostWeightOfLiars(rule.Liars, updates);
        return share <= most * (1 + 1e-9) ? null : FormattableString.Invariant($"the aggregator cuts the largest weights, so that liars have at most {most:0%} of a round's weight; they could have {share:0%}");
    }

    public static IEnumerable<string> Notes(Experiment experiment, Graph? graph)
    {
        if (experiment.Profile.Aggregator is { } rule)
        {
            bool hasWeights = experiment.Clients is { Given: not null } or { CountsRows: true };
            yield return $"{Catalogue.NameOf(rule)} {(hasWeights ? "weighs updates by clients.weights" : "counts all updates alike")}, and has a bias where clients differ, even without liars";
            if (experiment.Method is FedFix or FedAvg { Sampling: SamplingKind.Poisson } || experiment.Runtime.IsReal) yield return $"a round with fewer than {rule.Quorum} updates changes nothing";
            if (experiment.Nodes.Attack?.Nodes.Count > rule.Liars) yield return "more clients attack than method.aggregator.liars allows for";
            if (experiment.ProtectsRows) yield return "the noise of privacy also hides liars from the aggregator";
        }
        if (experiment is { Runtime.IsReal: true, Cluster.Screening: { Longest: null } }) yield return "screening misses a node that lies from its first vector on; cluster.screening.longest finds it";
        if (experiment.Nodes.Attack is not { } attack) yield break;
        yield return $"attack '{Catalogue.NameOf(attack)}' by {NodeList.Named(attack.Nodes)}: errors, losses and the model refer to the honest nodes";
        if (graph is not null && experiment.Exchange.Radius is not null
            && Honest(experiment, graph.Nodes).Where(i => 2 * attack.Nodes.Count(liar => graph.IndexOf(i, liar) >= 0) >= graph.Degree(i)).ToArray() is [_, ..] outvoted)
            yield return $"no honest majority among the neighbours of {NodeList.Text(outvoted)}: clipping may not protect them";
    }
}
