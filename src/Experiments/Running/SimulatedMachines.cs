using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Nodes.Simulated;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Experiments.Running;

/// <summary>From the sections <c>nodes</c> and <c>links</c> to machines.</summary>
internal static class SimulatedMachines
{
    /// <summary>The machines of nodes on a schedule's graphs; alike, always there and with links that take no time where nothing is said.</summary>
    public static Machines Of(Experiment experiment, TimeVaryingGraph schedule, int dimension)
    {
        (LinkSettings links, DowntimeSettings downtime) = (experiment.Links, experiment.Nodes.Downtime ?? new());
        Graph union = schedule.Union;
        if (links.Latencies is not null && schedule.Graphs.Length > 1) throw InputException.At(experiment.Place("links", "latencies"), $"one file for {schedule.Graphs.Length} graphs", "links.latency, for a time-varying graph");
        IEnumerable<double> own = links.Latencies == LinkSettings.OfGraph ? OfGraph(experiment) : links.Latencies is { } file ? ValueFile.ReadCosts(experiment.Locate(file), union) : Enumerable.Repeat(0.0, union.Edges.Length);
        double common = links.Delay(experiment.BytesOf(dimension));
        return new()
        {
            Speeds = Speeds(experiment, schedule.Graphs[0].Graph),
            Law = experiment.Nodes.GradientTimes ?? new FixedTime(),
            Latency = [.. own.Select(latency => latency + common)],
            AwayShare = downtime.Fraction,
            AwayFor = downtime.MeanDuration,
            Seed = experiment.Seed,
        };
    }

    /// <summary>Latencies in gradients, from milliseconds.</summary>
    private static ImmutableArray<double> OfGraph(Experiment experiment)
    {
        if (Networks.Graphs(experiment)[0].Milliseconds() is not { } times)
            throw InputException.At(experiment.Place("links", "latencies"), $"'{LinkSettings.OfGraph}', but the graph has none", "a graph file with a latency or a length of each link, or with the latitude and longitude of each node");
        return [.. times.Select(time => time / (experiment.Links.GradientMs ?? 1))];
    }

    /// <summary>The speed of each node, 1 where nothing is said. Refuses nodes that the graph does not have.</summary>
    public static double[] Speeds(Experiment experiment, Graph graph)
    {
        double[] speeds = [.. Enumerable.Repeat(1.0, graph.Nodes)];
        foreach ((int k, (string? name, double speed)) in (experiment.Nodes.Speed ?? []).Index())
            speeds[Networks.Node(graph, name ?? $"{k}", name is null ? k : graph.Find(name), experiment.Place("nodes", "speed"))] = speed;
        return [.. speeds.Select((speed, node) => speed / Trust.Liars.Slowness(experiment, node))];
    }
}
