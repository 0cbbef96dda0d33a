using Gossip.Experiments.Running;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Peers;

/// <summary>How the summary and the report speak of peers.</summary>
internal sealed class PeerDescription(PeerSetup setup) : RunDescription
{
    private bool IsReal => setup.Experiment.Runtime.IsReal;

    /// <summary>A summary with the facts of the graph, and with the confusion matrix.</summary>
    public static Summary Completed(Summary summary, PeerSetup setup, long[][]? confusion) =>
        summary with
        {
            Edges = setup.Rated.Graph.Edges.Length,
            Chi1 = setup.Schedule.Chi1,
            Chi2 = setup.Schedule.Chi2,
            TotalRate = setup.Rated.TotalRate,
            ConfusionMatrix = confusion,
        };

    public override string Ending(Outcome run, Summary summary) =>
        Endings.Of(run, summary, setup.Experiment.Stop, " (a smaller method.step-size may help)", "resuming repeats its steps");

    public override string Subtitle(Summary summary) =>
        $"a network on {summary.Nodes} nodes, {setup.Rated.Graph.Name}, by {summary.Method}";

    public override IEnumerable<ReportEntry> Facts(Outcome run, Summary summary) =>
        [
            .. Summaries.OfModel(summary, "of the mean of the nodes' models, in evaluation mode"),
            new("time", Display.Number(summary.Time), IsReal ? "the mean of the nodes' steps" : "1 is a step on a node of speed 1"),
            new("gradients", Display.Count(summary.Gradients)),
            new("exchanges", Display.Count(summary.Communications), "in whole models, each way"),
            new(
                "achieved H",
                Display.Number(summary.Gradients / (2.0 * summary.Communications)),
                $"steps for each exchange of the model; planned: {Display.Number(setup.PlannedEvery)}"
            ),
            new(
                "bytes sent",
                Display.Count(summary.BytesSent),
                $"the payload, {(IsReal ? "with" : "without")} the start and the final mean"
            ),
            .. setup.Plans.Select(Summaries.OfPlan),
            new("nodes, edges, dimension", $"{summary.Nodes}, {Display.Count(summary.Edges)}, {Display.Count(summary.Dimension)}"),
        ];

    public override IEnumerable<string> Doubts(Outcome run, Summary summary) =>
        IsReal ? [$"{Remarks.RealTime}results vary between runs"] : [];

    public override RunFigures Figures(Outcome run, Summary summary)
    {
        RunFigures usual = LossPlot.Figures(run.Shown, Summaries.Quality(summary));
        Curve batches = new("loss of the batches", "error", run.Shown.Of(PeerSetup.TrainingLoss));
        PlotPanel training = new(
            "Loss of the batches",
            "time, in steps",
            run.Shown.Of("time"),
            [batches],
            IAxis.Covering(batches.Values, [])
        );
        return usual with
        {
            Explanation = IsReal
                ? "The curve is the loss of each node's own model on its batches. The common model is scored at the start and at the end."
                : usual.Explanation,
            Panels = IsReal ? [training] : [.. usual.Panels, training],
            Table = [.. usual.Table, ("loss of the batches", PeerSetup.TrainingLoss)],
        };
    }
}
