using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Experiments.Inputs;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Engines.Machines;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Experiments.Running;

/// <summary>How long the edges of an experiment take, by edge number, in gradients on a node of speed 1.</summary>
internal static class EdgeTimes
{
    /// <summary>Runs that were stored with an earlier <c>reading</c> ignored bandwidths, and their messages ignored round trips.</summary>
    private const int EditionOfOneRule = 5;

    /// <summary>
    /// An exchange: there and back over <c>links</c>; else the costs of rates that are planned for time; else what the graph's file says; else a millisecond.
    /// </summary>
    public static ImmutableArray<double> OfExchanges(Experiment experiment, GraphFile file, int dimension)
    {
        double gradient = experiment.Links.GradientMs ?? 1;
        if (experiment.Links.PredictsSeconds) return [.. OfMessages(experiment, file, dimension).Select(latency => 2 * Math.Max(latency, ClusterPace.ShortestMessage / experiment.Links.GradientSeconds))];
        if (experiment.Links.HasDelays) return [.. OfMessages(experiment, file, dimension).Select(latency => 2 * latency)];
        if (KeepsEarlierRule(experiment))
            file = file with { Bandwidths = null, Latencies = file.Times is null || file.Weight == LinkWeight.Latency ? Whole(file.Latencies) : null, Lengths = Whole(file.Lengths) };
        return experiment.Rates.Plan is { Objective: RateObjective.Time, MeasuresCosts: false, Costs: { } costs }
            ? [.. ValueFile.ReadCosts(experiment.Locate(costs), file.Graph).Select(time => time / gradient)]
            : new ExchangeTimes(experiment.Links.GradientMs) { Bytes = dimension > 0 ? experiment.BytesOf(dimension) : null }.Of(file);

        ImmutableArray<double>? Whole(ImmutableArray<double>? column) => file.Weight != LinkWeight.Bandwidth && column?.Any(double.IsNaN) == false ? column : null;
    }

    /// <summary>One message over <c>links</c>; no time where nothing is said.</summary>
    public static ImmutableArray<double> OfMessages(Experiment experiment, GraphFile file, int dimension)
    {
        (LinkSettings links, int graphs) = (experiment.Links, experiment.Graph.Specs.Count);
        if (links.Latencies is not null && graphs > 1) throw InputException.At(experiment.Place("links", "latencies"), $"one file for {graphs} graphs", "links.latency, for a time-varying graph");
        IEnumerable<double> own = Enumerable.Repeat(0.0, file.Graph.Edges.Length);
        if (MeasurementsOf(experiment, file) is { } measured)
            own = RuleOf(experiment, measured, dimension).OfMessages()?.Select(time => time / (links.GradientMs ?? measured.Gradient ?? 1))
                ?? throw InputException.At(experiment.Place("links", "latencies"), $"'{links.Latencies ?? LinkSettings.OfGraph}', but the graph has none", "a graph file with a latency, a round trip or a length of each link, or with the latitude and longitude of each node");
        else if (links.Latencies is { } path) own = ValueFile.ReadCosts(experiment.Locate(path), file.Graph);
        double common = links.HasDelays ? links.Delay(experiment.BytesOf(dimension)) : 0;
        return [.. own.Select(latency => latency + common)];
    }

    /// <summary>One byte over the measured bandwidths, for messages of varying size; empty without measurements.</summary>
    public static IEnumerable<double> OfByte(Experiment experiment, GraphFile file) => experiment.Links.Bandwidth is null && MeasurementsOf(experiment, file) is { } measured
        ? new LinkTimes(measured, bytes: 1).Transfers().Select(time => time / (experiment.Links.GradientMs ?? 1)) : [];

    /// <summary>Names the measurements that the run's times leave unused.</summary>
    public static IEnumerable<string> Notes(Experiment experiment, GraphFile file, int dimension)
    {
        LinkSettings links = experiment.Links;
        if (KeepsEarlierRule(experiment) || experiment.Runtime.Kind == RuntimeSettings.Cluster) yield break;
        GraphFile? used = MeasurementsOf(experiment, file) ?? (links.HasDelays || links.PredictsSeconds || experiment.Overlaps ? null : file);
        foreach (string note in used is null ? [] : used.Notes.Except(file.Notes).Concat(RuleOf(experiment, used, dimension).Notes())) yield return note;
        if (used is not null && (links.HasDelays || links.PredictsSeconds) && RuleOf(experiment, used, dimension).HasCostsAsTimes && RuleOf(experiment, used with { Times = null }, dimension).OfMessages() is null)
            yield return $"{used.Graph.Name}: its costs are read as round trips in milliseconds";
        if (used?.Bandwidths is not null && links.Bandwidth is not null) yield return $"{used.Graph.Name}: the bandwidths are not used, since links.bandwidth replaces them";
        if (used?.Graph.Name != file.Graph.Name && new LinkTimes(file, bytes: 0) is { IsMeasured: true } own)
            yield return $"{file.Graph.Name}: the simulated time does not use its {string.Join(" and ", own.MeasuredColumns())}"
                + (links.HasDelays || experiment.Graph.Specs.Count > 1 || RuleOf(experiment, file, dimension).OfMessages() is null ? "" : "; links.latencies: graph uses them");
        if (links is { PredictsSeconds: true, HasDelays: false } && used is null) yield return "no link has a measurement, so the seconds are those of one machine; links.latencies names a table of round trips";
        if (links is { PredictsSeconds: true, Latencies: { } bare } && used is null) yield return $"{bare} has no header, so its times are in gradients; a header such as source,target,rtt_ms makes them milliseconds";
    }

    /// <summary>The measurements that give messages their times, by the edges of a graph; null for none.</summary>
    private static GraphFile? MeasurementsOf(Experiment experiment, GraphFile file) => experiment.Links switch
    {
        { Latencies: LinkSettings.OfGraph } => KeepsEarlierRule(experiment) ? file with { Times = null, Bandwidths = null, Weight = null, Gradient = null } : file,
        { Latencies: not null } when MeasuredNetwork.IsNamedBy(experiment) => MeasuredNetwork.On(experiment, file.Graph),
        { PredictsSeconds: true, Latency: null, Latencies: null } when new LinkTimes(file, bytes: 0).IsMeasured || file.Milliseconds() is not null => file,
        _ => null,
    };

    private static LinkTimes RuleOf(Experiment experiment, GraphFile measured, int dimension) =>
        new(experiment.Links.Bandwidth is null ? measured : measured with { Bandwidths = null }, experiment.BytesOf(dimension));

    private static bool KeepsEarlierRule(Experiment experiment) => experiment is { Reading: < EditionOfOneRule, Links.PredictsSeconds: false };
}
