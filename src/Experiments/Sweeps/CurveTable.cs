using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Sweeps;

/// <summary>Curves of a sweep in numbers: where each combination was at a few moments.</summary>
internal static class CurveTable
{
    private const int Moments = 6, MostRows = 100;

    /// <summary>A line for each combination, up to the end of the longest one that is drawn whole.</summary>
    public static void Write(Markup page, SweepReport report, Func<SweepGroup, IReadOnlyList<QuantileBand>> bands)
    {
        SweepGroup[] groups = [.. report.Groups.Where(group => bands(group).Count > 0)];
        if (groups.Length == 0) return;
        double end = Math.Min(groups.Max(group => bands(group)[^1].Time), SweepPanels.EndOf(groups, Quantity.All.First(quantity => quantity.Name == "time")));
        double[] times = [.. Enumerable.Range(0, Moments + 1).Select(k => k * end / Moments)];
        page.Add($"<details><summary>As a table</summary><div class=\"scroll\" tabindex=\"0\"><table class=\"numbers\"><thead><tr>");
        foreach (Axis axis in report.Sweep.Axes) page.Add($"<th scope=\"col\">{axis.Name}</th>");
        foreach (double time in times) page.Add($"<th scope=\"col\">time {Display.Number(time)}</th>");
        page.Add($"</tr></thead><tbody>");
        foreach (SweepGroup group in groups.Take(MostRows))
        {
            page.Add($"<tr>");
            foreach (AxisValue value in group.Values) page.Add($"<th scope=\"row\">{value.Label}</th>");
            foreach (double time in times)
                page.Add($"<td>{(time > bands(group)[^1].Time * (1 + 1e-9) ? "–" : PagePlan.CenterOf(bands(group).Last(band => band.Time <= time * (1 + 1e-9) || band == bands(group)[0]).Value))}</td>");
            page.Add($"</tr>");
        }
        page.Add($"</tbody></table></div></details>");
    }
}
