using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Runs.Drawing;

namespace Gossip.Runs.Reports;

/// <summary>The sections that only the report of a fit has.</summary>
internal static class FitSections
{
    /// <summary>The table of coefficients, their forest plot, and the deviances.</summary>
    public static void Coefficients(Markup page, FitFacts fit)
    {
        if (fit.StandardErrors == StandardErrors.None && fit.Deviance is null)
            return;
        page.Add($"<section aria-labelledby=\"coefficients\"><h2 id=\"coefficients\">The fitted model</h2>");
        if (fit.Response is { } response)
            page.Add($"<p>The outcome is <b>{response}</b>.</p>");
        if (fit.StandardErrors != StandardErrors.None)
            Estimates(page, fit);
        page.Add($"<table class=\"facts\"><tbody>");
        foreach (ReportEntry entry in CoefficientText.Deviances(fit))
            page.Add(
                $"<tr><th scope=\"row\">{entry.Label}</th><td><span class=\"value\">{entry.Value}</span> <small>{entry.Note}</small></td></tr>"
            );
        page.Add($"</tbody></table></section>");
    }

    /// <summary>What each site disclosed, and to whom.</summary>
    public static void Sites(Markup page, FitFacts fit)
    {
        if (fit.Sites.Count == 0)
            return;
        page.Add($"<section aria-labelledby=\"sites\"><h2 id=\"sites\">What each site disclosed</h2>");
        page.Add(
            $"<p>A site adds its sums to those that it gets, and passes them on. No row leaves a site. A site that was absent for a while sent fewer.</p>"
        );
        PageFrame.Table(
            page,
            ["site", "rows", "sent its sums to", "gradients", "cross-products", "numbers", "masked"],
            fit.Sites.Select(Row)
        );
        page.Add($"</section>");

        string[] Row(FitSite site) =>
            site.SendsTo is null
                ? [site.Name, Display.Count(site.Rows), "nobody: it has the totals", "0", "0", "0", "–"]
                :
                [
                    site.Name,
                    Display.Count(site.Rows),
                    site.SendsTo,
                    Display.Count(fit.GradientsSent),
                    Display.Count(fit.MatricesSent),
                    Display.Count(fit.NumbersSent),
                    fit.IsMasked ? "yes" : "no",
                ];
    }

    /// <summary>Under a penalty, tests and intervals would measure the penalty, so they are left out.</summary>
    private static void Estimates(Markup page, FitFacts fit)
    {
        string intervals = fit.IsPenalised ? "" : " and Wald's 95 % intervals";
        page.Add($"<p>Coefficients are in the units of the file, with {fit.KindOfErrors} standard errors{intervals}.</p>");
        if (!fit.IsPenalised)
            ForestPlot.Write(page, fit);
        string[] ratios = fit.Ratio is { } ratio ? [ratio, "95 % interval of the ratio"] : [];
        string[] heads = ["feature", "coefficient", "standard error", fit.Statistic, "p", "95 % interval", .. ratios];
        PageFrame.Table(page, Shown(heads), fit.Coefficients.Select(each => Shown(Cells(each)[..heads.Length])));

        string[] Shown(string[] row) => fit.IsPenalised ? [.. row[..3], .. row[6..].Take(1)] : row;
    }

    private static string[] Cells(FitCoefficient each) =>
        each is { State: null, StandardError: { } error, P: { } p, Low: { } low, High: { } high }
            ?
            [
                each.Label,
                Number(each.Estimate),
                Number(error),
                CoefficientText.Statistic(each),
                CoefficientText.PValue(p),
                $"{Number(low)} to {Number(high)}",
                Number(Math.Exp(each.Estimate)),
                $"{Number(Math.Exp(low))} to {Number(Math.Exp(high))}",
            ]
            : [each.Label, each.State ?? Number(each.Estimate), "–", "–", "–", "–", "–", "–"];

    private static string Number(double value) => CoefficientText.Digits(value, 4);
}
