using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>How the summary and the report speak of a fit of a user's objectives.</summary>
internal sealed class ObjectiveFitDescription(ObjectiveFitSetup setup) : RunDescription
{
    private const string Across = "pass";

    public override string Ending(Outcome run, Summary summary) => summary.Fit!.Ending!;

    public override string Subtitle(Summary summary) => $"the objectives of {setup.Nodes} nodes, by {summary.Method}";

    public override IEnumerable<string> Doubts(Outcome run, Summary summary) => summary.Fit!.Cautions;

    public override IEnumerable<ReportEntry> Facts(Outcome run, Summary summary) =>
        [
            new(
                "relative excess loss",
                Display.Number(run.Last[Columns.ExcessLoss]),
                summary.Fit!.IsEstimate ? "estimated from the gradient and the last steps" : "a bound, from the stated μ"
            ),
            new("passes", Display.Count(summary.Fit.Passes), $"{Display.Number(summary.Seconds)} s"),
            new("bytes sent", Display.Count(summary.BytesSent), "the payload of all links, both ways"),
            .. Summaries.OfModel(summary, "of all nodes"),
        ];

    public override RunFigures Figures(Outcome run, Summary summary)
    {
        IReadOnlyList<Row> rows = run.Shown;
        Curve excess = new("relative excess loss", "error", rows.Of(Columns.ExcessLoss));
        Curve loss = new("loss", "error", rows.Of("loss"));
        return new(rows)
        {
            Tiles = [new("passes", Display.Count(summary.Fit!.Passes)), .. Summaries.Quality(summary)],
            Heading = "How the fit converged",
            Explanation = "Each pass is one sum of the losses and the gradients of all nodes.",
            Panels =
            [
                new("Relative excess loss", Across, rows.Of("time"), [excess], IAxis.Covering(excess.Values, [])),
                new("Loss", Across, rows.Of("time"), [loss], ValueAxis.Covering(loss.Values)),
            ],
            Table = [("pass", "time"), ("relative excess loss", Columns.ExcessLoss), ("loss", "loss"), ("bytes", "bytes")],
        };
    }

    public override IEnumerable<ReportEntry> Disclosures(Summary summary)
    {
        const string Reveals = "Not protected: gradients can reveal the data behind them.";
        string sums = $"{Display.Count(summary.Fit!.GradientsSent)} losses and gradients, with what the code measures";
        yield return summary.Fit.IsMasked
            ? new("the next node", "masked sums", "The masks cancel only in the total of all nodes.")
            : new("the next node", sums, Reveals);
        yield return new("the first node", $"the totals of all nodes: {sums}", Reveals);
        yield return new("all nodes", "the parameters of each pass, and the result", "Not protected.");
    }
}
