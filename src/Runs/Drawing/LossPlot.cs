using Gossip.Experiments.Measures;

namespace Gossip.Runs.Drawing;

/// <summary>How a gossip run without a known optimum went: loss and mistakes of the nodes' mean, and how far the nodes are apart.</summary>
internal static class LossPlot
{
    /// <summary>What is shown; <paramref name="quality"/> says how good the model is.</summary>
    public static RunFigures Figures(IReadOnlyList<Row> points, IEnumerable<ReportEntry> quality)
    {
        Row last = points[^1];
        return new(points)
        {
            Tiles = [.. quality, new("loss", Display.Number(last["loss"])), new("units of time", Display.Number(last.Time)), new("gradients", Display.Count(last.Count("gradients"))), new("exchanges", Display.Count(last.Count("exchanges")))],
            Heading = $"How the loss {(last["loss"] < points[0]["loss"] ? "fell" : "changed")}",
            Explanation = "Loss and accuracy refer to x̄, the mean of the nodes' models. The consensus distance is (1/n) Σ|xᵢ − x̄|².",
            Panels = Panels(points),
            Table = [("time", "time"), ("gradients", "gradients"), ("exchanges", "exchanges"), ("loss", "loss"), ("accuracy", "accuracy"), ("test loss", "test_loss"), ("test accuracy", "test_accuracy"), ("consensus", "consensus_distance")],
        };
    }

    /// <summary>The share of rows that are not classified rightly.</summary>
    public static Curve[] Mistakes(IReadOnlyList<Row> points, string style) =>
        [
            new("training rows", style, [.. points.Of("accuracy").Select(right => 1 - right)]),
            new("test rows", "test", [.. points.Of("test_accuracy").Select(right => 1 - right)]),
        ];

    private static PlotPanel[] Panels(IReadOnlyList<Row> points)
    {
        const string Time = ConvergencePlot.Time;
        double[] time = points.Of("time");
        Curve[] loss = [new("loss", "error", points.Of("loss")), new("on the test set", "test", points.Of("test_loss"))], mistakes = Mistakes(points, "error");
        Curve consensus = ConvergencePlot.Consensus(points);
        IAxis y = IAxis.Covering(loss.SelectMany(c => c.Values), []);
        return
        [
            new("Loss against time", Time, time, loss, y),
            new("Share of misclassified rows", Time, time, mistakes, IAxis.Covering(mistakes.SelectMany(c => c.Values), [])),
            new("Consensus distance", Time, time, [consensus], IAxis.Covering(consensus.Values, [])),
        ];
    }
}
