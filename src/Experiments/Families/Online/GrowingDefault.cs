using Gossip.Core;
using Gossip.Experiments.Support;
using Gossip.Experiments.Yaml;
using Gossip.Methods.Online;

namespace Gossip.Experiments.Families.Online;

/// <summary>
/// Gives <c>sea-omd</c> a box that grows where a single learner reads a file, and nothing is said of its domain or steps. No fixed ball suits
/// all tables. Private runs keep the ball, since the first radii come from the rows, and so do runs of earlier releases.
/// </summary>
internal static class GrowingDefault
{
    /// <summary>The experiment with that default, which also goes into its resolved file.</summary>
    public static Experiment Applied(Experiment experiment)
    {
        if (
            experiment is not { Method: SeaOmd method, Problem.Stream.File: not null, Graph.Specs.Count: 0, Privacy: null }
            || !experiment.Follows(Editions.GrowingDomain)
            || !LiveDefaults.IsPlain(experiment, method)
        )
            return experiment;
        SeaOmd growing = method with { Domain = new AllSpace(), Map = Distance.Diagonal };
        Section section = experiment.Source.Root.Child("method");
        section.Fill("domain", Catalogue.NameOf(growing.Domain));
        section.Fill("map", Key.Text(growing.Map));
        string earlier = experiment.Contrast(Editions.GrowingDomain);
        string[] notes = earlier == "" ? [] : [$"the domain of sea-omd is a box that grows{earlier}"];
        return experiment with { Method = growing, Choices = [.. experiment.Choices, .. notes] };
    }
}
