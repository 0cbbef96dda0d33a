using Gossip.Experiments.Running;
using Gossip.Runs.Drawing;

namespace Gossip.Runs.Reports;

/// <summary>Coefficients with their intervals, one below the other. Ratios stand on a logarithmic axis.</summary>
internal static class ForestPlot
{
    private const int MostLines = 150;
    private const double Width = 680,
        Left = 270,
        Right = 655,
        Top = 14,
        Line = 18,
        Foot = 46;

    private static readonly double[] s_ratios = [0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100];

    /// <summary>Writes the figure, unless it would have no line or too many.</summary>
    public static void Write(Markup page, FitFacts fit)
    {
        FitCoefficient[] shown =
        [
            .. fit.Coefficients.Where(each => each is { Name: not FitCoefficient.Intercept, State: null, Low: not null }),
        ];
        if (shown.Length is 0 or > MostLines)
            return;
        ValueAxis axis = ValueAxis.Covering([0, .. shown.SelectMany(each => (double[])[each.Low!.Value, each.High!.Value])]);
        double bottom = Top + Line * shown.Length;
        Markup svg = new();
        foreach ((double at, string label) in Ticks(axis, fit.Ratio is not null))
        {
            svg.Add($"<path class=\"grid\" d=\"M{Across(at)} {Top}V{bottom}\"/>");
            svg.Add($"<text class=\"tick\" text-anchor=\"middle\" x=\"{Across(at)}\" y=\"{bottom + 16}\">{label}</text>");
        }
        svg.Add($"<path class=\"neutral\" d=\"M{Across(0)} {Top}V{bottom}\"/>");
        svg.Add(
            $"<text text-anchor=\"middle\" x=\"{(Left + Right) / 2}\" y=\"{bottom + 36}\">{fit.Ratio ?? "coefficient"}, with its 95 % interval</text>"
        );
        foreach ((int k, FitCoefficient each) in shown.Index())
        {
            double y = Top + Line * (k + 0.5);
            svg.Add($"<text class=\"label\" text-anchor=\"end\" x=\"{Left - 12}\" y=\"{y + 4}\">{Picture.Short(each.Label, 38)}</text>");
            svg.Add($"<path class=\"whisker\" d=\"M{Across(each.Low!.Value)} {y}H{Across(each.High!.Value)}\"/>");
            svg.Add($"<circle class=\"dot error\" cx=\"{Across(each.Estimate)}\" cy=\"{y}\" r=\"4\"/>");
        }
        string description = $"Forest plot of {shown.Length} coefficients; the table below has their numbers.";
        page.Add($"<figure>{Picture.ForPage(Width, bottom + Foot, description, svg)}</figure>");

        double Across(double value) => Left + axis.Position(value) * (Right - Left);
    }

    /// <summary>Ratios get round numbers where the axis has room for some of them.</summary>
    private static IEnumerable<(double At, string Label)> Ticks(ValueAxis axis, bool areRatios)
    {
        if (!areRatios)
            return axis.Ticks().Select(tick => (tick, ValueAxis.Label(tick)));
        if (axis.High - axis.Low > 5)
        {
            ValueAxis decades = ValueAxis.Covering([axis.Low / Math.Log(10), axis.High / Math.Log(10)]);
            IEnumerable<double> powers = (decades with { Low = Math.Floor(decades.Low), Step = Math.Max(1, decades.Step) }).Ticks();
            return powers.Select(power => (At: power * Math.Log(10), Label(power))).Where(tick => IsShown(tick.At));
        }
        double[] round = [.. s_ratios.Select(ratio => Math.Log(ratio)).Where(IsShown)];
        return (round.Length >= 3 ? round : axis.Ticks()).Select(at => (at, Display.Number(Math.Exp(at))));

        bool IsShown(double at) => at >= axis.Low && at <= axis.High;

        static string Label(double power) => Math.Abs(power) <= 3 ? Display.Number(Math.Pow(10, power)) : Display.PowerOfTen((int)power);
    }
}
