using System.Globalization;
using Gossip.Experiments.Settings;
using Gossip.Objectives;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Resolving;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Support;

/// <summary>How a network is trained (docs/measurements.md has the measurements). Every key that is given stays.</summary>
internal sealed class NetworkDefaults(Document file)
{
    /// <summary>The steps of a peer between two exchanges, where the user gives none.</summary>
    public const double UsualLocalSteps = 6;

    public const string MethodKey = "method.name";

    public const double Decay = 0.95, WarmUp = 0.05;
    private const int Batch = 16, Gradients = 2000, BetweenExchanges = 5, InRound = 10, RoundsOfEpochs = 20;

    /// <summary>What the file leaves open; nothing where it is not of a network, or has the smoothness that DADAO needs.</summary>
    public IReadOnlyList<Change> Changes()
    {
        if (Word(At("problem.loss")) == ProblemOptions.Network && Word(Choice("method", "name")) == Methods.Peers.PeerMethod.Word)
            return [.. OfPeers().Where(usual => !Has(usual.Key)).Select(usual => file.Default(usual.Key, usual.Value))];
        if (Word(At("problem.loss")) != ProblemOptions.Network || Word(At("problem.l")) is not null) return [];
        if (Choice("method", "name") is { } named && !Section.IsNull(named))
            return [.. OfNamed(Word(named)).Where(usual => !Has(usual.Key)).Select(usual => file.Default(usual.Key, usual.Value))];
        bool hasServer = file.Root.Has("clients") && !file.Root.Has("graph");
        return [file.Default("method.name", hasServer ? "fedavg" : "ad-psgd"), .. (hasServer ? WithServer() : OnGraph()).Where(usual => !Has(usual.Key)).Select(usual => file.Default(usual.Key, usual.Value))];
    }

    /// <summary>The length and the schedule for a named method. Unlike the changes, they yield where the method refuses them.</summary>
    public IEnumerable<Default> OfCourse(bool hasServer) =>
        (hasServer ? Course("method.local", Rounds(usualSteps: 1), RoundTime) : Course("method", Gradients, 1))
            .Where(usual => usual.Key != "runtime")
            .Select(usual => new Default(usual.Key, Core.Key.Text(usual.Value), Why: null));

    private double RoundTime => At("clients.round-times")?.AllNodes.Max(Number) ?? 1;

    private double Rounds(double usualSteps) =>
        Has("method.local.epochs") ? RoundsOfEpochs : Math.Ceiling(Gradients / (Number(At("method.local.steps")) ?? usualSteps));

    private IEnumerable<(string Key, object Value)> OnGraph()
    {
        yield return ("graph", "complete:8");
        if (LeavesRatesOpen) yield return ("edge-rates.local-steps", BetweenExchanges);
        if (Choice("method.outer") is null && !Has("exchange.clip")) yield return ("method.outer.kind", "nesterov");
        yield return ("problem.batch", Batch);
        foreach ((string, object) usual in Common("method", Gradients, 1)) yield return usual;
    }

    /// <summary>A named method gets batches and scaled features too, unless its objective is to be taken as it is written.</summary>
    private IEnumerable<(string Key, object Value)> OfNamed(string? method)
    {
        if (method is null || Purpose.Of(file).Value == Purposes.Paper) yield break;
        bool hasServer = MethodDefaults.Is<Methods.Federated.ServerOptions>(MethodNames.Usual(method));
        if (!hasServer) yield return ("graph", "complete:8");
        if (!Has("problem.batch")) yield return (hasServer ? "method.local.batch" : "problem.batch", Batch);
    }

    /// <summary>Peers are a method for networks alone, so they have these defaults although they are named.</summary>
    private IEnumerable<(string Key, object Value)> OfPeers()
    {
        yield return ("graph", "complete:8");
        if (LeavesRatesOpen) yield return ("edge-rates.local-steps", UsualLocalSteps);
        yield return ("problem.batch", Batch);
        foreach ((string, object) usual in Course("method", Gradients, 1)) yield return usual;
    }

    private bool LeavesRatesOpen => RateSettings.Words.Contains(Word(Choice("edge-rates")) ?? RateSettings.Auto) && !Has("edge-rates.total", "edge-rates.caps", "edge-rates.budgets");

    private IEnumerable<(string Key, object Value)> WithServer()
    {
        if (Choice("method.server") is null) yield return ("method.server.kind", "nesterov");
        if (!Has("method.local.epochs")) yield return ("method.local.steps", InRound);
        if (!Has("problem.batch")) yield return ("method.local.batch", Batch);
        foreach ((string, object) usual in Common("method.local", Rounds(InRound), RoundTime)) yield return usual;
    }

    /// <summary>For a method whose step size stands in a section, and which usually takes so many rounds or gradients of a duration.</summary>
    private IEnumerable<(string Key, object Value)> Common(string section, double count, double duration)
    {
        if (!file.Root.Has("messages") && !Has("exchange.clip", "exchange.secure", "nodes.attack"))
            yield return ("exchange.bits", 4);
        foreach ((string, object) usual in Course(section, count, duration)) yield return usual;
    }

    /// <summary>The runtime, the end, the measurements and the schedule of such a method.</summary>
    private IEnumerable<(string Key, object Value)> Course(string section, double count, double duration)
    {
        yield return ("runtime", RuntimeSettings.Actors);
        double? end = Has("stop.time") ? Number(At("stop.time")) : !file.Root.Has("stop") ? count * duration
            : Has("clients.round-times", "clients.distribution", "clients.lost-updates") ? null : Number(At("stop.rounds"));
        // other ends are noticed only at measurements
        yield return ("record.every", duration * Math.Ceiling(end / duration / 10 ?? count / 100));
        if (end is null) yield break;
        yield return ("stop.time", end);
        if (Has($"{section}.decay", $"{section}.warm-up", $"{section}.shape")) yield break;
        yield return ($"{section}.decay", Decay);
        yield return ($"{section}.warm-up", WarmUp);
    }

    private bool Has(params string[] keys) => keys.Any(key => At(key) is not null);

    private YamlNode? At(string key) => file.Given.At(key);

    /// <summary>What a section chooses, in any of its three forms.</summary>
    private YamlNode? Choice(string section, string key = "kind") => At(section) is YamlMappingNode ? At($"{section}.{key}") ?? At($"{section}.{Document.ShortForm}") : At(section);

    private static string? Word(YamlNode? node) => node is YamlScalarNode word && !Section.IsNull(word) ? word.Value : null;

    private static double? Number(YamlNode? node) => double.TryParse(Word(node), CultureInfo.InvariantCulture, out double number) && number > 0 && double.IsFinite(number) ? number : null;
}
