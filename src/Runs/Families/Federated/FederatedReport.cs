using Gossip.Experiments.Measures;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Methods.Federated;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Federated;

/// <summary>What the report of clients and their server tells.</summary>
internal static class FederatedReport
{
    /// <summary>The facts as people read them.</summary>
    public static IEnumerable<ReportEntry> Facts(FederatedSetup setup, Summary summary) =>
    [
        .. Summaries.OfModel(summary, setup.Federation.Graph is null ? "= Σ pᵢ fᵢ of the server's model" : "= Σ pᵢ fᵢ of the mean of the nodes' models"),
        new("F(x) − F(x*)", Display.Number(summary.Suboptimality)),
        new("error", Display.Number(summary.Error), "squared distance to the optimum, relative to the start"),
        new("surrogate's optimum", summary.SurrogateOptimumDistance is { } distance ? Display.Number(distance) : "not computed", "distance from the true optimum; the rounds of this run minimised the surrogate"),
        new("surrogate's weights", summary.EffectiveClientWeights is { } weights ? Display.Number(Surrogate.Bias(weights, setup.Federation.Importance)) : "not computed", "the largest difference between a client's weight and its importance"),
        .. setup.Federation.Graph is { } graph ? [new ReportEntry("consensus distance", Display.Number(summary.ConsensusDistance), "mean squared distance of the nodes' models to their mean"), new ReportEntry("graph", $"{graph.Name}, {Display.Count(graph.Edges.Length)} edges", "every node is the server of its neighbourhood, with Metropolis weights")] : Array.Empty<ReportEntry>(),
        new("time", Display.Number(summary.Time), "1 is a local round of the slowest client, for round-times F0 to F99"),
        new("rounds, updates", $"{Display.Count(summary.Rounds!.Value)}, {Display.Count(summary.Updates!.Value)}"),
        .. summary.Staleness is { } staleness ? [new ReportEntry("staleness", staleness.Words(Display.Number), "rounds that ended while a client trained")] : Array.Empty<ReportEntry>(),
        new("gradients", Display.Count(summary.Gradients)),
        new("bytes sent", Display.Count(summary.BytesSent), setup.Federation.Graph is null ? "one vector each way per update" : setup.Experiment.Runtime.IsReal ? "one vector to every neighbour in another process per round" : "one update to every neighbour, and one model per round"),
        .. summary.MeanRounds is { } rounds ? [new ReportEntry("mean of the models", $"after {Display.Count(rounds)} rounds", "averaged_model in summary.json")] : Array.Empty<ReportEntry>(),
        new("μ, L", $"{Display.Number(summary.Mu)}, {Display.Number(summary.L)}", "strong convexity and smoothness of the clients' objectives"),
        new("clients, dimension", $"{Display.Count(summary.Nodes)}, {Display.Count(summary.Dimension)}"),
        Summaries.Speed(summary, "updates"),
    ];

    /// <summary>How a server's model became better: its loss against time, rounds and updates, and its distance from the optimum or its mistakes.</summary>
    public static RunFigures Figures(IReadOnlyList<Row> points, IEnumerable<ReportEntry> quality, StalenessFacts? staleness = null)
    {
        Row last = points[^1];
        return new(points)
        {
            Tiles = [.. quality, new("loss", Display.Number(last["loss"])), new("units of time", Display.Number(last.Time)), new("rounds", Display.Count(last.Count("rounds"))), new("updates", Display.Count(last.Count("updates")))],
            Heading = $"How the server's model {(last["loss"] < points[0]["loss"] ? "improved" : "changed")}",
            Explanation = "Loss is F = Σ pᵢ fᵢ of the server's model over all clients. Error is its squared distance from the optimum, relative to the start."
                + (staleness is null ? "" : " Staleness counts the rounds that ended while a client trained."),
            Panels = staleness is null ? Panels(points) : [.. Panels(points), PanelOf(staleness)],
            Table = [("time", "time"), ("rounds", "rounds"), ("updates", "updates"), ("loss", "loss"), ("accuracy", "accuracy"), ("test loss", "test_loss"), ("test accuracy", "test_accuracy"), ("error", "relative_squared_distance"), ("suboptimality", "suboptimality")],
        };
    }

    private static PlotPanel PanelOf(StalenessFacts staleness)
    {
        double[] clients = [.. Enumerable.Range(0, staleness.MeanByClient.Count).Select(client => (double)client)];
        Curve[] curves = [new("mean", "error", staleness.MeanByClient), new("largest", "test", staleness.MaxByClient)];
        return new("Staleness of the applied updates, in rounds", "client", clients, curves, ValueAxis.Covering([0, Math.Max(1, staleness.Max)]));
    }

    private static PlotPanel[] Panels(IReadOnlyList<Row> points)
    {
        const string Time = "time, in local rounds of the slowest client";
        double[] time = points.Of("time");
        Curve[] loss = [new("loss", "error", points.Of("loss")), new("on the test set", "test", points.Of("test_loss"))];
        IAxis y = IAxis.Covering(loss.SelectMany(c => c.Values), []);
        Curve[] distances =
        [
            new("error", "distance", points.Of("relative_squared_distance")),
            new("suboptimality", "suboptimality", ConvergencePlot.FromFirstMove(points.Of("suboptimality"))),
        ];
        Curve[] mistakes = LossPlot.Mistakes(points, "consensus");
        return
        [
            new("Loss against time", Time, time, loss, y),
            new("Share of misclassified rows", Time, time, mistakes, IAxis.Covering(mistakes.SelectMany(c => c.Values), [])),
            new("Error and suboptimality", Time, time, distances, IAxis.Covering(distances.SelectMany(c => c.Values), [])),
        ];
    }
}
