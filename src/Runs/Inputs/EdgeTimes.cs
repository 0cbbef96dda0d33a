using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Sdp;
using Gossip.Sdp.Files;
using Gossip.Topology;
using Gossip.Topology.Files;

namespace Gossip.Runs.Inputs;

/// <summary>How long the edges of an experiment take, by edge number, in gradients on a node of speed 1.</summary>
internal static class EdgeTimes
{
    /// <summary>
    /// An exchange: there and back over <c>links</c>; else the costs of rates that are planned for time; else what the graph's file says; else a millisecond.
    /// </summary>
    public static ImmutableArray<double> OfExchanges(Experiment experiment, GraphFile file, int dimension)
    {
        double gradient = experiment.Links.GradientMs ?? 1;
        if (experiment.Links.PredictsSeconds) return [.. OfMessages(experiment, file, dimension).Select(latency => 2 * Math.Max(latency, ClusterPace.ShortestMessage / experiment.Links.GradientSeconds))];
        if (experiment.Links.HasDelays) return [.. OfMessages(experiment, file, dimension).Select(latency => 2 * latency)];
        return experiment.Rates.Plan is { Objective: RateObjective.Time, MeasuresCosts: false, Costs: { } costs }
            ? [.. ValueFile.ReadCosts(experiment.Locate(costs), file.Graph).Select(time => time / gradient)]
            : ModelOf(experiment, dimension).Of(file);
    }

    /// <summary>One message over <c>links</c>; no time where nothing is said.</summary>
    public static ImmutableArray<double> OfMessages(Experiment experiment, GraphFile file, int dimension)
    {
        (LinkSettings links, int graphs) = (experiment.Links, experiment.Graph.Specs.Count);
        if (links.Latencies is not null && graphs > 1) throw InputException.At(experiment.Place("links", "latencies"), $"one file for {graphs} graphs", "links.latency, for a time-varying graph");
        RequireClearTimes(experiment, file);
        IEnumerable<double> own = Enumerable.Repeat(0.0, file.Graph.Edges.Length);
        if (MeasurementsOf(experiment, file) is { } measured)
            own = RuleOf(experiment, measured, dimension).OfMessages()?.Select(time => time / (links.GradientMs ?? measured.Gradient ?? 1))
                ?? throw InputException.At(experiment.Place("links", links.Latencies is null ? "timing" : "latencies"), $"'{links.Latencies ?? links.Timing}', but links of {measured.Graph.Name} have no time", "a graph file with a latency, a round trip or a length of each link, or with the latitude and longitude of each node");
        else if (links.Latencies is { } path) own = ValueFile.ReadCosts(experiment.Locate(path), file.Graph);
        double common = links.HasDelays ? links.Delay(experiment.BytesOf(dimension)) : 0;
        return [.. own.Select(latency => latency + common)];
    }

    /// <summary>One byte over the measured bandwidths, for messages of varying size; empty without measurements.</summary>
    public static IEnumerable<double> OfByte(Experiment experiment, GraphFile file) => experiment.Links.Bandwidth is null && MeasurementsOf(experiment, file) is { } measured
        ? new LinkTimes(measured, bytes: 1).Transfers().Select(time => time / (experiment.Links.GradientMs ?? measured.Gradient ?? 1)) : [];

    /// <summary>What each further vector adds to a message; empty for nothing.</summary>
    public static ImmutableArray<double> OfVector(Experiment experiment, GraphFile file, int dimension)
    {
        long bytes = experiment.BytesOf(dimension);
        double common = (experiment.Links with { Latency = null }).Delay(bytes);
        return common > 0 ? [.. file.Graph.Edges.Select(_ => common)] : [.. OfByte(experiment, file).Select(time => bytes * time)];
    }

    /// <summary>Names the measurements that the run's times leave unused.</summary>
    public static IEnumerable<string> Notes(Experiment experiment, GraphFile file, int dimension)
    {
        LinkSettings links = experiment.Links;
        RequireClearTimes(experiment, file);
        if (experiment.Runtime.Kind == RuntimeSettings.Cluster) yield break;
        GraphFile? used = MeasurementsOf(experiment, file);
        bool timesExchanges = !(links.HasDelays || links.PredictsSeconds || experiment.Overlaps);
        LinkTimes? rule = timesExchanges ? ModelOf(experiment, dimension).RuleOf(file) : used is null ? null : RuleOf(experiment, used, dimension);
        foreach (string note in rule?.Notes() ?? []) yield return note;
        if (used?.Bandwidths is not null && links.Bandwidth is not null) yield return $"{used.Graph.Name}: the bandwidths are not used, since links.bandwidth replaces them";
        if (!timesExchanges && used?.Graph.Name != file.Graph.Name && file.IsMeasured)
            yield return $"{file.Graph.Name}: the simulated time does not use its {string.Join(" and ", LinkTimes.MeasuredColumns(file))}"
                + (links.HasDelays || experiment.Graph.Specs.Count > 1 || RuleOf(experiment, file, dimension).OfMessages() is null ? ""
                    : "; links.latencies: graph uses them, with a gradient's duration in links.gradient-ms, and links.timing predicts seconds (docs/how-to/forecast.md)");
        if (links is { PredictsSeconds: true, HasDelays: false } && used is null) yield return "no link has a measurement, so the seconds are those of one machine; links.latencies names a table of round trips";
        if (links is { PredictsSeconds: true, Latencies: { } bare } && used is null) yield return $"{bare} has no header, so its times are in gradients; a header such as source,target,rtt_ms makes them milliseconds";
    }

    /// <summary>Refuses unread numbers in a graph's file if the run or its plan takes times from it.</summary>
    private static void RequireClearTimes(Experiment experiment, GraphFile file)
    {
        LinkSettings links = experiment.Links;
        bool plansTimes = experiment.Rates.Plan is { Objective: RateObjective.Time, MeasuresCosts: false, Costs: null };
        bool simulatesTimes =
            !experiment.Runtime.IsReal
            && (
                links.PredictsSeconds
                || links.HasDelays
                || experiment is { Overlaps: false, Rates.Plan.Costs: null } or { Overlaps: false, Rates.Plan: null }
            );
        bool areOfFile =
            links.Latencies == LinkSettings.OfGraph
            || !links.HasDelays
            || links is { PredictsSeconds: true, Latency: null, Latencies: null };
        if ((plansTimes || simulatesTimes) && areOfFile) file.RequireClearTimes(ReadingKeys.Graph);
    }

    /// <summary>The measurements that give messages their times, by the edges of a graph; null for none.</summary>
    private static GraphFile? MeasurementsOf(Experiment experiment, GraphFile file) => experiment.Links switch
    {
        { Latencies: LinkSettings.OfGraph } => file,
        { Latencies: not null } => file.Table,
        { PredictsSeconds: true, Latency: null, Latencies: null } when file.IsMeasured || file.Milliseconds() is not null => file,
        _ => null,
    };

    private static ExchangeTimes ModelOf(Experiment experiment, int dimension) => new(experiment.Links.GradientMs) { Bytes = dimension > 0 ? experiment.BytesOf(dimension) : null };

    private static LinkTimes RuleOf(Experiment experiment, GraphFile measured, int dimension) =>
        new(experiment.Links.Bandwidth is null ? measured : measured with { Bandwidths = null }, experiment.BytesOf(dimension));
}
