using System.CommandLine;
using Gossip.Core;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Inputs;
using Gossip.Sdp;
using Gossip.Sdp.Design;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip design --seeds</c>: links for the times that a running cluster has measured, to which its members then go over.</summary>
internal static class ClusterDesign
{
    /// <summary>Measured times are no more exact than this.</summary>
    private const double LeastGain = 0.05;

    /// <summary>Up to so many seconds, predicted units differ by how soon a busy machine wakes a thread.</summary>
    private const double Jitter = 0.02;

    private static readonly Option<bool> DryRun = new("--dry-run") { Description = "With --seeds: print the design, but leave the cluster's links as they are." };

    /// <summary>The options that only a cluster has.</summary>
    public static IEnumerable<Option> All => [.. OutsideOptions.Access, DryRun];

    /// <summary>Refuses the first of some options that was given.</summary>
    public static void Refuse(ParseResult parsed, IEnumerable<Option> options, string found, string expected)
    {
        if (Options.Given(parsed, options) is { } given) throw InputException.At(given.Name, found, expected);
    }

    /// <summary>Measures, has <paramref name="answer"/> design and print, and switches. The answer is null where it was interrupted.</summary>
    public static int Run(ParseResult parsed, Func<DesignQuestion, LinkDesign?> answer)
    {
        if (!OutsideOptions.HasSeeds(parsed)) throw InputException.At("GRAPH", "nothing", "a number of nodes, a generator or a file; or --seeds of a running cluster");
        Refuse(parsed, [DesignQuestion.Among, DesignLimits.Keep, DesignLimits.Price, DesignLimits.Objective, .. TimeOptions.All, .. Options.Reading], "--seeds as well", "one of them: a cluster is designed for its measured times");
        return OutsideOptions.Visit(parsed, null, async (visit, stop) =>
        {
            MeasuredLinks measured = await visit.MeasureLinks(stop).ConfigureAwait(false);
            Graph today = measured.InForce.Graph, among = parsed.GetValue(DesignLimits.Remove) is null ? GraphSpec.Parse($"complete:{today.Nodes}", 0) : today;
            // links within a process would otherwise seem free, and get very high rates
            double shortest = 2 * ClusterPace.ShortestMessage / measured.GradientSeconds;
            if (answer(new(DesignLimits.Of(parsed, new(among, [.. measured.TimesOf(among).Select(time => Math.Max(time, shortest))]), today.Edges, []), "the cluster's measurements", []) { Gradient = 1e3 * measured.GradientSeconds }) is not { } design) return ExitCode.Interrupted;

            // the experiment may need, or want, other rates than χ₁χ₂ = ½
            RatedGraph links = design.Plan.AtKappa.Scale(Math.Sqrt(Product(design.Plan.AtKappa) / Product(measured.InForce)));
            PlanTiming timing = PlanTimings.OfEqualNodes(today.Nodes, 1e3 * measured.GradientSeconds);
            (double before, double after) = (timing.UnitOf(measured.InForce, measured.TimesOf(today)), timing.UnitOf(links, measured.TimesOf(links.Graph)));
            string change = $"the predicted unit of time from {TimeOptions.Text(before)} to {TimeOptions.Text(after)}";
            // nodes that do not exchange while they compute gain from a lower load alone
            double load = Load.Busiest(links, measured.TimesOf(links.Graph));
            bool isLighter = load <= (1 - LeastGain) * measured.Busiest.Load;
            change += $", and the busiest node's load from {NumberFormat.Number(measured.Busiest.Load)} to {NumberFormat.Number(load)}";
            if (after > (isLighter ? before + Jitter : (1 - LeastGain) * before)) return Said($"the cluster keeps its links: the design would only change {change}");
            if (parsed.GetValue(DryRun)) return Said($"the cluster keeps its links (--dry-run): the design would change {change}");
            return await visit.SwitchLinks(links, stop).ConfigureAwait(false) ? Said($"the cluster has switched to these links, which change {change}")
                : Said("error: not all processes confirmed the new links; 'gossip status' shows the links in force", ExitCode.Failed);
        });
    }

    private static double Product(RatedGraph rated)
    {
        Spectrum spectrum = Spectrum.Of(rated);
        return spectrum.Chi1 * spectrum.Chi2;
    }

    private static int Said(string line, int code = ExitCode.Done)
    {
        Console.Error.WriteLine(line);
        return code;
    }
}
