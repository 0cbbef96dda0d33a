using Gossip.Core;
using Gossip.Experiments.Config.Yaml;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Support;
using Gossip.Experiments.Yaml;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Streams;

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

    /// <summary>The box for the rows of a file. Around the mean of numeric targets, its first radii are in units of their deviation.</summary>
    public static GrowingMethod Fitted(GrowingMethod method, Experiment experiment, TableReader table)
    {
        double[] radii = table.UnitCoefficients();
        if (table.Features.TargetShifts.Count == 0 && !StartingPoints.AreAtMean(experiment))
            return method with { FirstRadii = radii };
        int width = table.Table.Width;
        double[] centre = new double[radii.Length];
        foreach ((int output, ColumnSums target) in table.Targets.Index())
        {
            centre[(output + 1) * width - 1] = target.Mean;
            foreach (ref double radius in radii.AsSpan(output * width, width))
                radius *= target.Squares > 0 ? target.Deviation : 1;
        }
        return method with { FirstRadii = radii, Centre = centre };
    }

    /// <summary>Records the first box. It has no keys, since a <c>method.domain</c> replaces it.</summary>
    public static void Record(GrowingMethod method, DerivedValues derived)
    {
        derived.Add("box.first-radii", method.FirstRadii ?? []);
        derived.Add("box.centre", method.Centre);
    }
}
