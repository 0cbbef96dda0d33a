using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Sweeps;

/// <summary>The experiment that a sweep varies, to be read again for every cell.</summary>
/// <param name="Text">The file that it stands in.</param>
/// <param name="Path">What that is called.</param>
/// <param name="Inside">The section of it that it is, or null for all.</param>
/// <param name="Sets">What <c>--set</c> changes in it.</param>
internal sealed record ExperimentSource(string Text, string Path, string? Inside, IReadOnlyList<Change> Sets)
{
    /// <summary>Cells with the same table share its facts.</summary>
    private readonly Runs.Resolving.Survey _survey = new();

    /// <summary>The experiment with some changes, those of whole sections before those of their keys.</summary>
    /// <param name="changes">The changes.</param>
    /// <param name="kept">The defaults that were stored for this combination.</param>
    public Experiment Read(IEnumerable<Change> changes, IReadOnlyDictionary<string, string>? kept)
    {
        Document document = Document.Parse(Text, Path, Sets.Concat(changes.OrderBy(change => change.Path.Split('.').Length)), Inside);
        document.Survey = _survey;
        // Cells are compared seed by seed, and leave no model.
        if (document.Has("privacy") && !document.Has(PrivacySettings.GeneratorKey))
            document = document.With([document.Default(PrivacySettings.GeneratorKey, PrivacySettings.Seed)]);
        Experiment cell = Experiment.Of(kept is null ? document : document.Keeping(kept), Path);
        // A table for each cell would fill the memory.
        document.Survey.TakeParsed();
        return cell;
    }

    /// <summary>What was given of it, for a file in another folder.</summary>
    public YamlMappingNode GivenFor(string folder)
    {
        Document document = Document.Parse(Text, Path, Sets, Inside);
        try
        {
            ExperimentReader.Bind(document, Path);
        }
        catch (InputException)
        {
            // what is swept may be missing here
        }
        YamlMappingNode given = document.Given;
        string home = System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(Path))!;
        string own = given.Children.TryGetValue("folder", out YamlNode? node) && node is YamlScalarNode { Value: { } said } ? said : ".";
        given.Children["folder"] = new YamlScalarNode(System.IO.Path.GetRelativePath(folder, System.IO.Path.GetFullPath(UserPath.Combine(home, own))).Replace('\\', '/'));
        return given;
    }
}
