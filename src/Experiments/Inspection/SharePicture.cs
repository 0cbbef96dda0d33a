using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Inspection;

/// <summary>A bar for each node, as long as it has rows, in the colours of their classes.</summary>
internal static class SharePicture
{
    private const double Left = 112, Width = 480, Top = 64, RowHeight = 22;
    private const int Colours = 8;

    /// <summary>The picture as SVG.</summary>
    public static string Svg(string title, IReadOnlyList<NodeShare> shares, IReadOnlyList<string> labels)
    {
        Markup svg = new();
        double scale = Width / shares.Max(share => share.Rows), bottom = Top + RowHeight * shares.Count;
        svg.Add($"<text class=\"name\" x=\"{Left}\" y=\"24\">{title}</text>");
        for (int k = 0; k < Math.Min(labels.Count, Colours); k++)
            svg.Add($"<rect class=\"fill {Colour(k)}\" x=\"{Left + k * Width / Colours}\" y=\"38\" width=\"10\" height=\"10\"/><text x=\"{Left + k * Width / Colours + 14}\" y=\"47\">{Picture.Short(k == Colours - 1 && labels.Count > Colours ? "others" : labels[k], 6)}</text>");
        foreach ((int node, NodeShare share) in shares.Index())
        {
            double x = Left, y = Top + RowHeight * node;
            svg.Add($"<text class=\"label\" text-anchor=\"end\" x=\"{Left - 8}\" y=\"{y + 15}\">{Picture.Short(share.Name, 14)}</text>");
            foreach ((int k, int count) in share.Counts.Index())
            {
                if (count == 0) continue;
                svg.Add($"<rect class=\"fill {Colour(k)}\" x=\"{x}\" y=\"{y + 3}\" width=\"{count * scale}\" height=\"{RowHeight - 6}\"><title>{share.Name}: {count} rows of {labels[k]}</title></rect>");
                x += count * scale;
            }
            svg.Add($"<text class=\"tick\" x=\"{x + 6}\" y=\"{y + 15}\">{share.Rows}</text>");
        }
        return Picture.Whole(Left + Width + 64, bottom + 16, title, $"{shares.Count} nodes with {shares.Min(share => share.Rows)} to {shares.Max(share => share.Rows)} rows each.", svg);
    }

    private static string Colour(int k) => $"c{Math.Min(k, Colours - 1)}";
}
