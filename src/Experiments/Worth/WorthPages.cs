using Gossip.Experiments.Sweeps;
using Gossip.Runs.Drawing;
using Gossip.Runs.Reports;

namespace Gossip.Experiments.Worth;

/// <summary>The pages of a <see cref="WorthReport"/>, for people who own data and need not know optimization.</summary>
internal static class WorthPages
{
    private const int MostBars = 40, RowsShown = 10;
    private const string Loss = "The loss measures how wrong the model is on validation rows, which it has not learned from. Lower is better.";

    /// <summary>The page that all may see: it has no single row.</summary>
    public static string ForAll(WorthReport report)
    {
        Markup page = Begin(report, "What each node's data contribute", report.Outcome,
            ("nodes", Display.Count(report.Nodes.Count)), ("rows for training", Display.Count(report.Nodes.Sum(node => node.Rows))), ("validation rows", Display.Count(report.ValidationRows)));
        NodeWorth[] shown = [.. report.Nodes.OrderByDescending(node => Math.Abs(node.Worth)).Take(MostBars).OrderByDescending(node => node.Worth)];
        BarPanel bars = new("Change of the loss without the node", "← harms · per cent · helps →",
            [.. shown.Select(node => new BarPanel.Bar(node.Node, node.Worth < 0 ? "c1" : "c0", new(Math.Round(report.InPercent(node.Worth), 2), double.NaN, double.NaN), " %"))]);
        page.Add($"<section aria-labelledby=\"nodes\"><h2 id=\"nodes\">What if a node had not taken part?</h2><p>A node is one owner of data, such as a hospital. {Loss}</p>");
        page.Add($"<p>A bar to the right means that the model would be worse without this node. The bars sum to zero, so some always point to the left. Only a long one is a reason to act.</p>");
        page.Add($"<figure class=\"plots\">{Picture.ForPage(BarPanel.Width, bars.Height, bars.Description, bars.Draw())}");
        PageFrame.Table(page, report.Table().First(), report.Table().Skip(1));
        page.Add($"</figure></section><section aria-labelledby=\"next\"><h2 id=\"next\">What to do next</h2>");
        page.Add($"<p>Each node has a page of its own, which lists the rows to check first. This page shows no single row. Whoever ran the command finds the pages in the folder <code>{WorthFiles.Private}</code>, and gives each to its node alone.</p>");
        page.Add($"<p>For whoever trains the model: {report.Advice}</p></section>");
        return End(page, report);
    }

    /// <summary>The page of one node: it has nothing of any other.</summary>
    public static string For(NodeWorth node, bool isHarmful, WorthReport report)
    {
        string verdict = isHarmful ? "Your rows make the model worse: please check them." : report.IsRough ? "This estimate is rough." : node.Best < 0 ? "Such differences between nodes are usual." : "Your rows make the model better.";
        Markup page = Begin(report, $"For node {node.Node} alone", $"Without your rows, the loss would change by about {report.Percent(node.Best)}. {verdict}",
            ("your rows in training", Display.Count(node.Rows)), ("loss without you", Display.Number(report.LossAfter(node.Best))));
        Rows("harm", "Rows to check first", $"{Loss} Without these rows it would fall most. Every node has such rows. Look for a wrong label or a typing error. A rare but correct case can stand here too: do not delete it.", node.Own.Where(row => row.Worth < 0));
        Rows("help", "Rows that help most", "Without these rows, the loss would rise most. The CSV file beside this page has every row that was trained on, with the change in units of the loss. Rows that were held out or dropped are not judged.", node.Own.Reverse().Where(row => row.Worth > 0));
        return End(page, report);

        void Rows(string id, string heading, string meaning, IEnumerable<RowWorth> rows)
        {
            page.Add($"<section aria-labelledby=\"{id}\"><h2 id=\"{id}\">{heading}</h2><p>{meaning}</p>");
            if (rows.Any()) PageFrame.Table(page, [$"line or record in {node.Own[0].File}", "label", "change without it"], rows.Take(RowsShown).Select(row => (string[])[$"{row.Line}", row.Label, report.Percent(row.Worth)]));
            else page.Add($"<p>There are none.</p>");
            page.Add($"</section>");
        }
    }

    private static Markup Begin(WorthReport report, string title, string outcome, params (string Label, string Value)[] tiles)
    {
        Markup page = new();
        PageFrame.Begin(page, title);
        page.Add($"<header><p class=\"brand\">{Markup.Of(PageStyle.Mark)}Gossip worth report</p><h1>{title}</h1><p class=\"subtitle\">{report.Name}</p><p class=\"outcome\">{outcome}</p><dl class=\"tiles\">");
        foreach ((string label, string value) in tiles.Append(("loss with all nodes", Display.Number(report.ValidationLoss)))) PageFrame.Tile(page, label, value);
        return page.Add($"</dl></header><main>");
    }

    private static string End(Markup page, WorthReport report)
    {
        ReportPage.Warnings(page,
        [
            "changes are estimates of first order: the sign of a small one can be wrong, and a node unlike all others is worth more than shown",
            $"they hold for cases like the {Display.Count(report.ValidationRows)} validation rows; other rows can give another order",
            .. report.Notes,
        ]);
        PageFrame.End(page.Add($"</main>"));
        return page.ToString();
    }
}
