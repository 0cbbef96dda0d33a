using System.Globalization;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Runs.Drawing;
using Gossip.Runs.Results;

namespace Gossip.Runs.Reports;

/// <summary>The coefficients and deviances of a fit for a terminal, laid out as R's <c>summary(glm(...))</c>.</summary>
internal static class CoefficientText
{
    /// <summary>A longer table is left to the files.</summary>
    private const int MostLines = 40;

    /// <summary>The table, the deviances and the cautions.</summary>
    public static IEnumerable<string> Lines(FitFacts fit)
    {
        FitCoefficient[] shown = [.. fit.Coefficients.Where(each => each.State != FitCoefficient.Reference)];
        if (fit.StandardErrors != StandardErrors.None)
        {
            foreach (string line in shown.Length <= MostLines ? Table(fit, shown) : [])
                yield return line;
            if (shown.Length > MostLines)
                yield return $"{shown.Length} coefficients with standard errors are in {RunFolder.Coefficients} and in the report";
            if (fit.StandardErrors == StandardErrors.Sandwich)
                yield return $"Standard errors: {fit.KindOfErrors}";
        }
        foreach (ReportEntry entry in Deviances(fit))
            yield return $"{entry.Label}: {entry.Value} {entry.Note}".TrimEnd();
        foreach (string caution in fit.Cautions)
            yield return $"note: {caution}";
    }

    public static IEnumerable<ReportEntry> Deviances(FitFacts fit)
    {
        if (fit.Dispersion is { } dispersion)
            yield return new("Dispersion", Digits(dispersion, 5));
        if (fit.StrataText is { } strata)
            yield return new("Strata", strata, fit.Strata is [] ? "(one baseline hazard)" : "(each with its own baseline hazard)");
        if (fit is { IsPartial: true, Events: { } events })
            yield return new("Events", $"{events:F0}", $"in {fit.Rows} rows");
        if (fit is { IsPartial: true, DegreesOfFreedom: { } freedom } && fit.NullDeviance - fit.Deviance is { } gain)
            yield return new("Likelihood ratio", Digits(gain, 5), $"on {fit.Rows - freedom} degrees of freedom");
        if (fit is { IsPartial: false, NullDeviance: { } before })
            yield return new("Null deviance", Digits(before, 5), $"on {fit.NullDegreesOfFreedom} degrees of freedom");
        if (fit is { IsPartial: false, Deviance: { } after })
            yield return new(
                "Residual deviance",
                Digits(after, 5),
                fit.DegreesOfFreedom is { } left ? $"on {left} degrees of freedom" : ""
            );
        if (fit.Aic is { } aic)
            yield return new("AIC", Digits(aic, 5));
        if (fit.Auc is { } auc)
            yield return new("AUC", Digits(auc, 3), "on the training rows");
    }

    /// <summary>A number with so many significant digits, and all digits before the point.</summary>
    public static string Digits(double value, int digits)
    {
        double size = Math.Abs(value);
        if (size is 0 or < 1e-4 or >= 1e9 or double.NaN)
            return value.ToString(size == 0 ? "0" : $"0.{new string('0', digits - 1)}e+00", CultureInfo.InvariantCulture);
        return value.ToString($"F{Math.Max(0, digits - 1 - (int)Math.Floor(Math.Log10(size)))}", CultureInfo.InvariantCulture);
    }

    public static string PValue(double p) => p < 2e-16 ? "<2e-16" : Digits(p, 3);

    public static string Statistic(FitCoefficient each) =>
        (each.Estimate / each.StandardError!.Value).ToString("F3", CultureInfo.InvariantCulture);

    private static IEnumerable<string> Table(FitFacts fit, FitCoefficient[] shown)
    {
        string[][] rows =
        [
            ["", "Estimate", "Std. Error", $"{fit.Statistic} value", $"Pr(>|{fit.Statistic}|)", ""],
            .. shown.Select(Cells),
        ];
        if (fit.IsPenalised)
            rows = [.. rows.Select(row => (string[])[.. row[..3], ""])];
        else if (fit.IsPartial)
            rows = [.. rows.Zip(["exp(coef)", .. shown.Select(RatioOf)], (row, ratio) => (string[])[.. row[..2], ratio, .. row[2..]])];
        int[] widths = [.. rows[0].Select((_, k) => rows.Max(row => row[k].Length))];
        return rows.Select(row =>
            string.Join("  ", row.Select((cell, k) => k == 0 || k == row.Length - 1 ? cell.PadRight(widths[k]) : cell.PadLeft(widths[k])))
                .TrimEnd()
        );
    }

    private static string[] Cells(FitCoefficient each) =>
        each is { StandardError: { } error, P: { } p }
            ? [each.Label, Digits(each.Estimate, 5), Digits(error, 5), Statistic(each), PValue(p), each.State ?? Stars(p)]
            : [each.Label, each.State is null ? Digits(each.Estimate, 5) : "NA", "NA", "NA", "NA", each.State ?? ""];

    private static string RatioOf(FitCoefficient each) => each.State is null ? Digits(Math.Exp(each.Estimate), 5) : "NA";

    private static string Stars(double p) =>
        p switch
        {
            < 0.001 => "***",
            < 0.01 => "**",
            < 0.05 => "*",
            < 0.1 => ".",
            _ => "",
        };
}
