using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Online;
using Gossip.Nodes.Engines.Online;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Topology;

namespace Gossip.Runs.Families.Online;

/// <summary>What is measured and told of learners on a graph, whoever runs them.</summary>
internal static class NetworkReport
{
    /// <summary>The keys that the summary of a run on files has, with a value or without.</summary>
    private const string KeysOfFiles =
        "regret regret_hindsight dynamic_regret regret_min regret_max regret_without_gossip dynamic_regret_without_gossip";

    /// <summary>Measures learners at a time, after so many exchanges and bytes.</summary>
    public static Row Row(OnlineSetup setup, LearnerGroup learners, double time, long exchanges, long bytes) => setup.Columns.Row(
        ("time", time),
        ("rounds", learners.Gradients),
        ("loss", learners.Loss),
        ("regret", learners.Regret),
        ("regret_min", learners.LeastRegret),
        ("regret_max", learners.MostRegret),
        ("regret_without_gossip", learners.AloneRegret),
        ("dynamic_regret", learners.DynamicRegret),
        ("dynamic_regret_without_gossip", learners.AloneDynamicRegret),
        ("consensus_distance", learners.Distance),
        ("exchanges", exchanges),
        ("bytes_sent", bytes));

    /// <summary>The mean of the points of so many learners, length d.</summary>
    public static double[] Mean(OnlineSetup setup, LearnerGroup learners, int count) =>
        [.. Enumerable.Range(0, setup.Dimension).Select(c => Enumerable.Range(0, count).Average(i => learners.Point(i)[c]))];

    /// <summary>The note on the last points of the first <paramref name="count"/> learners; null for none.</summary>
    public static string? LastNote(OnlineSetup setup, LearnerGroup learners, int count) =>
        DomainEdge.Note(setup, Enumerable.Range(0, count).Select(i => learners.Point(i).ToArray()));

    /// <summary>
    /// Writes the mean of the nodes' models, and state.csv: of each node the point that it plays next, and the hidden iterate or the sum of gradients behind it. <paramref name="nodes"/>
    /// says which nodes these are.
    /// </summary>
    public static void Leave(OnlineSetup setup, LearnerGroup learners, IReadOnlyList<int> nodes, double time, RunFolder folder)
    {
        if (nodes.Count > 0) setup.WriteModel(folder, Mean(setup, learners, nodes.Count));
        if (LastNote(setup, learners, nodes.Count) is { } held) setup.Notice?.Invoke(held);
        if (setup.Experiment.Record.State != true) return;
        Graph graph = setup.Graph!.Schedule.Union;
        folder.Write(RunFolder.State, text =>
        {
            StateFile.WriteHead(text, setup.Dimension);
            for (int i = 0; i < nodes.Count; i++)
            {
                StateFile.WriteRow(text, graph.NameOf(nodes[i]), time, "x", learners.Point(i)[..setup.Dimension]);
                StateFile.WriteRow(text, graph.NameOf(nodes[i]), time, IsLeader(setup) ? "sum" : "hidden", learners.Hidden(i)[..setup.Dimension]);
            }
        });
    }

    /// <summary>Adds to a summary what only learners on a graph have.</summary>
    public static Summary Add(OnlineSetup setup, Summary summary, Outcome run, long roundsEach)
    {
        TimeVaryingGraph schedule = setup.Graph!.Schedule;
        return summary with
        {
            Edges = schedule.Union.Edges.Length,
            Chi1 = schedule.Chi1,
            Chi2 = schedule.Chi2,
            TotalRate = schedule.Graphs[0].TotalRate,
            Rounds = roundsEach,
            KeptKeys = setup.Table is null ? null : KeysOfFiles,
            RegretMin = Summary.Known(run.Last["regret_min"]),
            RegretMax = Summary.Known(run.Last["regret_max"]),
            RegretWithoutGossip = Summary.Known(run.Last["regret_without_gossip"]),
            RegretHindsight = setup.Stream.Environment is null && run.Reason == StopReason.Rounds ? summary.Regret : null,
            DynamicRegretWithoutGossip = Summary.Known(run.Last["dynamic_regret_without_gossip"]),
            RoundsPerSecond = run.EventsPerSecond,
        };
    }

    /// <summary>How it ended, in a sentence without its subject.</summary>
    public static string Told(Outcome run, Summary summary)
    {
        Row last = run.Last;
        (int nodes, string rounds) = (summary.Nodes, Display.Count(last.Count("rounds")));
        string paid = $"mean loss {NumberFormat.Number(last["loss"])}{(double.IsNaN(last["regret"]) ? "" : $", regret {NumberFormat.Number(last["regret"])}, without gossip {NumberFormat.Number(last["regret_without_gossip"])}")}";
        string text = run.Reason switch
        {
            StopReason.Interrupted => $"interrupted after {rounds} rounds of {nodes} nodes: {paid}; {(run.Cluster is null ? "the state is saved" : "its processes have ended")}",
            StopReason.LostQuorum => $"{run.Why} after {rounds} rounds of {nodes} nodes: {paid}",
            StopReason.Diverged => $"diverged at time {NumberFormat.Number(last.Time)}: a loss that is not finite (a smaller domain or step size may help)",
            _ => $"played {Display.Count(summary.Rounds!.Value)} rounds on each of {run.Cluster?.NodesAlive ?? nodes} nodes: {paid}",
        };
        return run.Missing.Length == 0 ? text : $"{text} ({run.Missing})";
    }

    /// <summary>The facts as people read them.</summary>
    public static IEnumerable<ReportEntry> Facts(OnlineSetup setup, Summary summary)
    {
        LearnerGraph graph = setup.Graph!;
        string vector = IsLeader(setup) ? "the sum of gradients" : "the hidden iterate";
        string shared = graph.Mixing switch
        {
            NetworkMixing.Tracked => $"{vector} and the tracked gradient",
            NetworkMixing.CombineThenAdapt => $"{vector}, before the step",
            _ => vector,
        } + (setup.Options.Deviation == Deviation.Shared ? "; and the prediction errors, summed over all nodes" : "");
        return
        [
            new("regret", LearnerReport.Number(summary.Regret), $"mean over nodes, each by {(setup.Stream.Environment is null ? "the mean of all nodes' losses, against the best fixed point in hindsight" : "the expected loss of the network, against its minimiser")}"),
            new("per node", $"{LearnerReport.Number(summary.RegretMin)} to {LearnerReport.Number(summary.RegretMax)}"),
            new("without gossip", LearnerReport.Number(summary.RegretWithoutGossip), "the same learners and losses, without exchanges"),
            new("dynamic regret", $"{LearnerReport.Number(summary.DynamicRegret)}, without gossip {LearnerReport.Number(summary.DynamicRegretWithoutGossip)}", setup.ComparedWith),
            new("proven bound", "none", "for networks only asymptotic bounds are known, such as O(√T/(1 − λ₂)), so no curve is drawn"),
            new("mean loss", LearnerReport.Number(summary.Loss), "of the nodes' own losses"),
            new("consensus distance", Display.Number(summary.ConsensusDistance), "(1/n) Σ|xᵢ − x̄|² of the points played next"),
            new("shared", shared, graph.IsOnClocks ? "pairs of neighbours average it, by the clock of their edge" : "every round with all neighbours, with Metropolis weights"),
            new("rounds", Display.Count(summary.Rounds!.Value), graph.IsOnClocks ? "of each node, by its own Poisson clock" : "of each node, synchronously"),
            new("exchanges", Display.Count(summary.Communications), graph.Mixing == NetworkMixing.Tracked ? "2 vectors each way" : "1 vector each way"),
            new("bytes sent", Display.Count(summary.BytesSent)),
            new("total rate", Display.Number(summary.TotalRate), "exchanges per unit of time (one round per node)"),
            .. graph.Plans.Select(Summaries.OfPlan),
            new("nodes, edges, dimension", $"{Display.Count(summary.Nodes)}, {Display.Count(summary.Edges)}, {Display.Count(summary.Dimension)}"),
            Summaries.Speed(summary, "rounds", "; learners, their twins without gossip, streams and measures"),
        ];
    }

    /// <summary>The network's regret between its best and its worst node, beside what it is without gossip; consensus, and the loss.</summary>
    public static RunFigures Figures(IReadOnlyList<Row> points)
    {
        Row last = points[^1];
        bool isCompared = double.IsFinite(last["regret"]) || double.IsFinite(last["dynamic_regret"]);
        return new(points)
        {
            Tiles = [.. isCompared ? [new("regret", Display.Number(last["regret"])), new("without gossip", Display.Number(last["regret_without_gossip"]))] : Array.Empty<ReportEntry>(), new("mean loss", Display.Number(last["loss"])), new("exchanges", Display.Count(last.Count("exchanges")))],
            Heading = isCompared ? "The benefit of gossip" : "How the nodes learned",
            Explanation = !isCompared ? "Each node pays its own losses. The distance shows how far the nodes' points are apart." : "Regret is the network's loss at a node's points above the best fixed point's, averaged over nodes. The dashed lines are the best and the worst node. Without gossip, each node learns alone from the same losses.",
            Panels =
            [
                Panel("Regret of the network", ("mean", "error", "regret"), ("best node", "bound", "regret_min"), ("worst node", "bound", "regret_max"), ("alone", "suboptimality", "regret_without_gossip")),
                Panel("Regret against a moving comparator", ("with gossip", "error", "dynamic_regret"), ("without", "suboptimality", "dynamic_regret_without_gossip")),
                Panel("Distance between the nodes' points", ("consensus distance", "consensus", "consensus_distance")),
                Panel("Mean loss", ("mean loss", "error", "loss")),
            ],
            Table =
            [
                ("time", "time"), ("rounds", "rounds"), ("mean loss", "loss"), ("regret", "regret"), ("best node", "regret_min"), ("worst node", "regret_max"), ("without gossip", "regret_without_gossip"),
                ("dynamic", "dynamic_regret"), ("dynamic, without", "dynamic_regret_without_gossip"), ("consensus", "consensus_distance"), ("exchanges", "exchanges"),
            ],
        };

        PlotPanel Panel(string title, params (string Name, string Style, string Column)[] curves)
        {
            Curve[] shown = [.. curves.Select(curve => new Curve(curve.Name, curve.Style, ConvergencePlot.FromFirstMove(points.Of(curve.Column))))];
            return new(title, "rounds of each node", points.Of("time"), shown, IAxis.Covering(shown.SelectMany(curve => curve.Values), []));
        }
    }

    private static bool IsLeader(OnlineSetup setup) => setup.Method is LearnerMethod { Anchor: Centering.Start };
}
