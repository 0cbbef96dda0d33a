using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Sweeps;

/// <summary>Bars from zero to estimates, with whiskers for their bands.</summary>
internal sealed record BarPanel(string Title, string XName, IReadOnlyList<BarPanel.Bar> Bars)
{
    /// <summary>Its width in the units of the drawing.</summary>
    public const int Width = PlotPanel.Width;

    private const double Right = 424, Top = 46, RowHeight = 26, RoomForNumber = 70, Letter = 6.6;
    private const int MostLetters = 32;

    /// <summary>The bars of other panels, whose axis this one shares.</summary>
    public IReadOnlyList<Bar> Beside { get; init; } = [];

    /// <summary>Its height.</summary>
    public double Height => Bottom + 48;

    /// <summary>What a reader who does not see it should know.</summary>
    public string Description => $"{Title}, {XName}: {string.Join("; ", Bars.Select(b => $"{b.Name} {PagePlan.Read(b.Value)}"))}.";

    private double Bottom => Top + RowHeight * Bars.Count;

    private double Left { get; } = Math.Max(112, 12 + Letter * Math.Min(MostLetters, Bars.Select(bar => bar.Name.Length).DefaultIfEmpty().Max()));

    /// <summary>Everything within the frame.</summary>
    public Markup Draw()
    {
        Markup svg = new();
        double[] values = [.. Bars.Concat(Beside).SelectMany(b => (double[])[b.Value.Center, b.Value.Low, b.Value.High])];
        bool hasLength = values.Any(value => double.IsFinite(value) && value != 0);
        ValueAxis x = ValueAxis.Covering(hasLength ? [0, .. values] : [0, 1]);
        svg.Add($"<text class=\"name\" x=\"{Math.Min(Left, Math.Max(0, Width - 8.2 * Title.Length))}\" y=\"28\">{Title}</text>");
        foreach (double tick in hasLength ? x.Ticks() : [0])
            svg.Add($"<path class=\"grid\" d=\"M{At(tick)} {Top}V{Bottom}\"/><text class=\"tick\" text-anchor=\"middle\" x=\"{At(tick)}\" y=\"{Bottom + 18}\">{ValueAxis.Label(tick)}</text>");
        for (int k = 0; k < Bars.Count; k++)
        {
            (string name, string style, Estimate value, string note) = Bars[k];
            double y = Top + RowHeight * k, middle = y + RowHeight / 2;
            svg.Add($"<text class=\"label\" text-anchor=\"end\" x=\"{Left - 8}\" y=\"{middle + 4}\">{Picture.Short(name, MostLetters)}</text>");
            if (!double.IsFinite(value.Center))
            {
                svg.Add($"<text x=\"{Left + 6}\" y=\"{middle + 4}\">{(double.IsNaN(value.Center) ? "–" : "not reached")}{note}</text>");
                continue;
            }
            svg.Add($"<rect class=\"fill {style}\" x=\"{At(Math.Min(0, value.Center))}\" y=\"{y + 4}\" width=\"{Math.Abs(At(value.Center) - At(0))}\" height=\"{RowHeight - 8}\" rx=\"2\"><title>{name}: {PagePlan.Read(value)}{note}</title></rect>");
            double start = At(Math.Min(0, double.IsFinite(value.Low) ? Math.Min(value.Center, value.Low) : value.Center));
            double end = At(Math.Max(0, double.IsFinite(value.High) ? Math.Max(value.Center, value.High) : value.Center));
            if (end < Right - RoomForNumber) svg.Add($"<text class=\"tick\" x=\"{end + 6}\" y=\"{middle + 4}\">{Display.Number(value.Center)}</text>");
            else if (start > Left + RoomForNumber) svg.Add($"<text class=\"tick\" text-anchor=\"end\" x=\"{start - 6}\" y=\"{middle + 4}\">{Display.Number(value.Center)}</text>");
            else svg.Add($"<text class=\"inside\" x=\"{At(0) + 6}\" y=\"{middle + 4}\">{Display.Number(value.Center)}</text>");
            if (double.IsFinite(value.Low) && double.IsFinite(value.High) && value.High > value.Low)
                svg.Add($"<path class=\"whisker\" d=\"M{At(value.Low)} {middle}H{At(value.High)}M{At(value.Low)} {middle - 4}v8M{At(value.High)} {middle - 4}v8\"/>");
        }
        svg.Add($"<path class=\"axis\" d=\"M{At(0)} {Top}V{Bottom}\"/><text text-anchor=\"middle\" x=\"{(Left + Right) / 2}\" y=\"{Bottom + 38}\">{XName}</text>");
        return svg;

        double At(double value) => Left + x.Position(value) * (Right - Left);
    }

    /// <summary>A bar.</summary>
    internal sealed record Bar(string Name, string Style, Estimate Value, string Note);
}
