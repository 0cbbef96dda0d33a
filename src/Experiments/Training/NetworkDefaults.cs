using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Yaml;
using Gossip.Objectives;

namespace Gossip.Experiments.Training;

/// <summary>How a network is trained whose file names no method (docs/methods/neural-networks.md has the measurements). Every key that is given stays.</summary>
internal static class NetworkDefaults
{
    public const double Decay = 0.95, WarmUp = 0.05;
    private const int Batch = 16, Gradients = 2000, BetweenExchanges = 5, InRound = 10, Measurements = 10;

    /// <summary>With a smoothness, the file is one for DADAO.</summary>
    public static bool ApplyTo(Document file) =>
        file.WordAt("problem.loss") == ProblemOptions.Network && !file.Root.IsList("method") && (file.WordAt("method.name") ?? file.WordAt($"method.{Document.ShortForm}") ?? file.WordAt("problem.l")) is null;

    /// <summary>What the file leaves open.</summary>
    public static IEnumerable<Change> Of(Document file)
    {
        bool hasServer = file.Root.Has("clients") && !file.Root.Has("graph");
        return [Change(file, "method.name", hasServer ? "fedavg" : "ad-psgd"), .. (hasServer ? WithServer(file) : OnGraph(file)).Where(usual => !file.IsGiven(usual.Key)).Select(usual => Change(file, usual.Key, usual.Value))];
    }

    /// <summary>A value that the user has not written.</summary>
    public static Change Change(Document file, string key, object value) => new(key, Key.Text(value), $"{file.Name}: the default of {key}");

    private static IEnumerable<(string Key, object Value)> OnGraph(Document file)
    {
        yield return ("graph", "complete:8");
        yield return ("edge-rates", $"{{ local-steps: {BetweenExchanges} }}");
        yield return ("method.outer", "nesterov");
        foreach ((string, object) usual in Common(file, "method", Gradients)) yield return usual;
    }

    private static IEnumerable<(string Key, object Value)> WithServer(Document file)
    {
        bool hasEpochs = file.IsGiven("method.local.epochs");
        yield return ("method.server", "nesterov");
        if (!hasEpochs) yield return ("method.local.steps", InRound);
        foreach ((string, object) usual in Common(file, "method.local", hasEpochs ? 20 : Math.Ceiling(Gradients / (Number(file, "method.local.steps") ?? InRound)))) yield return usual;
    }

    private static IEnumerable<(string Key, object Value)> Common(Document file, string steps, double usualTime)
    {
        if (!file.IsGiven("method.local.batch")) yield return ("problem.batch", Batch);
        if (!file.Root.Has("messages") && !file.IsGiven("cluster.float32")) yield return ("exchange.bits", 4);
        yield return ("runtime", RuntimeSettings.Actors);
        double? end = !file.Root.Has("stop") ? usualTime : Number(file, "stop.time") ?? (!file.Root.IsWord("clients") && (file.IsGiven("clients.round-times") || file.IsGiven("clients.distribution") || file.IsGiven("clients.lost-updates")) ? null : Number(file, "stop.rounds"));
        yield return ("record.every", Math.Ceiling((end ?? usualTime) / Measurements));
        // steps can fall only towards an end that is known
        if (end is null) yield break;
        yield return ("stop.time", end);
        if (file.IsGiven($"{steps}.decay") || file.IsGiven($"{steps}.warm-up")) yield break;
        yield return ($"{steps}.decay", Decay);
        yield return ($"{steps}.warm-up", WarmUp);
    }

    private static double? Number(Document file, string key) =>
        double.TryParse(file.WordAt(key), CultureInfo.InvariantCulture, out double number) && number > 0 && double.IsFinite(number) ? number : null;
}
