using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Reports;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Sweeps;

/// <summary>The report of a sweep as one file, in the manner of <see cref="ReportPage"/>: no script, no network, everything escaped.</summary>
internal static class SweepPage
{
    private const int MostFailures = 12, MostNotes = 50, MostTableRows = 400, FewPictures = 6;

    /// <summary>Writes the page; it is there as a whole or not at all.</summary>
    public static void Write(string path, SweepReport report) => AtomicFile.Write(path, Html(report));

    /// <summary>The page.</summary>
    public static string Html(SweepReport report)
    {
        PagePlan plan = report.Plan;
        SweepPanels panels = new(report, plan);
        Markup page = new();
        PageFrame.Begin(page, report.Summary.Name);
        Header(page, report, plan);
        page.Add($"<main>");
        Failures(page, report);
        Notes(page, report.Summary.Notes);
        Paths(page, report);
        if (plan.ComparesNetworks) Counts(page, report, plan, panels);
        BytesAndTime(page, new(report, plan));
        // many plots are for looking up what the map has shown
        if (plan.Pictures.Count > FewPictures) Maps(page, report, panels);
        Convergence(page, report, plan, panels);
        if (!plan.ComparesNetworks) Counts(page, report, plan, panels);
        if (plan.Pictures.Count <= FewPictures) Maps(page, report, panels);
        Differences(page, report, plan);
        page.Add($"<section aria-labelledby=\"sources\"><h2 id=\"sources\">Sources</h2><p>To reproduce this sweep, in the folder of this report: <code>gossip sweep {SweepFolder.Sweep} --out again</code></p><details><summary>The sweep</summary><pre tabindex=\"0\"><code>{report.Yaml}</code></pre></details></section>");
        page.Add($"</main>");
        PageFrame.End(page);
        return page.ToString();
    }

    private static void Header(Markup page, SweepReport report, PagePlan plan)
    {
        SweepSummary summary = report.Summary;
        bool failed = report.Rows.All(r => r.Result is null or { Summary.StopReason: StopReason.Diverged });
        string axes = string.Join(" × ", report.Sweep.Axes.Select(a => $"{a.Values.Count} {(a.Values.Count == 1 ? "value" : "values")} of {a.Name}"));
        page.Add($"<header><p class=\"brand\">{Markup.Of(PageStyle.Mark)}Gossip sweep report</p><h1>{summary.Name}</h1><p class=\"subtitle\">{axes}{(axes.Length > 0 ? " × " : "")}{Seeds(summary.Seeds.Count)}</p>");
        Grade grade =
            failed ? Grade.Failed
            : plan.HasTarget && report.Groups.All(group => group.Reached == 0) ? Grade.Missed
            : Grade.Good;
        PageFrame.Outcome(page, grade, summary.Verdict() is { } verdict ? $"{summary.Outcome}. Best: {verdict}" : summary.Outcome);
        page.Add($"<dl class=\"tiles\">");
        PageFrame.Tile(page, "cells", Display.Count(summary.Cells));
        PageFrame.Tile(page, "combinations", Display.Count(report.Groups.Count));
        PageFrame.Tile(page, "seeds each", Display.Count(summary.Seeds.Count));
        double[] targets = [.. report.Groups.Select(g => g.Target).Where(t => !double.IsNaN(t)).Distinct()];
        if (targets is [var one]) PageFrame.Tile(page, $"target {plan.Measure.Title}", Display.Number(one));
        if (plan.HasTarget) PageFrame.Tile(page, "runs that reached it", Display.Count(report.Groups.Sum(g => g.Reached)));
        page.Add($"</dl></header>");
    }

    private static void Failures(Markup page, SweepReport report)
    {
        SweepRow[] diverged = [.. report.Rows.Where(r => r.Result is { Summary.StopReason: StopReason.Diverged })];
        if (report.Summary.Failed.Count == 0 && diverged.Length == 0) return;
        page.Add($"<section class=\"warnings\" aria-labelledby=\"failures\"><h2 id=\"failures\">Cells without a result</h2><ul>");
        foreach (IGrouping<string, SweepRow> reason in report.Rows.Where(r => r.Result is null).GroupBy(r => r.Failure).Take(MostFailures)) page.Add($"<li>{Cells(reason)} could not run: {reason.Key}</li>");
        if (diverged.Length > 0) page.Add($"<li>{Cells(diverged)} diverged; they count as not having reached the target</li>");
        page.Add($"</ul></section>");

        static string Cells(IEnumerable<SweepRow> rows)
        {
            SweepRow[] all = [.. rows];
            return all.Length == 1 ? all[0].Cell.Name : $"{all.Length} cells ({all[0].Cell.Name}; …)";
        }
    }

    private static void Notes(Markup page, IReadOnlyList<SweepSummary.Note> notes)
    {
        SweepSummary.Note[] shown = [.. notes.GroupBy(note => note.Kind).SelectMany(kind => kind.Take(MostNotes))];
        string[] rest = shown.Length < notes.Count ? [$"{notes.Count - shown.Length} more are in {RunFolder.Summary}"] : [];
        ReportPage.Warnings(page, [.. shown.Select(note => note.ToString()), .. rest]);
    }

    private static void NodeScores(Markup page, SweepReport report, SweepPanels panels)
    {
        if (panels.NodeScores().ToArray() is not [_, ..] drawings) return;
        page.Add($"<section aria-labelledby=\"nodes\"><h2 id=\"nodes\">The nodes' own models</h2>");
        page.Add($"<p>Each node's model is scored on the test set if there is one, otherwise on the rows of all nodes. ");
        page.Add($"A line is the mean over the nodes, and its band reaches to the median node and to the worst.</p>");
        Legend(page, panels.Legend());
        page.Add($"<figure class=\"plots\">");
        Draw(page, drawings);
        page.Add($"</figure><details open=\"open\"><summary>At the end, as a table</summary>");
        IEnumerable<string[]> rows =
            from each in report.Groups.Take(MostTableRows)
            from band in each.NodeBands
            let ends = new[] { band.Mean, band.Median, band.Worst }.Select(curve => PagePlan.CenterOf(curve[^1].Value))
            select (string[])[.. each.Values.Select(value => value.Label), band.Score, .. ends];
        PageFrame.Table(page, [.. report.Sweep.Axes.Select(axis => axis.Name), "score", "mean", "median", "worst"], rows);
        page.Add($"</details></section>");
    }

    private static void Paths(Markup page, SweepReport report)
    {
        if (PathPanel.Of(report).ToArray() is not [_, ..] paths) return;
        string warm = report.Sweep.Penalties!.IsWarm ? " Each weight started where the next larger one ended." : "";
        page.Add($"<section aria-labelledby=\"paths\"><h2 id=\"paths\">Coefficients against the weight</h2><p>Of the features as they were trained; {RunFolder.Coefficients} has all paths, also in the units of the file.{warm}</p><figure class=\"wide\">");
        Draw(page, paths);
        page.Add($"</figure></section>");
    }

    private static void BytesAndTime(Markup page, TradeOff tradeOff)
    {
        if (tradeOff.Panels.Count == 0) return;
        page.Add($"<section aria-labelledby=\"trade-off\"><h2 id=\"trade-off\">Bytes against time</h2><p>Lower and further left is better. A dashed line joins the combinations that no other beats in both.</p>");
        Legend(page, tradeOff.Legend);
        page.Add($"<figure class=\"wide\">");
        Draw(page, tradeOff.Panels);
        page.Add($"</figure></section>");
    }

    private static void Convergence(Markup page, SweepReport report, PagePlan plan, SweepPanels panels)
    {
        page.Add($"<section aria-labelledby=\"convergence\"><h2 id=\"convergence\">{(plan.Measure.IsLog ? "Convergence" : $"Course of the {plan.Measure.Title}")}</h2>");
        string band = report.Summary.Seeds.Count == 1 ? "" : $" Lines are {(report.Sweep.IsOfMeans ? plan.Measure.IsLog ? "geometric means" : "means" : "medians")} over the seeds, bands {(report.Sweep.IsOfMeans ? $"{NumberFormat.Number(100 * report.Sweep.Confidence)} % t-intervals" : $"the middle {NumberFormat.Number(100 * Sweep.MiddleShare)} % of the runs")}; a line ends where more than half of its runs have ended.";
        page.Add($"<p>The {plan.Measure.Title} of each combination.{band}{LeftOut(plan)} ");
        page.Add($"All curves are in <a href=\"{SweepFolder.Curves}\">{SweepFolder.Curves}</a>.</p>");
        Legend(page, panels.Legend());
        page.Add($"<figure class=\"plots\">");
        Draw(page, panels.Curves());
        page.Add($"</figure>");
        CurveTable.Write(page, report, group => group.Bands);
        page.Add($"</section>");
        NodeScores(page, report, panels);
        Panel[] accuracies = [.. panels.Accuracies()];
        if (accuracies.Length == 0) return;
        page.Add(
            $"""
            <section aria-labelledby="accuracy"><h2 id="accuracy">Accuracy over time</h2><p>The fraction of rows that the common model
            classifies correctly: of the test set if there is one, otherwise of the nodes' rows. On a graph, that model is the mean
            of the nodes' models, which no node holds.</p>
            """
        );
        Legend(page, panels.Legend());
        page.Add($"<figure class=\"plots\">");
        Draw(page, accuracies);
        page.Add($"</figure>");
        CurveTable.Write(page, report, group => group.Accuracies);
        page.Add($"</section>");
    }

    private static void Draw(Markup page, IEnumerable<Panel> drawings)
    {
        foreach (Panel drawing in drawings) page.Add($"{Picture.ForPage(drawing.Width, drawing.Height, drawing.Description, drawing.Inside)}");
    }

    private static void Counts(Markup page, SweepReport report, PagePlan plan, SweepPanels panels)
    {
        page.Add($"<section aria-labelledby=\"counts\"><h2 id=\"counts\">{(plan.HasTarget ? "Cost to reach the target" : "Final values")}</h2>");
        page.Add($"<p>{(plan.HasTarget ? $"Counted at the first measurement that reaches the target. A run that never reaches it counts as infinite.{Duals(plan)}" : $"The last {plan.Measure.Title} of each run.")}</p><figure class=\"plots\">");
        Draw(page, panels.Bars());
        page.Add($"</figure>");
        Table(page, report, plan);
        page.Add($"</section>");
    }

    private static void Table(Markup page, SweepReport report, PagePlan plan)
    {
        // The quantity that ranks the combinations comes first.
        Quantity[] costs = plan.HasTarget ? [.. plan.Quantities.OrderBy(quantity => quantity != plan.Effort)] : [];
        string last = $"last {plan.Measure.Title}";
        bool hasLoads = report.Groups.Any(group => group.BusiestNode is not null);
        List<string> heads = [.. report.Sweep.Axes.Select(axis => axis.Name)];
        if (plan.HasTarget) heads.Add("reached");
        heads.AddRange([.. costs.Select(cost => cost.Title), last]);
        if (hasLoads) heads.Add("busiest node");
        page.Add($"<details open=\"open\"><summary>As a table</summary>");
        page.Add($"<div class=\"scroll\" tabindex=\"0\"><table class=\"numbers swept\"><thead><tr>");
        foreach (string head in heads) page.Add($"<th scope=\"col\">{head}</th>");
        page.Add($"</tr></thead><tbody>");
        foreach (SweepGroup group in (plan is { ComparesNetworks: true, Ranking: { } ranking } ? ranking.Order : report.Groups).Take(MostTableRows))
        {
            // On a phone, the cells stand below each other, each beside its head.
            page.Add($"<tr>");
            foreach ((AxisValue value, string head) in group.Values.Zip(heads))
                page.Add($"<th data-head=\"{head}\" scope=\"row\">{value.Label}</th>");
            if (plan.HasTarget) page.Add($"<td data-head=\"reached\">{group.Reached} of {group.Rows.Count}</td>");
            foreach (Quantity cost in costs) PagePlan.Cell(page, cost.Title, group.Needed[cost.Name]);
            PagePlan.Cell(page, last, group.Final, plan.IsApart(group) ? $"its {group.Measure!.Title}: " : "");
            if (hasLoads) page.Add($"<td data-head=\"busiest node\">{Display.Number(group.BusiestNode ?? double.NaN)}</td>");
            page.Add($"</tr>");
        }
        page.Add($"</tbody></table></div></details>");
        const string Load = "The load of the busiest node is the time of its exchanges in a unit of time.";
        if (hasLoads) page.Add($"<p>{Load} An exchange takes the time 1, unless the links have their own.</p>");
        if (report.Groups.Count > MostTableRows) page.Add($"<p>The first {MostTableRows} of {report.Groups.Count} combinations; all are in summary.json.</p>");
    }

    private static void Maps(Markup page, SweepReport report, SweepPanels panels)
    {
        Panel[] maps = [.. panels.Maps()];
        if (maps.Length == 0) return;
        (int down, int across) = PagePlan.MapAxes(report.Sweep.Axes);
        page.Add($"<section aria-labelledby=\"maps\"><h2 id=\"maps\">{report.Sweep.Axes[down].Name} against {report.Sweep.Axes[across].Name}</h2><p>Stronger shades mean larger numbers.</p>");
        foreach (Panel map in maps) page.Add($"<figure class=\"wide\">{Picture.ForPage(map.Width, map.Height, map.Description, map.Inside)}</figure>");
        page.Add($"</section>");
    }

    private static void Differences(Markup page, SweepReport report, PagePlan plan)
    {
        if (report.Sweep.Pair is not { } pair) return;
        string baseline = report.Sweep.Axes[pair.Axis].Values[pair.Value].Label;
        page.Add($"<section aria-labelledby=\"pairs\"><h2 id=\"pairs\">Compared with {baseline}, seed by seed</h2>");
        page.Add($"<p>Cells of one seed share splits, graphs, starts and clocks, so only the swept keys differ. Ratios are geometric means over the seeds with {NumberFormat.Number(100 * report.Sweep.Confidence)} % t-intervals of their logarithms, differences are means with t-intervals.</p>");
        string[] drawn = plan.HasTarget ? [.. plan.Against.Select(q => q.Name)] : ["final"];
        foreach (string what in drawn)
        {
            PairedDifference[] rows = [.. report.Paired.Where(p => p.What == what)];
            if (rows.Length == 0 || rows.Length > 60) continue;
            ForestPlot plot = new(what == "final" ? plan.Measure.Title : Quantity.All.First(q => q.Name == what).Title, baseline,
                [.. rows.Select(r => (r.Group.NameBy(report.Sweep.Axes, [.. plan.Others, pair.Axis]), PagePlan.StyleOf(Math.Max(0, plan.CurveOf(r.Group))), r))]);
            page.Add($"<figure class=\"wide\">{Picture.ForPage(ForestPlot.Width, plot.Height, plot.Description, plot.Draw())}</figure>");
        }
        page.Add($"<details><summary>As a table</summary><div class=\"scroll\" tabindex=\"0\"><table class=\"numbers\"><thead><tr>");
        foreach (Axis axis in report.Sweep.Axes) page.Add($"<th scope=\"col\">{axis.Name}</th>");
        page.Add($"<th scope=\"col\">what</th><th scope=\"col\">pairs</th><th scope=\"col\">mean and interval</th><th scope=\"col\">than {baseline}</th></tr></thead><tbody>");
        foreach (PairedDifference difference in report.Paired.Where(p => p.What == "final" || plan.Quantities.Any(q => q.Name == p.What)).Take(MostTableRows))
        {
            page.Add($"<tr>");
            foreach (AxisValue value in difference.Group.Values) page.Add($"<th scope=\"row\">{value.Label}</th>");
            page.Add($"<td>{(difference.What == "final" ? $"last {plan.Measure.Title}" : Quantity.All.First(q => q.Name == difference.What).Title)}{(difference.IsRatio ? ", ratio" : ", difference")}</td><td>{difference.Pairs} of {difference.Seeds}</td><td>{PagePlan.Read(difference.Difference)}</td><td>{difference.Verdict}</td></tr>");
        }
        page.Add($"</tbody></table></div></details></section>");
    }

    private static void Legend(Markup page, IReadOnlyList<(string Name, string Style)> curves)
    {
        if (curves.Count == 0) return;
        page.Add($"<ul class=\"legend\">");
        foreach ((string name, string style) in curves)
            page.Add($"<li><svg class=\"figure\" viewBox=\"0 0 24 10\" aria-hidden=\"true\"><path class=\"curve {style}\" d=\"M1 5H23\"/></svg>{name}</li>");
        page.Add($"</ul>");
    }

    private static string LeftOut(PagePlan plan)
    {
        List<string> parts = [];
        string which = plan.Ranking is { Within: [] } ? "best" : "first";
        if (plan.Curves.Count > PagePlan.MostDrawn) parts.Add($"the {which} {PagePlan.MostDrawn} of {plan.Curves.Count} curves");
        if (plan.Pictures.Count > PagePlan.MostPictures) parts.Add($"the {which} {PagePlan.MostPictures} of {plan.Pictures.Count} combinations");
        return parts.Count == 0 ? "" : $" The plots show {string.Join(" and ", parts)}.";
    }

    private static string Duals(PagePlan plan) => plan.DualMethods.Count == 0 ? ""
        : $" A gradient of {string.Join(" and ", plan.DualMethods)} is an exact solve of a node's dual problem, which costs more than other gradients.";

    private static string Seeds(int count) => count == 1 ? "1 seed" : $"{count} seeds";
}
