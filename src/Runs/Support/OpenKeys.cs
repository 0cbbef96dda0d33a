using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated.Corrections;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Support;

/// <summary>
/// The keys that the user has left open, and their values. These are stored with a run, so that a changed default changes nothing stored.
/// Defaults that depend on the data, such as a step size, are not among them: they are unknown until a run is set up.
/// </summary>
internal static class OpenKeys
{
    private const string Rates = "edge-rates";

    /// <summary>The defaults that no key declares, since the code takes null for them.</summary>
    private static readonly Dictionary<string, Func<Experiment, string?>> s_implied = new()
    {
        ["clients.distribution"] = e => MeasuresRoundTimes(e) ? null : "fixed",
        ["clients.lost-updates"] = e => MeasuresRoundTimes(e) ? null : "0",
        ["graph.encoding"] = _ => "utf-8",
        ["method.clients"] = _ => "wait",
        ["method.combine"] = _ => "differences",
        ["method.constants"] = _ => "paper",
        ["method.local.proximal"] = e => e.Profile.Local?.Correction is FedProx ? "0.1" : null,
        ["method.local.state"] = _ => "restart",
        ["method.momentum"] = _ => "0.9",
        ["method.sampling"] = _ => "all",
        ["method.staleness-exponent"] = _ => "0",
        ["problem.decorrelate"] = _ => "true",
        ["problem.encoding"] = _ => "utf-8",
        ["problem.free-intercept"] = _ => "false",
        ["problem.hidden"] = _ => "128",
        // A folder of data can bring the penalty of a logistic loss.
        ["problem.l2"] = e => e.Problem.Loss is null or "logistic" || e.Problem.ChoosesL2 ? null : "0",
        ["problem.stream.batch"] = _ => "1",
        ["problem.whiten"] = _ => "false",
        ["record.formats"] = _ => "csv",
        ["record.pictures"] = _ => "svg",
        // This limit stays open in the resolved file, since a run that reaches it has failed.
        ["stop.time"] = e =>
            ExperimentReader.HasOwnGoal(e) && e.Stop.Time == ExperimentReader.LimitOfOwnGoal ? Key.Text(e.Stop.Time.Value) : null,
    };

    /// <summary>Such defaults that follow the runtime. No file keeps them, since its user may choose another runtime.</summary>
    private static readonly Dictionary<string, Func<Experiment, bool>> s_byRuntime = new()
    {
        ["nodes.overlap"] = e => e.OverlapsByDefault,
        ["nodes.speed-correction"] = e => e.CorrectsSpeedByDefault,
    };

    /// <summary>The values of all keys that apply, given or not. A key with two paths has its short one, such as <c>method</c>.</summary>
    public static IReadOnlyDictionary<string, string> AllValues(Experiment experiment)
    {
        SortedDictionary<string, string> values = new(StringComparer.Ordinal);
        foreach ((string key, string value) in Unwritten(experiment).Concat(experiment.Settings()))
            values[experiment.Source.Declared.ShortForm(key)] = value;
        foreach ((string key, Func<Experiment, bool> usual) in s_byRuntime)
            values.TryAdd(key, Key.Text(usual(experiment)));
        return values;
    }

    /// <summary>The defaults that apply, and that the resolved file lacks.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Unwritten(Experiment experiment)
    {
        SortedDictionary<string, string> written = experiment.Source.Values();
        return from each in s_implied
            where experiment.Source.Declared.Applies(each.Key) && !written.ContainsKey(each.Key)
            let value = each.Value(experiment)
            where value is not null
            select KeyValuePair.Create(each.Key, value);
    }

    /// <summary>The open keys by their long paths, such as <c>method.name</c>, with their values.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Of(Experiment experiment) =>
        Open(experiment).Where(each => !IsChosenBySetup(experiment, each.Key));

    /// <summary>Whether a value is today's default of a key. A file that writes it down describes the same run.</summary>
    public static bool IsUsual(Experiment experiment, string key, string value) =>
        experiment.Source.Declared.IsDefault(key, value)
        || s_implied.GetValueOrDefault(key)?.Invoke(experiment) == value
        || (s_byRuntime.TryGetValue(key, out Func<Experiment, bool>? usual) && Key.Text(usual(experiment)) == value)
        || AreEqualRates(experiment, key, value);

    /// <summary>The experiment's own word for a key, if another word means the same there; else null.</summary>
    public static string? Respelt(Experiment experiment, string key, string value) =>
        key == Rates && value != experiment.Rates.Kind && AreEqualRates(experiment, key, value) ? experiment.Rates.Kind : null;

    /// <summary>The first open key that had another default in a stored run, with that default; null for none.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="stored">The stored defaults, by either path of their keys.</param>
    public static Change? FirstChanged(Experiment experiment, IReadOnlyDictionary<string, string> stored)
    {
        if (stored.Count == 0)
            return null;
        // The method decides which other keys apply.
        foreach ((string key, string now) in Open(experiment).OrderBy(each => each.Key != "method.name"))
        {
            string? then = stored.GetValueOrDefault(key) ?? stored.GetValueOrDefault(experiment.Source.Declared.ShortForm(key));
            bool followsFormula = key is "problem.bias" or "problem.missing" && experiment.Problem.ParsedFormula is not null;
            if (then is not null && then != now && !followsFormula && !experiment.Source.IsKept(key))
                return new(key, YamlText.Flow(then), Document.StoredPlace);
        }
        return null;
    }

    private static IEnumerable<KeyValuePair<string, string>> Open(Experiment experiment)
    {
        Document file = experiment.Source;
        return from each in AllValues(experiment)
            let key = file.Declared.LongForm(each.Key)
            where file.IsOpen(key) && file.Declared.Applies(key) && file.Declared.ScopeOf(key) != KeyScope.Process
            where !s_byRuntime.ContainsKey(key)
            select KeyValuePair.Create(key, each.Value);
    }

    /// <summary>Whether the set-up may give an open key another value than the reader has.</summary>
    private static bool IsChosenBySetup(Experiment experiment, string key) =>
        key is "problem.scale" or "problem.standardise" or "graph.spec" ? experiment.Defaults.Count > 0 || experiment.Profile.IsOfPeers
        : key is "stop.time" or "record.every" ? experiment is { Problem: { Network: not null, Purpose: Purposes.Predictions } }
        : key is "method.step-size" or "method.local.step-size" ? experiment.Problem.Network is not null
        : (key == "method.map" || key.StartsWith("method.domain", StringComparison.Ordinal)) && LiveDefaults.WillLearnFile(experiment);

    /// <summary>An asynchronous cluster measures its round times, unless a key describes them.</summary>
    private static bool MeasuresRoundTimes(Experiment experiment) =>
        experiment is { Runtime.IsReal: true, Profile.HasAsynchronousRounds: true };

    /// <summary>On a graph without rates of its own, <c>auto</c> and <c>uniform</c> mean the same.</summary>
    private static bool AreEqualRates(Experiment experiment, string key, string value) =>
        key == Rates
        && value is RateSettings.Auto or RateSettings.Uniform
        && experiment.Rates.Kind is RateSettings.Auto or RateSettings.Uniform
        && (experiment.Graph.Specs.Count == 0 || Networks.Graphs(experiment).Any(graph => graph.Rates is null));
}
