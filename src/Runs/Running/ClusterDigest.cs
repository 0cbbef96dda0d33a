using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Engines.Federated;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Topology;
using static System.FormattableString;

namespace Gossip.Runs.Running;

/// <summary>
/// What all processes of a cluster must agree on, in 32 bytes: the shared settings, the nodes, the preparation of the data, and the
/// constants of the steps. Numbers are rounded, since their last bits may depend on the machine.
/// </summary>
internal static class ClusterDigest
{
    /// <summary>The digest of members that have not built their nodes yet.</summary>
    internal static byte[] OfStudy(Experiment experiment, Graph? graph) => With(experiment, $"study {Edges(graph)}", null, "");

    /// <summary>The digest of virtual time, where graphs may take turns.</summary>
    internal static byte[] OfVirtual(Experiment experiment, TimeVaryingGraph schedule, Problem problem)
    {
        string graphs = string.Join('\n', schedule.Graphs.Select(graph => Nodes(experiment, graph, problem.Dimension)));
        return With(experiment, $"virtual {graphs} {Convert.ToHexString(schedule.Rounds?.Digest() ?? [])}", problem.Features, Constants(experiment, problem));
    }

    /// <summary>The digest of a method on a graph, in real time.</summary>
    internal static byte[] Of(Experiment experiment, RatedGraph graph, Problem problem) =>
        With(experiment, Nodes(experiment, graph, problem.Dimension), problem.Features, Constants(experiment, problem));

    /// <summary>The digest of a method with a server, whose weights follow from the length of the run.</summary>
    internal static byte[] OfFederated(Experiment experiment, Federation federation, FeatureMap? features)
    {
        double rate = federation.Method.Local.Rate;
        string constants = Invariant($"{rate:E8} {experiment.Stop.Time} {experiment.Stop.Rounds}");
        return With(experiment, $"{federation.Clients} {federation.Dimension} {Edges(federation.Graph)}", features, constants);
    }

    /// <summary>The digest of learners on a graph, who agree on how many rounds there are, and on their domain.</summary>
    internal static byte[] OfLearners(Experiment experiment, TimeVaryingGraph schedule, int dimension, long? rounds, double diameter, FeatureMap? features = null)
    {
        string facts = Invariant($"virtual={experiment.Runtime.IsVirtualCluster}\nrounds={rounds}\ndiameter={diameter:E8}\n");
        return With(experiment, Nodes(experiment, schedule.Graphs[0], dimension), features, facts);
    }

    private static byte[] With(Experiment experiment, string nodes, FeatureMap? features, string constants) =>
        SharedDigest.Of(IdentityParts.Text(experiment, KeyScope.Shared), nodes, IdentityParts.Preparation(features), constants);

    /// <summary>With secret noise, nothing that follows from the rows may leave a process.</summary>
    private static string Constants(Experiment experiment, Problem problem) =>
        experiment.HasSecretNoise ? Constants(experiment.Problem.Mu ?? 0, experiment.Problem.L ?? 0)
        : Constants(problem.Mu, problem.L) + (double.IsFinite(problem.L) ? null : problem.Features?.HashOfRows);

    private static string Constants(double mu, double l) => Invariant($"mu={mu:E8}\nl={l:E8}\n");

    private static string Nodes(Experiment experiment, RatedGraph graph, int dimension)
    {
        IEnumerable<string> rates = experiment.Rates.Kind == RateSettings.Optimal ? [] : graph.Rates.Select(rate => rate.ToString("E8", CultureInfo.InvariantCulture));
        return $"{graph.Graph.Nodes} {dimension} {Edges(graph.Graph)} {string.Join(' ', rates)}";
    }

    private static string Edges(Graph? graph) => string.Join(' ', graph?.Edges.Select(edge => $"{edge.I}-{edge.J}") ?? []);
}
