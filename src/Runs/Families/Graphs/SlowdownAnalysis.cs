using System.Globalization;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Running;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Runs.Families.Graphs;

/// <summary>Whether a run was slower than it should have been, and which edge or node held it back.</summary>
internal static class SlowdownAnalysis
{
    /// <summary>The share of the predicted rate below which a run is called slow.</summary>
    private const double Slow = 0.8;

    /// <summary>How often the predicted rate must have taken a factor e off the error before it can be seen.</summary>
    private const double Seen = 3;

    /// <summary>Below this error, rounding keeps it from falling further.</summary>
    private const double RoundingFloor = 1e-22;

    /// <summary>How many times the median effective resistance an edge must have to be called a bottleneck.</summary>
    private const double StandsOut = 1.5;

    /// <summary>A sentence each; none where the run kept its pace, or nothing was predicted or measured.</summary>
    public static IEnumerable<string> Of(GossipSetup setup, Outcome run, double? measured, IReadOnlyList<double> errors)
    {
        if (setup.Forecast is not { Rates: { Converges: true, Rate: var expected } } || measured is not { } rate || rate >= Slow * expected) yield break;
        if (setup.Options.Is(Traits.Biased) || run.Cluster is { NodesAlive: var alive } && alive < setup.Schedule.Nodes) yield break;
        if (run.Last["relative_squared_distance"] < RoundingFloor) yield break;
        string[] found = [.. OfMachines(setup), .. OfRestarts(run.Cluster), .. run.Laggards];
        if (found.Length == 0 && expected * run.Points[^1].Time < Seen)
        {
            yield return TooShort(setup.Experiment.Problem, expected);
            yield break;
        }
        yield return $"slower than predicted: the error fell at a rate of {NumberFormat.Number(rate)} instead of {NumberFormat.Number(expected)}";
        foreach (string one in found) yield return one;
        if (found.Length == 0 && setup.Rounds is null && !setup.Schedule.IsBounded && Bottleneck(setup.Schedule.Shown, errors) is { } edge) yield return edge;
    }

    private static string TooShort(ProblemSettings problem, double expected) =>
        $"the run is short for this problem: each digit of the error takes about {NumberFormat.Number(Math.Log(10) / expected)} units of time (stop.time)"
        + (problem.Standardise || problem.IsOfNodes ? "" : "; problem.standardise: true helps if features differ in size");

    private static IEnumerable<string> OfMachines(GossipSetup setup)
    {
        IReadOnlyList<double> speeds = setup.Machines.Speeds;
        double least = speeds.Min();
        if (least < speeds.Max())
        {
            int[] slowest = [.. Enumerable.Range(0, speeds.Count).Where(i => speeds[i] == least)];
            yield return $"slowed down by node{(slowest.Length == 1 ? "" : "s")} {string.Join(", ", slowest.Take(8).Select(setup.Schedule.Graphs[0].Graph.NameOf))}: {Share(least)} of the speed of the fastest";
        }
        // a node that is busy for less than half of its time drops hardly any ticks
        if (setup.Machines.TimesGradients && !(setup.Machines.Spans?.Max() < 0.5))
            yield return "slowed down by the time that gradients take: busy nodes drop ticks";
        if (setup.Machines.AwayShare is > 0 and var away)
            yield return $"slowed down by absences: nodes are away {Share(away)} of the time, so {Share((1 - away) * (1 - away))} of the exchanges happen";
    }

    private static IEnumerable<string> OfRestarts(ClusterFacts? cluster) =>
        cluster is { Restarts: > 0 } ? ["slowed down by restarts: the method begins anew whenever a process leaves or returns"] : [];

    /// <summary>Names the edge that most has to pass through, and the node that is furthest behind; null where no edge stands out.</summary>
    internal static string? Bottleneck(RatedGraph rated, IReadOnlyList<double> errors)
    {
        double[] loads = [.. EffectiveResistances.Of(rated)];
        int[] used = [.. Enumerable.Range(0, loads.Length).Where(e => rated.Rates[e] > 0).OrderByDescending(e => loads[e])];
        if (used is not [var edge, ..] || loads[edge] < StandsOut * loads[used[used.Length / 2]]) return null;
        int node = Enumerable.Range(0, errors.Count).MaxBy(i => errors[i]);
        return $"the bottleneck of the graph is edge {rated.Graph.NameOf(rated.Graph.Edges[edge].I)}-{rated.Graph.NameOf(rated.Graph.Edges[edge].J)}, with the largest effective resistance; node {rated.Graph.NameOf(node)} is furthest from the optimum";
    }

    /// <summary>A share in whole percent.</summary>
    internal static string Share(double share) => string.Create(CultureInfo.InvariantCulture, $"{100 * share:0} %");
}
