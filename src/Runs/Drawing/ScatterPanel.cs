namespace Gossip.Runs.Drawing;

/// <summary>Named points on two logarithmic axes, where less is better. A line joins those that no other point beats on both.</summary>
/// <param name="Title">What it shows.</param>
/// <param name="XName">What is to the right.</param>
/// <param name="YName">What is upwards.</param>
/// <param name="Marks">The points, all above zero and finite.</param>
/// <param name="Footnote">What stands below; empty for nothing.</param>
internal sealed record ScatterPanel(string Title, string XName, string YName, IReadOnlyList<ScatterPanel.Mark> Marks, string Footnote)
{
    private const double Width = 820, Left = 84, Right = 800, Top = 40, Bottom = 520;

    /// <summary>How the numbers of the upward axis are written.</summary>
    public Func<double, string> YText { get; init; } = Display.Number;

    public Panel Draw()
    {
        Scale across = new(Marks.Select(mark => mark.X), Left, Right, 0.1), up = new(Marks.Select(mark => mark.Y), Bottom, Top, 0.05);
        Markup svg = new Markup().Add($"<text class=\"name\" x=\"{Left}\" y=\"22\">{Title}</text>");
        foreach (double tick in across.Ticks())
            svg.Add($"<path class=\"grid\" d=\"M{across.At(tick)} {Top}V{Bottom}\"/><text class=\"tick\" text-anchor=\"middle\" x=\"{across.At(tick)}\" y=\"{Bottom + 18}\">{Display.Number(tick)}</text>");
        foreach (double tick in up.Ticks())
            svg.Add($"<path class=\"grid\" d=\"M{Left} {up.At(tick)}H{Right}\"/><text class=\"tick\" text-anchor=\"end\" x=\"{Left - 8}\" y=\"{up.At(tick) + 4}\">{YText(tick)}</text>");
        svg.Add($"<path class=\"axis\" fill=\"none\" d=\"M{Left} {Top}V{Bottom}H{Right}\"/><text class=\"label\" text-anchor=\"middle\" x=\"{(Left + Right) / 2}\" y=\"{Bottom + 40}\">{XName}</text>");
        svg.Add($"<text class=\"label\" text-anchor=\"middle\" transform=\"translate(20 {(Top + Bottom) / 2}) rotate(-90)\">{YName}</text>");
        Mark[] best = [.. Marks.Where(mark => !Marks.Any(other => other.X <= mark.X && other.Y <= mark.Y && (other.X, other.Y) != (mark.X, mark.Y))).OrderBy(mark => mark.X)];
        if (best.Length > 1) svg.Add($"<path class=\"neutral\" fill=\"none\" d=\"M{string.Join('L', best.Select(mark => FormattableString.Invariant($"{across.At(mark.X):0.#} {up.At(mark.Y):0.#}")))}\"/>");
        Point[] places = [.. Marks.Select(mark => new Point(across.At(mark.X), up.At(mark.Y)))];
        foreach ((int k, PointLabels.Label label) in PointLabels.Of(places, [.. Marks.Select(mark => mark.Name)], new(Left + 2, Top), new(Width - 2, Bottom)).Index())
        {
            if (label.Nearest(places[k]) is var end && (end - places[k]).Length > PointLabels.Near) svg.Add($"<path class=\"thread\" d=\"M{places[k].X} {places[k].Y}L{end.X} {end.Y}\"/>");
            double x = Math.Clamp(places[k].X, label.Left, label.Right);
            (string anchor, double at) = x == label.Left ? ("start", x + 2) : x == label.Right ? ("end", x - 2) : ("middle", (label.Left + label.Right) / 2);
            svg.Add($"<text class=\"label\" text-anchor=\"{anchor}\" x=\"{at}\" y=\"{label.Top + 11}\">{Marks[k].Name}</text>");
        }
        foreach ((Mark mark, Point place) in Marks.Zip(places))
            svg.Add($"<circle class=\"dot {mark.Style}\" cx=\"{place.X}\" cy=\"{place.Y}\" r=\"5\"><title>{mark.Name}: {Display.Number(mark.X)}, {YText(mark.Y)}</title></circle>");
        if (Footnote.Length > 0) svg.Add($"<text x=\"{Left}\" y=\"{Bottom + 62}\">{Picture.Short(Footnote, 115)}</text>");
        return new(Width, Bottom + (Footnote.Length > 0 ? 72 : 52), $"{Title}. Nothing beats these in both: {string.Join(", ", best.Select(mark => mark.Name))}.", svg);
    }

    /// <summary>One point, with the classes of its colour.</summary>
    internal sealed record Mark(string Name, string Style, double X, double Y);

    /// <summary>A logarithmic axis between two places on paper, with some room at both ends.</summary>
    private sealed class Scale
    {
        private readonly double _low, _high, _from, _to;

        public Scale(IEnumerable<double> values, double from, double to, double room)
        {
            double[] logs = [.. values.Select(value => Math.Log10(value))];
            double margin = Math.Max(room * (logs.Max() - logs.Min()), (0.7 - logs.Max() + logs.Min()) / 2);
            (_low, _high, _from, _to) = (logs.Min() - margin, logs.Max() + margin, from, to);
        }

        public double At(double value) => _from + (Math.Log10(value) - _low) / (_high - _low) * (_to - _from);

        public IEnumerable<double> Ticks() =>
            from power in Enumerable.Range((int)Math.Floor(_low), (int)(_high - _low) + 2)
            from digit in _high - _low > 3.3 ? [1] : (double[])[1, 2, 5]
            let tick = digit * Math.Pow(10, power)
            where Math.Log10(tick) >= _low && Math.Log10(tick) <= _high
            select tick;
    }
}
