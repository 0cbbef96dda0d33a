using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>How the summary and the report speak of a fit.</summary>
internal sealed class FitDescription(FitSetup setup) : RunDescription
{
    private const string Across = "pass over the rows";

    public override string Ending(Outcome run, Summary summary) => FitNotes.Ending(setup.Experiment, run, summary.Fit!);

    public override string Subtitle(Summary summary) =>
        $"{(summary.Fit!.Response is { } response ? $"{response}: " : "")}{setup.Parts.Loss.Name} on the rows of {setup.Nodes} nodes{summary.Fit.Stratified.TrimEnd(',')}, by {summary.Method}";

    public override IEnumerable<string> Doubts(Outcome run, Summary summary) => summary.Fit!.Cautions;

    public override IEnumerable<ReportEntry> Facts(Outcome run, Summary summary)
    {
        FitFacts fit = summary.Fit!;
        yield return new(
            "distance to the optimum",
            $"{Display.Number(fit.Distance ?? double.NaN)} standard errors",
            fit.IsEstimate ? "estimated from the last steps" : "Newton's decrement, or more: it bounds the distance of every coefficient"
        );
        yield return new("passes", Display.Count(fit.Passes), $"{Display.Number(summary.Seconds)} s; the last pass scores the model");
        yield return new("bytes sent", Display.Count(summary.BytesSent), "the payload of all links, both ways");
        yield return new("training rows", Display.Count(fit.Rows), "each counts the same, or by problem.row-weights");
        foreach (ReportEntry entry in Summaries.OfModel(summary, "of the pooled rows"))
            yield return entry.Label == "accuracy" ? entry with { Note = "on the pooled training rows" } : entry;
        if (summary.Sparsity is { } kept)
            yield return new("coefficients", $"{kept}", "standard errors do not apply with an l1 penalty or with bounds");
    }

    public override RunFigures Figures(Outcome run, Summary summary)
    {
        IReadOnlyList<Row> rows = run.Shown;
        Curve distance = new("distance", "error", rows.Of(FitLeader.Distance));
        Curve loss = new("loss", "error", rows.Of("loss"));
        return new(rows)
        {
            Tiles = [.. Tiles(summary)],
            Heading = "How the fit converged",
            Explanation = "Each pass is one sum over the rows of all nodes.",
            Panels =
            [
                new("Standard errors to the optimum", Across, rows.Of("time"), [distance], IAxis.Covering(distance.Values, [])),
                new("Loss", Across, rows.Of("time"), [loss], ValueAxis.Covering(loss.Values)),
            ],
            Table = [("pass", "time"), ("standard errors to the optimum", FitLeader.Distance), ("loss", "loss"), ("bytes", "bytes")],
        };
    }

    public override IEnumerable<ReportEntry> Disclosures(Summary summary)
    {
        FitFacts fit = summary.Fit!;
        string matrices = fit.MatricesSent == 0 ? "" : $", {Display.Count(fit.MatricesSent)} weighted cross-products of the features";
        string risks = setup.Parts.Problem.Shape.HasHistogram ? ", a histogram of predicted risks" : "";
        string sums =
            $"{Display.Count(fit.GradientsSent)} gradients{matrices}{risks}, losses and counts: {Display.Count(fit.NumbersSent)} numbers";
        yield return fit.IsMasked
            ? new("the next site", "masked sums", "The masks cancel only in the total of all sites.")
            : new("the next site", sums, "Not protected: sums over few rows, as of a rare category, can reveal these rows.");
        yield return new("the first site", $"the totals of all sites: {sums}", "Not protected: totals can reveal rows of a rare category.");
        yield return new("all sites", "the coefficients of each pass, and the result", "Not protected.");
        yield return setup.Parts.Owners.Count == 0
            ? new(
                "all sites, at the start",
                fit.IsMasked
                    ? "each site's columns, categories and number of rows; counts and means only as totals"
                    : "each site's columns, categories, counts and means",
                "Not protected: 'gossip join --dry-run' shows them."
            )
            : new("the operator", "all rows", "This run read all data on one machine.");
    }

    private IEnumerable<ReportEntry> Tiles(Summary summary)
    {
        FitFacts fit = summary.Fit!;
        yield return new("rows", Display.Count(fit.Rows));
        if (fit.Events is { } events)
            yield return new("events", Display.Count((long)Math.Round(events)));
        // The machines of a pool hold no rows of their own.
        yield return setup.PoolFacts.Count > 0
            ? new("nodes", Display.Count(setup.Nodes))
            : new("sites", Display.Count(fit.Sites.Count > 0 ? fit.Sites.Count : setup.Nodes - fit.LacksDataOf.Count));
        if (fit.Auc is { } auc)
            yield return new("AUC", Display.Number(auc));
        foreach (ReportEntry entry in Summaries.Quality(summary).Where(entry => fit.Auc is null || entry.Label != "accuracy"))
            yield return entry;
    }
}
