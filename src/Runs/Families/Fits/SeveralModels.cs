using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Families.Fits;

/// <summary>The key <c>models</c>: several fits of the same tables, each with its own keys of <c>problem</c>.</summary>
internal static partial class SeveralModels
{
    public const string Key = "models";

    public const int Most = 20;

    /// <summary>The keys that a model may set. None names a file or code, so an invitation may carry them.</summary>
    private static readonly string[] s_keys =
    [
        .. "formula target columns drop loss delta positive classes time offset row-weights reference".Split(' '),
        .. "missing bias standardise l2 free-intercept regulariser".Split(' '),
    ];

    /// <summary>The keys of <c>problem</c> that a model's own formula replaces.</summary>
    private static readonly string[] s_ofFormula = ["target", "columns", "bias", "time"];

    /// <summary>The folders that a run has for itself.</summary>
    private static readonly string[] s_taken = ["checkpoints", "recordings", "worth", "invitation"];

    /// <summary>The experiment of a document with models. It has the keys of the first, so that it can stand for all where they agree.</summary>
    public static Experiment Read(Document document, string path)
    {
        Experiment whole = ExperimentReader.Bind(document, path);
        ExperimentReader.NoteMistakes(whole);
        document.Check();
        if (!whole.Profile.IsFit)
            throw whole.Refusal("method.name", "newton or lbfgs for models; 'gossip sweep' varies the keys of other methods");
        KeyValuePair<YamlNode, YamlNode>[] entries = [.. (whole.Models as YamlMappingNode)?.Where(entry => !IsLeftOut(entry.Value)) ?? []];
        if (entries.Length is 0 or > Most)
            throw whole.Refusal(Key, $"1 to {Most} names with keys of problem, such as {{ crude: {{ formula: died ~ treated }} }}");
        List<Experiment> models = [];
        YamlMappingNode resolved = [];
        foreach (KeyValuePair<YamlNode, YamlNode> entry in entries)
        {
            string name = $"{entry.Key}";
            bool isTaken = s_taken.Concat(models.Select(model => model.Name)).Contains(name, StringComparer.OrdinalIgnoreCase);
            if (isTaken || !PlainName().IsMatch(name))
                throw InputException.At(
                    document.Place(entry.Key, Key),
                    $"'{name}'",
                    "a new name for a folder, of letters, digits, - and _"
                );
            Change named = new("name", YamlText.Flow(entry.Key), path);
            Change[] common = [new(Key, "null", path), named, new(Purposes.Key, whole.Purpose, path)];
            Experiment model = ExperimentReader.Read(document.With([.. common, .. ChangesOf(whole, entry)]), path);
            models.Add(model with { Choices = [.. model.Choices, .. Overridden(document, entries)] });
            // The resolved file names every default of problem, and a formula has its own.
            YamlMappingNode keys = new(((YamlMappingNode)entry.Value).Children);
            keys.Children["missing"] = Core.Key.Text(model.Problem.Missing);
            if (model.Problem is { Formula: null, Purpose: not Purposes.Paper })
                keys.Children["bias"] = Core.Key.Text(model.Problem.Bias);
            resolved.Add(entry.Key, keys);
        }
        document.Root.Fill(Key, resolved);
        return models[0] with { Name = whole.Name, Source = document, Models = whole.Models, EachModel = models };
    }

    /// <summary>The refusal of models where only one could be fitted.</summary>
    public static InputException NotHere(Experiment experiment) =>
        experiment.Refusal(Key, "none here: 'gossip run' fits them, and leaves an experiment.yaml for each in its folder");

    /// <summary>Notes on keys of <c>problem</c> that no model takes. A resolved file has all defaults, so only a formula or a typed key counts.</summary>
    private static IEnumerable<string> Overridden(Document document, KeyValuePair<YamlNode, YamlNode>[] models) =>
        from key in s_keys
        let path = $"problem.{key}"
        where key != "drop" && document.Has(path) && (key == "formula" || document.PlaceOf(path).StartsWith("--", StringComparison.Ordinal))
        where Array.TrueForAll(models, model => model.Value is YamlMappingNode own && own.Children.ContainsKey(key))
        select $"{path} has no effect, since each model has its own; set {Key}.NAME.{key}, or {Key}: null";

    /// <summary>Whether a model is null. A name with nothing behind it could also mean a model without keys.</summary>
    private static bool IsLeftOut(YamlNode model) => Section.IsNull(model) && model is not YamlScalarNode { Value: null or "" };

    /// <summary>A model drops columns beside those of <c>problem.drop</c>, which may be a site's own.</summary>
    private static YamlSequenceNode WithDropped(Experiment whole, YamlNode own) =>
        [
            .. (whole.Problem.Drop ?? []).Select(column => new YamlScalarNode(column) { Style = YamlDotNet.Core.ScalarStyle.DoubleQuoted }),
            .. own is YamlSequenceNode list ? list.Children
            : Section.IsNull(own) ? []
            : [own],
        ];

    private static IEnumerable<Change> ChangesOf(Experiment whole, KeyValuePair<YamlNode, YamlNode> model)
    {
        Document document = whole.Source;
        string path = $"{Key}.{model.Key}";
        if (model.Value is not YamlMappingNode keys)
            throw InputException.At(document.Place(model.Value, path), Document.Describe(model.Value), "keys of problem, or {} for none");
        foreach (string replaced in keys.Children.ContainsKey("formula") ? s_ofFormula : [])
            yield return new($"problem.{replaced}", "null", document.Place(model.Key, path));
        foreach ((YamlNode key, YamlNode value) in keys.Children)
            yield return s_keys.Contains($"{key}")
                ? new(
                    $"problem.{key}",
                    YamlText.Flow($"{key}" == "drop" ? WithDropped(whole, value) : value),
                    document.Place(value, $"{path}.{key}")
                )
                : throw InputException.At(document.Place(key, path), $"the key '{key}'", $"one of {string.Join(", ", s_keys)}");
    }

    [GeneratedRegex(@"^[\p{L}\p{N}][\p{L}\p{N}_-]{0,39}\z")]
    private static partial Regex PlainName();
}
