using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;

namespace Gossip.Runs.Reports;

/// <summary>
/// The report of a run as one file: it opens offline, asks nothing of any other place, runs no script, and reads well
/// on a phone, in the dark, on paper and aloud. All that comes from the run is escaped.
/// </summary>
internal static class ReportPage
{
    private const int TableRows = 25;

    /// <summary>Writes the page; it is there as a whole or not at all.</summary>
    public static void Write(string path, RunReport run) => AtomicFile.Write(path, Html(run));

    /// <summary>The page. Same run, same bytes.</summary>
    public static string Html(RunReport run)
    {
        Markup page = new();
        RunFigures? figures = run.Figures;
        PageFrame.Begin(page, run.Title);
        Header(page, run, figures);
        page.Add($"<main>");
        Warnings(page, run.Warnings);
        if (run.Privacy is { } privacy)
        {
            Facts(page, "privacy", "Privacy", [.. privacy.Entries()], privacy.Write);
            Facts(page, "disclosure", "Who sees what", run.Disclosure);
        }
        if (run.Fit is not null) FitSections.Coefficients(page, run.Fit);
        DescriptiveSection.Write(page, run.Fit?.Descriptives ?? []);
        if (figures is not null) Convergence(page, figures);
        run.Dispatch?.Write(page);
        run.Confusion?.Write(page);
        if (run.Graph is not null) Network(page, run);
        Facts(page, "facts", "Results", run.Facts);
        if (run.Privacy is null) Facts(page, "disclosure", "Who sees what", run.Disclosure);
        if (run.Fit is not null) FitSections.Sites(page, run.Fit);
        Sources(page, run);
        page.Add($"</main>");
        PageFrame.End(page);
        return page.ToString();
    }

    private static void Header(Markup page, RunReport run, RunFigures? figures)
    {
        page.Add($"<header><p class=\"brand\">{Markup.Of(PageStyle.Mark)}Gossip run report</p><h1>{run.Title}</h1>");
        if (run.Subtitle.Length > 0) page.Add($"<p class=\"subtitle\">{run.Subtitle}</p>");
        Grade grade =
            run.Failed ? Grade.Failed
            : run.IsUnfinished ? Grade.Unfinished
            : run.MissesTarget ? Grade.Missed
            : Grade.Good;
        PageFrame.Outcome(page, grade, run.Outcome);
        page.Add($"<dl class=\"tiles\">");
        foreach (ReportEntry tile in figures?.Tiles ?? []) PageFrame.Tile(page, tile.Label, tile.Value);
        if (run.Graph is not null)
        {
            PageFrame.Tile(page, "nodes", Display.Count(run.Graph.Graph.Nodes));
            PageFrame.Tile(page, "edges", Display.Count(run.Graph.Graph.Edges.Length));
        }
        page.Add($"</dl></header>");
    }

    internal static void Warnings(Markup page, IReadOnlyList<string> warnings)
    {
        if (warnings.Count == 0) return;
        page.Add($"<section class=\"warnings\" aria-labelledby=\"warnings\"><h2 id=\"warnings\">Before you trust the numbers</h2><ul>");
        foreach (string warning in warnings) page.Add($"<li>{warning}</li>");
        page.Add($"</ul></section>");
    }

    private static void Convergence(Markup page, RunFigures figures)
    {
        page.Add($"<section aria-labelledby=\"convergence\"><h2 id=\"convergence\">{figures.Heading}</h2>");
        page.Add($"<p>{figures.Explanation} Hover over a plot, or tap it, to read its values.</p>");
        page.Add($"<figure class=\"plots\">");
        foreach (PlotPanel panel in figures.Panels) page.Add($"{Picture.ForPage(PlotPanel.Width, PlotPanel.Height, panel.Description, panel.Draw())}");
        page.Add($"</figure>");
        Numbers(page, figures);
        page.Add($"</section>");
    }

    private static void Network(Markup page, RunReport run)
    {
        string shades = run.NodeErrors is null ? "" : " Stronger shades mark nodes with larger final errors.";
        page.Add($"<section aria-labelledby=\"network\"><h2 id=\"network\">The network</h2>");
        page.Add($"<p>{run.Graph!.Graph.Name}: wider edges have higher exchange rates.{shades}</p>");
        page.Add($"<figure class=\"graph\">{GraphDrawing.ForPage(run.Graph, run.NodeErrors)}</figure>");
        NodeTable.Write(page, run.Graph, run.NodeErrors);
        page.Add($"</section>");
    }

    private static void Facts(Markup page, string id, string heading, IReadOnlyList<ReportEntry> facts, Action<Markup>? more = null)
    {
        if (facts.Count == 0) return;
        page.Add($"<section aria-labelledby=\"{id}\"><h2 id=\"{id}\">{heading}</h2><table class=\"facts\"><tbody>");
        foreach (ReportEntry fact in facts)
        {
            Markup note = fact.Note.Length > 0 ? new Markup().Add($" <small>{fact.Note}</small>") : new Markup();
            page.Add($"<tr><th scope=\"row\">{fact.Label}</th><td><span class=\"value{(fact.Value.Length > 40 && !fact.Value.Contains(' ', StringComparison.Ordinal) ? " long" : "")}\">{fact.Value}</span>{note}</td></tr>");
        }
        page.Add($"</tbody></table>");
        more?.Invoke(page);
        page.Add($"</section>");
    }

    private static void Sources(Markup page, RunReport run)
    {
        if (run.ExperimentYaml.Length == 0) return;
        page.Add($"<section aria-labelledby=\"sources\"><h2 id=\"sources\">Sources</h2>");
        if (run.Command.Length > 0) page.Add($"<p>To reproduce this run, in the folder of this report: <code>{run.Command}</code></p>");
        page.Add($"<details><summary>The experiment</summary><pre tabindex=\"0\"><code>{run.ExperimentYaml}</code></pre></details></section>");
    }

    private static void Numbers(Markup page, RunFigures figures)
    {
        int rows = Math.Min(figures.Points.Count, TableRows);
        page.Add($"<details><summary>As a table</summary>");
        PageFrame.Table(page, figures.Table.Select(cell => cell.Head), Enumerable.Range(0, rows).Select(k => Cells(figures.Points[rows == 1 ? 0 : (int)((long)k * (figures.Points.Count - 1) / (rows - 1))])));
        page.Add($"</details>");

        string[] Cells(Row row) => [.. figures.Table.Select(cell => Column.Of(cell.Column).IsCount && !double.IsNaN(row[cell.Column]) ? Display.Count(row.Count(cell.Column)) : Display.Number(row[cell.Column]))];
    }
}
