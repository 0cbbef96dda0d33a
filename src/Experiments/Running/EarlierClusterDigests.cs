using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Gossip.Experiments.Config.Earlier;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Federated;
using Gossip.Topology;
using Setting = System.Collections.Generic.KeyValuePair<string, string>;

namespace Gossip.Experiments.Running;

/// <summary>The digests in the checkpoints and studies of releases up to 0.3.0. They are only ever read, so never change these lists.</summary>
internal static class EarlierClusterDigests
{
    private const string Agreed =
        "seed plugins problem method messages exchange privacy stop.epsilon clients start.kind nodes.overlap nodes.speed-correction "
        + "edge-rates.objective edge-rates.gap edge-rates.total edge-rates.local-steps";

    private const string Own =
        "problem.data problem.domain.equality problem.module problem.device problem.command problem.devices problem.stream.file "
        + "problem.stream.command problem.stream.devices problem.stream.open-ids problem.stream.id-lifetime";

    private const string Reading = "problem.sheet problem.encoding problem.decimal problem.header problem.drop problem.codes";

    private const string BesideStudy =
        $"{Own} {Reading} local graph start.from edge-rates.kind edge-rates.costs edge-rates.caps edge-rates.budgets stop record";

    public static IEnumerable<byte[]> OnGraph(Experiment experiment, RatedGraph graph, string facts, int dimension, bool isOfLearners)
    {
        bool isOptimal = experiment.Rates.Kind == RateSettings.Optimal;
        string rates = isOptimal ? "" : string.Concat(graph.Rates.Select(rate => rate.ToString("E8", CultureInfo.InvariantCulture)));
        byte[] rest = [.. Bytes($"{facts}optimal={isOptimal}\n"), .. MemoryMarshal.AsBytes(graph.Graph.Edges.AsSpan()), .. Bytes(rates)];
        string agreed = isOfLearners || experiment is { StepSchedule: null, Privacy: null } ? Agreed : $"{Agreed} stop.time";
        return WithEitherStart(experiment).SelectMany(each => Digests(each, agreed, dimension, graph.Graph.Nodes, rest));
    }

    /// <summary>The digests of a federation whose clients have a local step size.</summary>
    public static IEnumerable<byte[]> OfFederated(Experiment experiment, Federation federation, double rate)
    {
        string facts = FormattableString.Invariant($"rate={rate:E8}\n");
        byte[] rest = [.. Bytes(facts), .. MemoryMarshal.AsBytes((federation.Graph?.Edges ?? []).AsSpan())];
        return Digests(experiment, $"{Agreed} stop.time stop.rounds record.average-from", federation.Dimension, federation.Clients, rest);
    }

    /// <summary>The digests of a study, in hexadecimal digits.</summary>
    public static IEnumerable<string> OfStudy(Experiment experiment, Graph? graph)
    {
        string edges = string.Join(' ', graph?.Edges.Select(edge => $"{edge.I}-{edge.J}") ?? []);
        return WithEitherStart(experiment)
            .Select(each => each.HashedSettings().Where(setting => !IsIn(setting, BesideStudy)).ToArray())
            .SelectMany(settings => Support.AsynchronousDefaults.Earlier(settings).Prepend(settings))
            .Select(listed => Hash($"gossip study 1\n{edges}\n{string.Join('\n', Lines(listed))}"));
    }

    /// <summary>The short hash of when a study ends and what it measures, and of a further text.</summary>
    public static string OfEnd(Experiment experiment, string further = "") =>
        Hash($"{string.Join('\n', Lines(experiment, "stop record"))}\n{further}")[..16];

    /// <summary>The hash of a table's bytes, with the keys that say how it is read.</summary>
    public static string OfTable(Experiment experiment, string hash) => Hash(string.Join('\n', Lines(experiment, Reading).Prepend(hash)));

    /// <summary>The chart's example had <c>start: gradient</c>, and its runs go on without that key.</summary>
    private static IEnumerable<Experiment> WithEitherStart(Experiment experiment)
    {
        yield return experiment;
        if (experiment.Method.Name == "dadao" && !experiment.Source.IsGiven("start"))
            yield return experiment.With("start", "gradient");
    }

    private static IEnumerable<byte[]> Digests(Experiment experiment, string agreed, int dimension, int nodes, byte[] rest)
    {
        Setting[] settings = [.. experiment.HashedSettings().Where(key => IsIn(key, agreed) && !IsIn(key, $"{Own} problem.mu problem.l"))];
        return Spellings(settings)
            .Select(listed => string.Concat(Lines(listed).Select(line => line + '\n')))
            .Select(lines => SHA256.HashData([.. Bytes($"gossip cluster 1\n{lines}d={dimension}\nn={nodes}\n"), .. rest]));
    }

    /// <summary>The settings as each release listed them. A checkpoint holds only an estimate, which suits any constants of DADAO.</summary>
    private static IEnumerable<IEnumerable<Setting>> Spellings(Setting[] settings)
    {
        yield return settings;
        Setting[] plain = [.. settings.Where(pair => pair.Key != "method.constants")];
        bool isWord = plain.Length < settings.Length && plain.Count(pair => IsIn(pair, "method")) == 1;
        plain = [.. plain.Select(pair => isWord && pair.Key == "method.name" ? new("method", pair.Value) : pair)];
        foreach (Setting[] listed in Support.AsynchronousDefaults.Earlier(plain).Prepend(plain))
        foreach (IEnumerable<Setting> spelling in FirstReleaseSettings.Of(listed).Prepend<IEnumerable<Setting>>(listed))
            yield return spelling;
    }

    private static bool IsIn(Setting setting, string sections) =>
        sections.Split(' ').Any(section => $"{setting.Key}.".StartsWith($"{section}.", StringComparison.Ordinal));

    private static IEnumerable<string> Lines(Experiment experiment, string sections) =>
        Lines(experiment.HashedSettings().Where(setting => IsIn(setting, sections)));

    private static IEnumerable<string> Lines(IEnumerable<Setting> settings) => settings.Select(pair => $"{pair.Key}={pair.Value}");

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Bytes(text)));

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);
}
