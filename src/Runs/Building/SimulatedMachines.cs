using System.Collections.Immutable;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Runs.Features.Robustness;
using Gossip.Runs.Inputs;
using Gossip.Topology;

namespace Gossip.Runs.Building;

/// <summary>From the sections <c>nodes</c> and <c>links</c> to machines.</summary>
internal static class SimulatedMachines
{
    /// <summary>The machines of nodes on a schedule's graphs; alike, always there and with links that take no time where nothing is said.</summary>
    public static Machines Of(Experiment experiment, GraphFile[] files, TimeVaryingGraph schedule, int dimension)
    {
        DowntimeSettings downtime = experiment.Nodes.Downtime ?? new();
        AbsenceTrace? trace = DowntimeFile.Read(experiment, schedule.Graphs[0].Graph);
        (double share, double duration) = trace?.Means(experiment.Stop.Time) ?? (downtime.Fraction, downtime.MeanDuration);
        return new()
        {
            Speeds = Speeds(experiment, schedule.Graphs[0].Graph),
            Law = experiment.Nodes.GradientTimes ?? new FixedTime(),
            Latency = OnUnion(EdgeTimes.OfMessages),
            TimeOfVector = experiment.Profile.IsInRounds ? OnUnion(EdgeTimes.OfVector) : [],
            ExchangeTimes = OnUnion(EdgeTimes.OfExchanges),
            Overlap = experiment.Overlaps,
            // in rounds, gradients always take time
            TimesGradients = experiment is { Nodes.TimedGradients: true, Profile: { IsOnGraph: true, IsInRounds: false } },
            Bears = experiment is { Method: Dadao { HasLongSteps: true } dadao, Runtime.IsReal: false } ? dadao.IsTuned ? UnevenTolerance.Tuned : UnevenTolerance.Certified : null,
            Delays = (experiment.Method as Dadao)?.Delays ?? DelayTolerance.Usual,
            WeighsSteps = experiment.CorrectsSpeed,
            AwayShare = share,
            AwayFor = duration,
            Trace = trace,
            Seed = experiment.Seed,
        };

        // an edge of several graphs takes the longest of its times
        ImmutableArray<double> OnUnion(Func<Experiment, GraphFile, int, ImmutableArray<double>> timesOf)
        {
            double[] times = new double[schedule.Union.Edges.Length];
            foreach (GraphFile file in files)
                foreach ((Edge edge, double time) in file.Graph.Edges.Zip(timesOf(experiment, file, dimension)))
                    if (schedule.Union.IndexOf(edge.I, edge.J) is >= 0 and var e) times[e] = Math.Max(times[e], time);
            return [.. times];
        }
    }

    /// <summary>The pace that a real cluster would have with the experiment's nodes and a method.</summary>
    public static ClusterPace PaceOf(Experiment experiment, Graph graph, LinearMethod method) =>
        new([.. Speeds(experiment, graph).Select(speed => method.TakesGradients ? experiment.Links.GradientSeconds / speed : 0)], method.Delays)
        {
            AwaitsGradients = experiment.Profile.Is(Traits.UsesBothChi),
            Overlap = experiment.Overlaps,
            LeastUnit = experiment.Cluster.MinTimeScale == ClusterSettings.UsualMinTimeScale ? 0 : experiment.Cluster.MinTimeScale,
        };

    /// <summary>The machines of learners that play so many rounds; null where they are alike, and nothing is corrected.</summary>
    public static Machines? OfLearners(Experiment experiment, Graph graph, long? rounds) => experiment is { Nodes.Speed: null, CorrectsSpeed: false } ? null
        : new() { Speeds = Speeds(experiment, graph), Latency = [], Seed = experiment.Seed, PlannedRounds = experiment.CorrectsSpeed ? rounds : null };

    /// <summary>The note on a run whose nodes differ in speed, if that biases it.</summary>
    public static IEnumerable<string> BiasNotes(Experiment experiment, Graph graph)
    {
        if (experiment is not { Profile.CountsGradients: true, CorrectsSpeed: false } || Speeds(experiment, graph).Distinct().Count() == 1) yield break;
        yield return "nodes differ in speed: their data do not count equally, so the result has a bias; nodes.speed-correction: true avoids this";
    }

    /// <summary>The speed of each node, 1 where nothing is said. Refuses nodes that the graph does not have.</summary>
    public static double[] Speeds(Experiment experiment, Graph graph)
    {
        double[] speeds = [.. Enumerable.Repeat(1.0, graph.Nodes)];
        foreach ((int k, (string? name, double speed)) in (experiment.Nodes.Speed ?? []).Index())
            speeds[Networks.Node(graph, name ?? $"{k}", name is null ? k
                : graph.Find(name) is >= 0 and var node ? node : SiteNames.Find(SiteNames.NamesOf(experiment), name),
                experiment.Place("nodes", "speed"))] = speed;
        return [.. speeds.Select((speed, node) => speed / Liars.Slowness(experiment, node))];
    }
}
