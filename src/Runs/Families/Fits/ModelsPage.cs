using Gossip.Experiments.Running;
using Gossip.Runs.Drawing;
using Gossip.Runs.Reports;
using Gossip.Runs.Results;

namespace Gossip.Runs.Families.Fits;

/// <summary>Several models side by side, as a page and for a terminal.</summary>
internal static class ModelsPage
{
    /// <summary>A longer table is left to the page.</summary>
    private const int MostLines = 50;

    public static string Html(Summary summary)
    {
        IReadOnlyDictionary<string, FitFacts> models = summary.Models!;
        Markup page = new();
        PageFrame.Begin(page, summary.Name);
        page.Add($"<header><p class=\"brand\">{Markup.Of(PageStyle.Mark)}Gossip run report</p><h1>{summary.Name}</h1>");
        page.Add($"<p class=\"subtitle\">{summary.Outcome}</p></header><main>");
        ReportPage.Warnings(page, [.. Together([.. models.Select(model => (model.Key, model.Value.Notes))]), .. Cautions(models)]);
        page.Add($"<section aria-labelledby=\"models\"><h2 id=\"models\">The models side by side</h2>");
        page.Add($"<p>Estimates with their 95 % intervals. Models with different numbers of rows cannot be compared by AIC.</p>");
        string[][] table = Table(models);
        PageFrame.Table(page, table[0], table[1..]);
        page.Add($"<ul>");
        foreach (string name in models.Keys)
            page.Add($"<li><a href=\"{Uri.EscapeDataString(name)}/{RunFolder.Report}\">The report of {name}</a></li>");
        page.Add($"</ul></section></main>");
        PageFrame.End(page);
        return page.ToString();
    }

    public static IEnumerable<string> Lines(IReadOnlyDictionary<string, FitFacts> models)
    {
        string[][] table = Table(models);
        int[] widths = [.. table[0].Select((_, k) => table.Max(row => row[k].Length))];
        return table
            .Take(table.Length <= MostLines ? table.Length : 0)
            .Select(row => string.Join("  ", row.Select((cell, k) => cell.PadRight(widths[k]))).TrimEnd())
            .Concat(Cautions(models).Select(caution => $"note: {caution}"));
    }

    /// <summary>Each note once, after the names of its models unless all have it.</summary>
    public static IEnumerable<string> Together(IReadOnlyList<(string Name, IReadOnlyList<string> Notes)> models) =>
        from model in models
        from note in model.Notes
        group model.Name by note into names
        select names.Count() == models.Count ? names.Key : $"{string.Join(", ", names)}: {names.Key}";

    private static IEnumerable<string> Cautions(IReadOnlyDictionary<string, FitFacts> models) =>
        models.SelectMany(model => model.Value.Cautions.Select(caution => $"{model.Key}: {caution}"));

    private static string[][] Table(IReadOnlyDictionary<string, FitFacts> models)
    {
        Dictionary<string, FitCoefficient>[] byLabel =
        [
            .. models.Values.Select(fit => fit.Coefficients.DistinctBy(each => each.Label).ToDictionary(each => each.Label)),
        ];
        IEnumerable<string[]> coefficients =
            from label in byLabel.SelectMany(model => model.Keys).Distinct()
            select (string[])[label, .. models.Values.Zip(byLabel, (fit, all) => Cell(fit, all.GetValueOrDefault(label)))];
        return
        [
            ["model", .. models.Keys],
            Row("estimate", fit => fit.Ratio ?? "coefficient"),
            .. coefficients,
            .. models.Values.Any(fit => fit.Strata is not null) ? [Row("strata", fit => fit.StrataText ?? "")] : (string[][])[],
            Row("rows", fit => Display.Count(fit.Rows)),
            Row("AIC", fit => fit.Aic is { } aic ? CoefficientText.Digits(aic, 5) : ""),
        ];

        string[] Row(string label, Func<FitFacts, string> cell) => [label, .. models.Values.Select(cell)];
    }

    private static string Cell(FitFacts fit, FitCoefficient? each)
    {
        return each switch
        {
            null => "",
            { State: { } state } => state,
            { Low: { } low, High: { } high } => $"{Number(each.Estimate)} ({Number(low)} to {Number(high)})",
            _ => Number(each.Estimate),
        };

        string Number(double value) => CoefficientText.Digits(fit.Ratio is null ? value : Math.Exp(value), 3);
    }
}
