using Gossip.Runs.Drawing;
using Gossip.Runs.Results;

namespace Gossip.Runs.Reports;

/// <summary>The first table of a paper, in the report of a fit.</summary>
internal static class DescriptiveSection
{
    public static void Write(Markup page, IReadOnlyList<DescriptiveRow> rows)
    {
        if (rows.Count == 0)
            return;
        string[] outcomes = [.. rows.Select(row => row.Outcome).OfType<string>().Distinct()];
        page.Add($"<section aria-labelledby=\"descriptives\"><h2 id=\"descriptives\">The first table</h2>");
        page.Add($"<p>The training rows: mean ± standard deviation, or count (share). Missing values are counted before rows are dropped.");
        if (rows.Any(row => row.Rows is not null))
            page.Add($" Counts, shares, means and deviations are weighted.");
        page.Add($" A dash stands where a site's guard keeps a small cell back.</p>");
        PageFrame.Table(
            page,
            ["column", "missing", "all rows", .. outcomes.Select(outcome => $"{rows[0].Column} = {outcome}")],
            rows.GroupBy(row => row.Level is null ? row.Column : $"{row.Column}={row.Level}").Select(Cells)
        );
        page.Add($"</section>");

        string[] Cells(IGrouping<string, DescriptiveRow> line) =>
            [
                line.Key,
                Display.Count(line.First().Missing ?? 0),
                Cell(line.First()),
                .. outcomes.Select(outcome =>
                    line.First().Column == rows[0].Column ? "" : Cell(line.FirstOrDefault(row => row.Outcome == outcome))
                ),
            ];
    }

    private static string Cell(DescriptiveRow? row) =>
        row switch
        {
            null or { Mean: null } => "–",
            { Level: not null } => FormattableString.Invariant(
                $"{(double.IsInteger(row.Count) ? Display.Count((long)row.Count) : CoefficientText.Digits(row.Count, 4))} ({100 * row.Mean:F1} %)"
            ),
            { Mean: { } mean, Deviation: { } deviation } => $"{CoefficientText.Digits(mean, 4)} ± {CoefficientText.Digits(deviation, 3)}",
            { Mean: { } mean } => CoefficientText.Digits(mean, 4),
        };
}
