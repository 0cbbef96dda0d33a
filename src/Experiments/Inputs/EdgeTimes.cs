using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Experiments.Running;

/// <summary>How long the edges of an experiment take, by edge number, in gradients on a node of speed 1.</summary>
internal static class EdgeTimes
{
    /// <summary>
    /// An exchange: there and back over <c>links</c>; else the costs of rates that are planned for time; else what the graph's file says; else a millisecond.
    /// </summary>
    public static ImmutableArray<double> OfExchanges(Experiment experiment, GraphFile file, int dimension)
    {
        double gradient = experiment.Links.GradientMs ?? 1;
        if (experiment.Links.HasDelays) return [.. OfMessages(experiment, file, dimension).Select(latency => 2 * latency)];
        return experiment.Rates.Plan is { Objective: RateObjective.Time, MeasuresCosts: false, Costs: { } costs }
            ? [.. ValueFile.ReadCosts(experiment.Locate(costs), file.Graph).Select(time => time / gradient)]
            : new ExchangeTimes(experiment.Links.GradientMs).Of(file);
    }

    /// <summary>One message over <c>links</c>; no time where nothing is said.</summary>
    public static ImmutableArray<double> OfMessages(Experiment experiment, GraphFile file, int dimension)
    {
        (LinkSettings links, int graphs) = (experiment.Links, experiment.Graph.Specs.Count);
        if (links.Latencies is not null && graphs > 1) throw InputException.At(experiment.Place("links", "latencies"), $"one file for {graphs} graphs", "links.latency, for a time-varying graph");
        IEnumerable<double> own = links.Latencies switch
        {
            null => Enumerable.Repeat(0.0, file.Graph.Edges.Length),
            LinkSettings.OfGraph => file.Milliseconds()?.Select(time => time / (links.GradientMs ?? 1))
                ?? throw InputException.At(experiment.Place("links", "latencies"), $"'{LinkSettings.OfGraph}', but the graph has none", "a graph file with a latency or a length of each link, or with the latitude and longitude of each node"),
            string path => ValueFile.ReadCosts(experiment.Locate(path), file.Graph),
        };
        double common = links.HasDelays ? links.Delay(experiment.BytesOf(dimension)) : 0;
        return [.. own.Select(latency => latency + common)];
    }
}
