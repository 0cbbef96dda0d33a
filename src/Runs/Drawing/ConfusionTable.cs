namespace Gossip.Runs.Drawing;

/// <summary>A confusion matrix: a table whose shades show the shares of each class.</summary>
/// <param name="Classes">The labels.</param>
/// <param name="Counts">Rows of each class (down) by the predicted class (across).</param>
/// <param name="Whose">Which rows these are.</param>
internal sealed record ConfusionTable(IReadOnlyList<string> Classes, IReadOnlyList<long[]> Counts, string Whose)
{
    /// <summary>Nobody reads a larger table, and that of 1,000 classes would take 25 MB. The summary still has its counts.</summary>
    private const int MostClasses = 100;

    /// <summary>A section of a page.</summary>
    public void Write(Markup page)
    {
        if (Classes.Count > MostClasses) return;
        page.Add($"<section aria-labelledby=\"classes\"><h2 id=\"classes\">Confusion matrix</h2><p>The classes of {Whose} and their predictions. Correct predictions are on the diagonal; recall is their share of a class.</p>");
        page.Add($"<div class=\"scroll\" tabindex=\"0\"><table class=\"numbers confusion\"><thead><tr><th scope=\"col\">actual ↓ predicted →</th>");
        foreach (string name in Classes) page.Add($"<th scope=\"col\">{name}</th>");
        page.Add($"<th scope=\"col\">recall</th></tr></thead><tbody>");
        for (int c = 0; c < Counts.Count; c++)
        {
            long all = Counts[c].Sum();
            page.Add($"<tr><th scope=\"row\">{Classes[c]}</th>");
            foreach (long count in Counts[c]) page.Add($"<td class=\"{(count == 0 ? "none" : $"s{Math.Min(Theme.Shades - 1, Theme.Shades * count / all)}")}\">{Display.Count(count)}</td>");
            page.Add($"<td>{(all == 0 ? "–" : $"{Display.Number(100.0 * Counts[c][c] / all)} %")}</td></tr>");
        }
        page.Add($"</tbody></table></div></section>");
    }
}
