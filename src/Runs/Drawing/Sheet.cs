namespace Gossip.Runs.Drawing;

/// <summary>Drawings side by side in one picture, row after row, with a common legend over them.</summary>
/// <param name="Title">What the picture is called.</param>
/// <param name="Drawings">All of them, each as wide as the first.</param>
/// <param name="Columns">How many stand in a row.</param>
internal sealed record Sheet(string Title, IReadOnlyList<Panel> Drawings, int Columns)
{
    /// <summary>Room between drawings, and around them.</summary>
    public const double Gap = 20;

    private const double Line = 20, Letter = 7.4;

    /// <summary>Names and styles of curves; none where each drawing has its own.</summary>
    public IReadOnlyList<(string Name, string Style)> Legend { get; init; } = [];

    /// <summary>The width on paper, in millimetres; null for a picture on screens.</summary>
    public double? Millimetres { get; init; }

    /// <summary>The picture. Same drawings, same bytes.</summary>
    public string Svg()
    {
        double gap = Millimetres is null ? Gap : 0, width = Columns * Drawings[0].Width + (Columns + 1) * gap, y = gap;
        Markup inside = new();
        if (Legend.Count > 0) y = Explain(inside, width) + (Millimetres is null ? Gap : 0);
        foreach (Panel[] row in Drawings.Chunk(Columns))
        {
            for (int k = 0; k < row.Length; k++) inside.Add($"<g transform=\"translate({gap + k * (row[k].Width + gap)} {y})\">{row[k].Inside}</g>");
            y += row.Max(drawing => drawing.Height) + gap;
        }
        return Picture.Whole(width, y, Title, string.Join(' ', Drawings.Select(drawing => drawing.Description)), inside, Millimetres);
    }

    /// <summary>Writes the legend, and returns where it ends.</summary>
    private double Explain(Markup svg, double width)
    {
        double left = PlotPanel.Left + (Millimetres is null ? Gap : 0), x = left, y = Line;
        foreach ((string name, string style) in Legend)
        {
            double needed = 46 + Letter * name.Length;
            if (x > left && x + needed > width) (x, y) = (left, y + Line);
            svg.Add($"<path class=\"curve {style}\" fill=\"none\" d=\"M{x} {y - 4}h22\"/><text class=\"label\" x=\"{x + 28}\" y=\"{y}\">{name}</text>");
            x += needed;
        }
        return y;
    }
}
