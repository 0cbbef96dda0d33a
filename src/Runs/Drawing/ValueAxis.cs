using System.Globalization;

namespace Gossip.Runs.Drawing;

/// <summary>A linear axis that holds some values, below zero too, with ticks at 1, 2 or 5 times a power of ten.</summary>
internal sealed record ValueAxis(double Low, double High, double Step) : IAxis
{
    /// <inheritdoc/>
    public string Kind => "linear";

    /// <summary>The axis with zero that shows all of <paramref name="measured"/>, and of <paramref name="bounds"/> what is at most as far beyond as these are apart.</summary>
    public static ValueAxis Covering(IEnumerable<double> measured, IEnumerable<double> bounds)
    {
        double[] all = [.. measured, 0];
        (double low, double high) = (all.Min(), all.Max());
        return Covering([low, high, .. bounds.Where(double.IsFinite).Select(bound => Math.Clamp(bound, 2 * low - high, 2 * high - low))]);
    }

    /// <summary>The axis that shows all of some values.</summary>
    public static ValueAxis Covering(IEnumerable<double> values)
    {
        double[] all = [.. values.Where(double.IsFinite)];
        (double low, double high) = all.Length == 0 ? (0, 1) : (all.Min(), all.Max());
        if (high - low < 1e-9 * Math.Max(Math.Abs(high), 1e-300)) (low, high) = (low - 0.5 * Math.Max(1, Math.Abs(low)), high + 0.5 * Math.Max(1, Math.Abs(high)));
        double power = Math.Pow(10, Math.Floor(Math.Log10((high - low) / 4)));
        double step = power * new[] { 1.0, 2, 5, 10 }.First(m => (high - low) / (m * power) <= 5);
        return new(step * Math.Floor(low / step + 1e-9), step * Math.Ceiling(high / step - 1e-9), step);
    }

    /// <inheritdoc/>
    public double Position(double value) => (value - Low) / (High - Low);

    /// <summary>The values that are labelled.</summary>
    public IEnumerable<double> Ticks()
    {
        for (int k = 0; Low + k * Step <= High + 1e-9 * Step; k++) yield return Math.Abs(Low + k * Step) < 1e-9 * Step ? 0 : Low + k * Step;
    }

    /// <inheritdoc/>
    public void Draw(Markup svg, double right = PlotPanel.Right)
    {
        foreach (double tick in Ticks())
        {
            double y = PlotPanel.Bottom - Position(tick) * (PlotPanel.Bottom - PlotPanel.Top);
            svg.Add($"<path class=\"grid\" d=\"M{PlotPanel.Left} {y}H{right}\"/><text class=\"tick\" text-anchor=\"end\" x=\"{PlotPanel.Left - 8}\" y=\"{y + 4}\">{Label(tick)}</text>");
        }
    }

    /// <summary>Such as −2.5 or 10k.</summary>
    public static string Label(double tick) => Math.Abs(tick) switch
    {
        >= 1e9 => $"{Text(tick / 1e9)}G",
        >= 1e6 => $"{Text(tick / 1e6)}M",
        >= 1e4 => $"{Text(tick / 1e3)}k",
        _ => Text(tick),
    };

    private static string Text(double number) => number.ToString("G4", CultureInfo.InvariantCulture).Replace("-", "−", StringComparison.Ordinal);
}
