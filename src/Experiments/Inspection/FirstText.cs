using System.Text;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Resolving;
using Gossip.Runs.Support;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Inspection;

/// <summary>The text of a first experiment: the keys that were given, and then its defaults as comments.</summary>
internal static class FirstText
{
    /// <summary>The reasons of keys up to this length are aligned.</summary>
    private const int Aligned = 36;

    /// <summary>Some keys as YAML.</summary>
    public static string OfKeys(IEnumerable<Change> keys, string path)
    {
        Document document = Document.Parse("", path, keys);
        // A word such as the dadao of "method: dadao" gets its key here, where a change has made a section of it.
        ExperimentReader.Bind(document, path);
        RemoveBlanks(document.Given);
        return YamlText.Of(document.Given);
    }

    /// <summary>The comments that tell the defaults of an experiment, with their reasons.</summary>
    public static string OfDefaults(Experiment experiment)
    {
        StringBuilder text = new("\n# A run chooses these keys. To change one, give it above, or by --set.\n");
        IEnumerable<Default> ofNetwork = experiment.Defaults.Select(each => new Default(each.Path, each.Value, "as for every network"));
        foreach (Default each in (experiment.Source.Defaults ?? []).Concat(OfSetup(experiment)).Concat(ofNetwork))
            if (each.Why is { } why)
                text.Append($"# {$"{each.Key}: {each.Value}", -Aligned}  {why}".ReplaceLineEndings(" ")).Append('\n');
        return text.ToString();
    }

    private static IEnumerable<Default> OfSetup(Experiment experiment) =>
        from each in experiment.Source.Derived.OfProblem
        let why = each.Key == "problem.l2"
            ? "1/N as scikit-learn's C = 1, or by the evidence on a short table"
            : "ids, names and empty columns say nothing of other rows"
        select new Default(each.Key, each.Value, why);

    private static void RemoveBlanks(YamlMappingNode section)
    {
        foreach ((YamlNode key, YamlNode value) in section.Children.ToArray())
            if (Section.IsBlank(value))
                section.Children.Remove(key);
            else if (value is YamlMappingNode inner)
                RemoveBlanks(inner);
    }
}
