using System.Globalization;
using System.Text;

namespace Gossip.Runs.Drawing;

/// <summary>
/// A plot of curves over a common x. It works without script: strips over the plot hold
/// the numbers of the nearest point, in the legend's order, shown below while the pointer is on them.
/// </summary>
internal sealed record PlotPanel(string Title, string XName, IReadOnlyList<double> X, IReadOnlyList<Curve> Curves, IAxis Y)
{
    /// <summary>Size in the units of the drawing.</summary>
    public const int Width = 440, Height = 310;

    internal const double Left = 52, Right = 424, Top = 58, Bottom = 262;
    private const int Probes = 48;

    private readonly LinearAxis _x = LinearAxis.Covering(X);

    /// <summary>The x of all points.</summary>
    public IReadOnlyList<double> X
    {
        get;
        init => (field, _x) = (value, LinearAxis.Covering(value));
    } = X;

    /// <summary>The points that are the first of a stage.</summary>
    public IReadOnlyList<int> Stages { get; init; } = [];

    /// <summary>The spans of x that get a band.</summary>
    public IReadOnlyList<Interruption> Interruptions { get; init; } = [];

    /// <summary>Curves between which the plot is shaded, from the lowest to the highest at each x.</summary>
    public IReadOnlyList<Curve> Band { get; init; } = [];

    /// <summary>Whether there is anything to draw.</summary>
    public bool HasPoints => Curves.Any(curve => curve.Values.Any(double.IsFinite));

    /// <summary>What a reader who does not see it should know.</summary>
    public string Description
    {
        get
        {
            IEnumerable<string> told = Curves.Where(c => c.Values.Any(double.IsFinite)).Select(c =>
                $"{c.Name} from {Display.Number(c.Values.First(double.IsFinite))} to {Display.Number(c.Values.Last(double.IsFinite))}");
            string bands = string.Concat(Interruptions.Select(each => $" At {Display.Number(each.From)} s, {each.Words}."));
            return $"{Title}, {Y.Kind}: {string.Join("; ", told.DefaultIfEmpty("no measurements"))}.{bands}";
        }
    }

    /// <summary>Everything within the frame, to stand in an svg element or a group.</summary>
    public Markup Draw()
    {
        Markup svg = new();
        svg.Add($"<text class=\"name\" x=\"{Left}\" y=\"15\">{Title}</text>");
        Legend(svg);
        Y.Draw(svg);
        AxisAcross(svg, _x, XName);
        // an svg of its own cuts off what leaves the frame
        svg.Add($"<svg x=\"{Left - 2}\" y=\"{Top - 2}\" width=\"{Right - Left + 4}\" height=\"{Bottom - Top + 4}\" viewBox=\"{Left - 2} {Top - 2} {Right - Left + 4} {Bottom - Top + 4}\">");
        Mark(svg);
        if (Outline() is [_, ..] outline) svg.Add($"<path class=\"band c0\" d=\"{outline}\"/>");
        foreach (Curve curve in Curves.Reverse())
        {
            string path = Path(curve);
            if (path.Length > 0) svg.Add($"<path class=\"curve {curve.Style}\" fill=\"none\" d=\"{path}\"/>");
        }
        svg.Add($"</svg>");
        if (!HasPoints)
            svg.Add($"<text text-anchor=\"middle\" x=\"{(Left + Right) / 2}\" y=\"{(Top + Bottom) / 2}\">no measurements</text>");
        foreach (Curve curve in Curves.Where(c => c.Style is not ("bound" or "expected")))
        {
            int last = X.Count - 1;
            while (last >= 0 && !Shown(curve, last)) last--;
            if (last >= 0) svg.Add($"<circle class=\"dot {curve.Style}\" cx=\"{Across(X[last])}\" cy=\"{Up(curve.Values[last])}\" r=\"4\"/>");
        }
        Probe(svg);
        return svg;
    }

    private double Across(double x) => Left + _x.Position(x) * (Right - Left);

    private double Up(double value) => Bottom - Y.Position(value) * (Bottom - Top);

    private bool Shown(Curve curve, int k) => double.IsFinite(curve.Values[k]) && Y.Position(curve.Values[k]) <= 1;

    /// <summary>Draws the interruptions and the stages. A band has a least width, and words where there is room.</summary>
    private void Mark(Markup svg)
    {
        const double Narrowest = 3, LineHeight = 13;
        double free = Left;
        foreach (Interruption each in Interruptions.Where(each => each.From <= _x.End))
        {
            double from = Across(each.From), width = Math.Max(Narrowest, Across(Math.Min(each.To, _x.End)) - from);
            svg.Add($"<rect class=\"band c4\" x=\"{from}\" y=\"{Top}\" width=\"{width}\" height=\"{Bottom - Top}\"/>");
            double x = Math.Clamp(from + width / 2 + 4, Left + LineHeight, Right - 2);
            if (x < free) continue;
            string words = each.Words.Length > 32 ? $"…{each.Words[^31..]}" : each.Words;
            // The words keep to the half that the first curve leaves free.
            bool isHigh = Y.Position(Curves[0].Values[Nearest(each.From)]) > 0.5;
            (string anchor, double y) = isHigh ? ("start", Bottom - 10) : ("end", Top + 4);
            if (width > 6.5 * words.Length)
                svg.Add($"<text text-anchor=\"middle\" x=\"{from + width / 2}\" y=\"{(isHigh ? y : y + 10)}\">{words}</text>");
            else
                svg.Add($"<text text-anchor=\"{anchor}\" transform=\"translate({x} {y}) rotate(-90)\">{words}</text>");
            free = x + LineHeight;
        }
        foreach (int x in Stages.Select(k => (int)Math.Round(Across(X[k]))).Distinct())
            svg.Add($"<path class=\"axis stage\" d=\"M{x} {Bottom}v-7\"/>");
    }

    private void Legend(Markup svg)
    {
        double x = Left, y = 31;
        foreach (Curve curve in Curves.Where(c => c.Values.Any(double.IsFinite)))
        {
            double width = 46 + 7.4 * curve.Name.Length;
            if (x > Left && x + width > Width) (x, y) = (Left, y + 14);
            svg.Add($"<path class=\"curve {curve.Style}\" fill=\"none\" d=\"M{x} {y}h22\"/><text x=\"{x + 28}\" y=\"{y + 4}\">{curve.Name}</text>");
            x += width;
        }
    }

    /// <summary>A linear axis under the frame.</summary>
    internal static void AxisAcross(Markup svg, LinearAxis axis, string name, double right = Right)
    {
        svg.Add($"<path class=\"axis\" fill=\"none\" d=\"M{Left} {Bottom}H{right}\"/>");
        foreach (double tick in axis.Ticks())
        {
            double x = Left + axis.Position(tick) * (right - Left);
            svg.Add($"<path class=\"axis\" d=\"M{x} {Bottom}v5\"/><text class=\"tick\" text-anchor=\"middle\" x=\"{x}\" y=\"{Bottom + 20}\">{axis.Label(tick)}</text>");
        }
        svg.Add($"<text text-anchor=\"middle\" x=\"{(Left + right) / 2}\" y=\"{Bottom + 41}\">{name}</text>");
    }

    /// <summary>The curve's path: per half unit of width only the first, lowest, highest and last point; broken where not finite.</summary>
    private string Path(Curve curve)
    {
        StringBuilder path = new();
        bool open = false;
        for (int k = 0; k < X.Count;)
        {
            if (!double.IsFinite(curve.Values[k])) { open &= curve.IsJoined; k++; continue; }
            int column = Column(k), first = k, low = k, high = k;
            for (; k < X.Count && double.IsFinite(curve.Values[k]) && Column(k) == column; k++)
            {
                if (curve.Values[k] < curve.Values[low]) low = k;
                if (curve.Values[k] > curve.Values[high]) high = k;
            }
            foreach (int point in new SortedSet<int> { first, low, high, k - 1 })
            {
                path.Append(CultureInfo.InvariantCulture,
                    $"{(open ? 'L' : 'M')}{Across(X[point]):0.#} {Up(curve.Values[point]):0.#}");
                open = true;
            }
        }
        return path.ToString();

        int Column(int k) => (int)(2 * Across(X[k]));
    }

    /// <summary>The closed path around the <see cref="Band"/>, with one point per unit of width; empty without one.</summary>
    private string Outline()
    {
        if (Band.Count == 0) return "";
        int[] points = [.. Enumerable.Range(0, X.Count).Where(k => Band.All(curve => double.IsFinite(curve.Values[k])))
            .DistinctBy(k => (int)Across(X[k]))];
        IEnumerable<string> upper = points.Select(k => Corner(k, Band.Max(curve => curve.Values[k])));
        IEnumerable<string> lower = points.Reverse().Select(k => Corner(k, Band.Min(curve => curve.Values[k])));
        return points.Length < 2 ? "" : $"M{string.Join('L', upper.Concat(lower))}Z";

        string Corner(int k, double value) => FormattableString.Invariant($"{Across(X[k]):0.#} {Up(value):0.#}");
    }

    private void Probe(Markup svg)
    {
        int[] points = Enumerable.Range(0, Probes)
            .Select(strip => (strip + 0.5) / Probes * _x.End)
            .Select(middle => Nearest(middle))
            .Where(k => k >= 0).Distinct().ToArray();
        for (int p = 0; p < points.Length; p++)
        {
            int k = points[p];
            double x = Across(X[k]);
            double from = p == 0 ? Left : (x + Across(X[points[p - 1]])) / 2;
            double to = p == points.Length - 1 ? Right : (x + Across(X[points[p + 1]])) / 2;
            svg.Add($"<g class=\"probe\"><rect class=\"zone\" fill=\"none\" pointer-events=\"all\" x=\"{from}\" y=\"{Top}\" width=\"{to - from}\" height=\"{Bottom - Top}\"/>");
            svg.Add($"<g class=\"mark\" opacity=\"0\"><rect class=\"cover\" fill=\"none\" x=\"0\" y=\"{Bottom + 26}\" width=\"{Width}\" height=\"{Height - Bottom - 26}\"/>");
            Markup numbers = new();
            foreach (Curve curve in Curves.Where(c => double.IsFinite(c.Values[k])))
                numbers.Add($" · <tspan class=\"{curve.Style}\">{Display.Number(curve.Values[k])}</tspan>");
            svg.Add($"<text class=\"read\" text-anchor=\"middle\" x=\"{(Left + Right) / 2}\" y=\"{Bottom + 41}\">at {Display.Number(X[k])}{numbers}</text><path class=\"axis\" d=\"M{x} {Top}V{Bottom}\"/>");
            foreach (Curve curve in Curves.Where(c => Shown(c, k)))
                svg.Add($"<circle class=\"dot {curve.Style}\" cx=\"{x}\" cy=\"{Up(curve.Values[k])}\" r=\"3.5\"/>");
            svg.Add($"</g></g>");
        }
    }

    /// <summary>The point whose x is nearest, by bisection; −1 where there is none.</summary>
    private int Nearest(double x)
    {
        int low = 0, high = X.Count - 1;
        while (high - low > 1)
        {
            int middle = (low + high) / 2;
            if (X[middle] <= x) low = middle; else high = middle;
        }
        return high < 0 ? -1 : Math.Abs(X[low] - x) <= Math.Abs(X[high] - x) ? low : high;
    }
}
