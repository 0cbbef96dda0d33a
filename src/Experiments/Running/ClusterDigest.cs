using System.ComponentModel;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Experiments.Config.Earlier;
using Gossip.Experiments.Online;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Federated;
using Gossip.Topology;

namespace Gossip.Experiments.Processes;

/// <summary>
/// A hash of what all processes of a cluster must agree on: seed, plug-ins, problem, method, start, graph, rates, μ, L and d. Paths,
/// outputs and what executes the run are left out, and so are the data: each node knows its own alone.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ClusterDigest
{
    private static readonly string[] Agreed = ["seed", "plugins", "problem.", "method", "method.", "messages", "messages.", "exchange.", "privacy.", "stop.epsilon", "clients.", "start.kind", "nodes.overlap", "nodes.speed-correction", "edge-rates.objective", "edge-rates.gap", "edge-rates.total", "edge-rates.local-steps"];
    private static readonly string[] OfServers = ["stop.time", "stop.rounds", "record.average-from"];
    private static readonly string[] Own = ["problem.data", "problem.domain.equality", "problem.stream.file", "problem.mu", "problem.l", "problem.module", "problem.device", "problem.command", "problem.devices", "problem.stream.command", "problem.stream.devices", "problem.stream.open-ids", "problem.stream.id-lifetime"];

    /// <summary>The same for virtual time, where graphs may take turns; 32 bytes.</summary>
    internal static byte[] OfVirtual(Experiment experiment, TimeVaryingGraph schedule, double mu, double l, int dimension)
    {
        using IncrementalHash sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        sha.AppendData("virtual time\n"u8);
        foreach (RatedGraph graph in schedule.Graphs) sha.AppendData(Of(experiment, graph, mu, l, dimension));
        sha.AppendData(schedule.Rounds?.Digest() ?? []);
        return sha.GetHashAndReset();
    }

    /// <summary>32 bytes.</summary>
    internal static byte[] Of(Experiment experiment, RatedGraph graph, double mu, double l, int dimension)
    {
        string[] agreed = experiment is { StepSchedule: null, Privacy: null } ? Agreed : [.. Agreed, "stop.time"];
        // rounded: the last bits may depend on the machine that computed them
        byte[] With(double least, double most) => Hash(experiment, agreed, dimension, graph.Graph.Nodes, OfGraph(experiment, graph, FormattableString.Invariant($"mu={least:E8}\nl={most:E8}\n")));
        if (!experiment.HasSecretNoise) return With(mu, l);
        byte[] digest = With(experiment.Problem.Mu ?? 0, experiment.Problem.L ?? 0);
        // earlier releases hashed the constants of the rows in private runs too
        EarlierDigests.Add(digest, [With(mu, l)]);
        return digest;
    }

    /// <summary>The same for methods with a server, whose weights follow from the clients' times and the run's, and which know no μ and L; 32 bytes.</summary>
    /// <remarks><paramref name="earlierRate"/> is the local step size that earlier releases chose, where that differs.</remarks>
    internal static byte[] OfFederated(Experiment experiment, Federation federation, double? earlierRate = null)
    {
        byte[] With(double rate) => [.. Encoding.UTF8.GetBytes(FormattableString.Invariant($"rate={rate:E8}\n")), .. MemoryMarshal.AsBytes((federation.Graph?.Edges ?? []).AsSpan())];
        return Hash(experiment, [.. Agreed, .. OfServers], federation.Dimension, federation.Clients, With(federation.Method.Local.Rate), earlierRate is { } earlier ? With(earlier) : null);
    }

    /// <summary>The same for learners on a graph, who agree on how many rounds there are, and on their domain; 32 bytes.</summary>
    internal static byte[] OfLearners(Experiment experiment, TimeVaryingGraph schedule, int dimension, long? rounds, double diameter)
    {
        string facts = FormattableString.Invariant($"virtual={experiment.Runtime.IsVirtualCluster}\nrounds={rounds}\ndiameter={diameter:E8}\n");
        return Hash(experiment, Agreed, dimension, schedule.Nodes, OfGraph(experiment, schedule.Graphs[0], facts));
    }

    /// <summary>Some facts, then the graph and its rates.</summary>
    private static byte[] OfGraph(Experiment experiment, RatedGraph graph, string facts)
    {
        bool isOptimal = experiment.Rates.Kind == RateSettings.Optimal;
        string rates = isOptimal ? "" : string.Concat(graph.Rates.Select(rate => rate.ToString("E8", CultureInfo.InvariantCulture)));
        return [.. Encoding.UTF8.GetBytes($"{facts}optimal={isOptimal}\n"), .. MemoryMarshal.AsBytes(graph.Graph.Edges.AsSpan()), .. Encoding.UTF8.GetBytes(rates)];
    }

    /// <summary>A checkpoint holds only an estimate, which suits any constants, and the chart's example has taken other ones. A method without further keys is one word.</summary>
    private static KeyValuePair<string, string>[] WithoutConstants(KeyValuePair<string, string>[] settings)
    {
        KeyValuePair<string, string>[] others = [.. settings.Where(pair => pair.Key != "method.constants")];
        bool isWord = others.Length < settings.Length && others.Count(pair => pair.Key.StartsWith("method.", StringComparison.Ordinal)) == 1;
        return [.. others.Select(pair => isWord && pair.Key == "method.name" ? new("method", pair.Value) : pair)];
    }

    /// <summary>The hash of the agreed settings, the sizes and the rest. The first release listed the settings in another way, which its checkpoints still show.</summary>
    private static byte[] Hash(Experiment experiment, string[] agreed, int dimension, int nodes, byte[] rest, byte[]? earlierRest = null)
    {
        KeyValuePair<string, string>[] settings = [.. experiment.HashedSettings().Where(pair => IsAgreed(pair.Key))];
        byte[] digest = Of(settings, rest);
        KeyValuePair<string, string>[] withoutConstants = WithoutConstants(settings);
        IEnumerable<IEnumerable<KeyValuePair<string, string>>> earlier = Support.AsynchronousDefaults.Earlier(withoutConstants).Prepend(withoutConstants)
            .SelectMany(listed => FirstReleaseSettings.Of(listed).Prepend<IEnumerable<KeyValuePair<string, string>>>(listed));
        EarlierDigests.Add(digest, earlier.Select(listed => Of(listed, earlierRest ?? rest)));
        return digest;

        bool IsAgreed(string key) => agreed.Any(a => a.EndsWith('.') ? key.StartsWith(a, StringComparison.Ordinal) : key == a) && !Own.Contains(key);

        byte[] Of(IEnumerable<KeyValuePair<string, string>> listed, byte[] tail)
        {
            string text = FormattableString.Invariant($"gossip cluster 1\n{string.Concat(listed.Select(pair => $"{pair.Key}={pair.Value}\n"))}d={dimension}\nn={nodes}\n");
            return SHA256.HashData([.. Encoding.UTF8.GetBytes(text), .. tail]);
        }
    }
}
