using System.Globalization;
using System.Text;

namespace Gossip.Benchmarks.Torch;

/// <summary>A plain line chart as SVG.</summary>
internal static class Picture
{
    private const double Left = 60, Right = 520, Top = 40, Bottom = 320;
    private static readonly string[] Colours = ["#1d5fd1", "#b45309", "#0b7a6f", "#7442c8", "#b42318", "#566273", "#111111"];

    public static void Write(string path, string title, string xName, double[] x, IReadOnlyList<(string Name, double[] Values)> curves)
    {
        StringBuilder svg = new();
        double high = curves.Max(c => c.Values.Where(double.IsFinite).DefaultIfEmpty(1).Max()), end = x[^1];
        double step = Math.Pow(10, Math.Floor(Math.Log10(high))) / (high / Math.Pow(10, Math.Floor(Math.Log10(high))) < 3 ? 4 : 2), top = Math.Ceiling(high / step) * step;
        Add($"<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 700 370\" font-family=\"system-ui,sans-serif\" font-size=\"12\" role=\"img\"><title>{title}</title>");
        Add($"<rect width=\"700\" height=\"370\" fill=\"#fff\"/><text x=\"{Left}\" y=\"22\" font-size=\"14\" font-weight=\"600\">{title}</text>");
        for (double y = 0; y <= top * 1.0001; y += step)
            Add($"<path d=\"M{Left} {Up(y):0.#}H{Right}\" stroke=\"#e6ebf0\"/><text x=\"{Left - 8}\" y=\"{Up(y) + 4:0.#}\" text-anchor=\"end\">{y:G3}</text>");
        for (int k = 0; k <= 5; k++) Add($"<text x=\"{Left + k * (Right - Left) / 5:0.#}\" y=\"{Bottom + 18}\" text-anchor=\"middle\">{end * k / 5:G3}</text>");
        Add($"<text x=\"{(Left + Right) / 2}\" y=\"{Bottom + 40}\" text-anchor=\"middle\">{xName}</text>");
        for (int c = 0; c < curves.Count; c++)
        {
            string points = string.Join(' ', x.Zip(curves[c].Values).Where(p => double.IsFinite(p.Second)).Select(p => FormattableString.Invariant($"{Left + p.First / end * (Right - Left):0.#},{Up(p.Second):0.#}")));
            string colour = Colours[c % Colours.Length];
            Add($"<polyline fill=\"none\" stroke=\"{colour}\" stroke-width=\"2\" points=\"{points}\"/>");
            Add($"<path d=\"M{Right + 16} {Top + 20 * c}h20\" stroke=\"{colour}\" stroke-width=\"2\"/><text x=\"{Right + 42}\" y=\"{Top + 20 * c + 4}\">{curves[c].Name}</text>");
        }
        Add($"</svg>\n");
        File.WriteAllText(path, svg.ToString());

        double Up(double y) => Bottom - y / top * (Bottom - Top);

        void Add(FormattableString text) => svg.Append(text.ToString(CultureInfo.InvariantCulture));
    }
}
