using System.Globalization;
using System.Text;
using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Sweeps;

/// <summary>A plot of curves with their bands, each over an x of its own; in the frame of a <see cref="PlotPanel"/>.</summary>
internal sealed class BandPanel
{
    private readonly string _title, _xName;
    private readonly IReadOnlyList<Series> _series;
    private readonly LinearAxis _x;
    private readonly IAxis _y;

    /// <summary>A plot; a logarithmic one is linear after all where something is below zero.</summary>
    /// <param name="title">What stands over it.</param>
    /// <param name="xName">What it is against.</param>
    /// <param name="isLog">Whether it is logarithmic.</param>
    /// <param name="series">The curves.</param>
    /// <param name="end">Where the x-axis ends at the latest.</param>
    /// <param name="shown">All curves that panels next to this one show, so that they have the same axes; null for this panel alone.</param>
    public BandPanel(string title, string xName, bool isLog, IReadOnlyList<Series> series, double end = double.PositiveInfinity, IReadOnlyList<Series>? shown = null)
    {
        (_title, _xName, _series) = (title, xName, [.. series.Select(s => isLog ? s.FromFirstMove() : s)]);
        IReadOnlyList<Series> all = shown is null ? _series : [.. shown.Select(s => isLog ? s.FromFirstMove() : s)];
        _x = LinearAxis.Covering(all.SelectMany(s => s.X).Select(x => Math.Min(x, end)));
        IEnumerable<double> centers = all.SelectMany(s => s.Values.Select(v => v.Center)), ends = all.SelectMany(s => s.Values.SelectMany(v => (double[])[v.Low, v.High]));
        _y = isLog ? IAxis.Covering(centers, ends) : ValueAxis.Covering(centers.Concat(ends));
    }

    /// <summary>Its width in the units of the drawing.</summary>
    public double Width { get; init; } = PlotPanel.Width;

    private double Right => Width - PlotPanel.Width + PlotPanel.Right;

    /// <summary>What a reader who does not see it should know.</summary>
    public string Description => $"{_title}, against {_xName}: {string.Join("; ", _series.Where(s => s.X.Count > 0).Select(s => $"{s.Name} from {Display.Number(s.Values[0].Center)} to {Display.Number(s.Values[^1].Center)} at {Display.Number(s.X[^1])}").DefaultIfEmpty("no measurements"))}.";

    /// <summary>Everything within the frame.</summary>
    public Markup Draw()
    {
        Markup svg = new();
        svg.Add($"<text class=\"name\" x=\"{PlotPanel.Left}\" y=\"32\">{_title}</text>");
        _y.Draw(svg, Right);
        PlotPanel.AxisAcross(svg, _x, _xName, Right);
        svg.Add($"<svg x=\"{PlotPanel.Left - 2}\" y=\"{PlotPanel.Top - 2}\" width=\"{Right - PlotPanel.Left + 4}\" height=\"{PlotPanel.Bottom - PlotPanel.Top + 4}\" viewBox=\"{PlotPanel.Left - 2} {PlotPanel.Top - 2} {Right - PlotPanel.Left + 4} {PlotPanel.Bottom - PlotPanel.Top + 4}\">");
        foreach (Series series in _series.Reverse()) Curve(svg, series);
        svg.Add($"</svg>");
        foreach (Series series in _series.Where(s => s.X.Count > 0 && double.IsFinite(s.Values[^1].Center) && _x.Position(s.X[^1]) <= 1))
            svg.Add($"<circle class=\"dot {series.Style}\" cx=\"{Across(series.X[^1])}\" cy=\"{Up(series.Values[^1].Center)}\" r=\"4\"><title>{series.Name}: {PagePlan.Read(series.Values[^1])} at {Display.Number(series.X[^1])}</title></circle>");
        if (_series.All(s => s.X.Count == 0)) svg.Add($"<text text-anchor=\"middle\" x=\"{(PlotPanel.Left + Right) / 2}\" y=\"{(PlotPanel.Top + PlotPanel.Bottom) / 2}\">no measurements</text>");
        return svg;
    }

    private void Curve(Markup svg, Series series)
    {
        int[] kept = [.. Kept(series)];
        int[] banded = [.. kept.Where(k => double.IsFinite(series.Values[k].Low) && double.IsFinite(series.Values[k].High))];
        if (banded.Length > 1) svg.Add($"<path class=\"band {series.Style}\" d=\"{Line(banded, v => v.High)}{Line(banded.Reverse(), v => v.Low, 'L')}Z\"><title>{series.Name}</title></path>");
        int[] drawn = [.. kept.Where(k => double.IsFinite(series.Values[k].Center))];
        if (drawn.Length > 0) svg.Add($"<path class=\"curve {series.Style}\" fill=\"none\" d=\"{Line(drawn, v => v.Center)}\"><title>{series.Name}</title></path>");

        string Line(IEnumerable<int> points, Func<Estimate, double> of, char first = 'M')
        {
            StringBuilder path = new();
            foreach (int k in points)
            {
                path.Append(CultureInfo.InvariantCulture, $"{first}{Across(series.X[k]):0.#} {Up(of(series.Values[k])):0.#}");
                first = 'L';
            }
            return path.ToString();
        }
    }

    /// <summary>One point per unit of width, and the last.</summary>
    private IEnumerable<int> Kept(Series series)
    {
        double before = double.NegativeInfinity;
        for (int k = 0; k < series.X.Count; k++)
        {
            double x = Across(series.X[k]);
            if (x - before < 1 && k != series.X.Count - 1) continue;
            before = x;
            yield return k;
        }
    }

    private double Across(double x) => PlotPanel.Left + _x.Position(x) * (Right - PlotPanel.Left);

    private double Up(double value) => PlotPanel.Bottom - _y.Position(value) * (PlotPanel.Bottom - PlotPanel.Top);

    /// <summary>A curve with its band.</summary>
    internal sealed record Series(string Name, string Style, IReadOnlyList<double> X, IReadOnlyList<Estimate> Values)
    {
        /// <summary>The same without the zeros of a beginning where nothing has moved yet.</summary>
        public Series FromFirstMove() => Values.TakeWhile(v => v.Center == 0).Count() is var still && still < Values.Count ? this with { X = [.. X.Skip(still)], Values = [.. Values.Skip(still)] } : this;
    }
}
