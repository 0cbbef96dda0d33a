namespace Gossip.Runs.Drawing;

/// <summary>Places the names of points so that no name covers another name or a point. Each takes the nearest free place; a line leads to one that is far.</summary>
internal static class PointLabels
{
    /// <summary>A name that is further from its point needs a line.</summary>
    public const double Near = 8;

    private const double Letter = 6.7, Height = 14, Dot = 5.5;
    private const int Directions = 24, Rings = 40, Passes = 4;

    /// <summary>The box of each name, between two corners.</summary>
    public static Label[] Of(Point[] points, string[] names, Point from, Point to)
    {
        Label?[] labels = new Label?[points.Length];
        Label[] dots = [.. points.Select(p => new Label(p.X - Dot, p.Y - Dot, p.X + Dot, p.Y + Dot))];
        // crowded points choose first; later passes let each choose again, knowing all others
        int[] order = [.. Enumerable.Range(0, points.Length).OrderByDescending(k => points.Count(other => (other - points[k]).Length < 50))];
        for (int pass = 0; pass < Passes; pass++)
            foreach (int k in order)
            {
                (double least, Label best) = (double.PositiveInfinity, default);
                for (int ring = 0; ring < Rings && ring < least; ring++)
                    for (int way = 0; way < Directions; way++)
                    {
                        if (Around(k, 7 + 7 * ring, 2 * Math.PI * way / Directions) is var label && ring + Cost(k, label) is var cost && cost < least) (least, best) = (cost, label);
                    }
                labels[k] = best;
            }
        return [.. labels.Select(label => label!.Value)];

        Label Around(int k, double distance, double angle)
        {
            (double width, double x, double y) = (Letter * names[k].Length + 4, Math.Cos(angle), Math.Sin(angle));
            double left = points[k].X + distance * x + width / 2 * (Math.Clamp(4 * x, -1, 1) - 1), top = points[k].Y + distance * y + Height / 2 * (Math.Clamp(1.5 * y, -1, 1) - 1);
            return new(left, top, left + width, top + Height);
        }

        double Cost(int k, Label label)
        {
            if (label.Left < from.X || label.Top < from.Y || label.Right > to.X || label.Bottom > to.Y) return 1e6;
            double cost = Math.Abs((label.Top + label.Bottom) / 2 - points[k].Y) > Height / 2 ? 0.3 : 0;
            bool hasLine = (label.Nearest(points[k]) - points[k]).Length > Near;
            for (int j = 0; j < points.Length; j++)
            {
                if (j == k) continue;
                if (label.Meets(dots[j])) cost += 1000;
                // a name without a line must not seem to belong to another point
                if (!hasLine && (points[j] - points[k]).Length > 2 && (label.Nearest(points[j]) - points[j]).Length < Near + 2) cost += 2.5;
                if (hasLine && (points[j] - points[k]).Length > 2 * Dot && dots[j].Cuts(points[k], label.Nearest(points[k]))) cost += 4;
                if (labels[j] is not { } other) continue;
                if (label.Meets(other)) cost += 1000;
                if (other.Cuts(points[k], label.Nearest(points[k])) || label.Cuts(points[j], other.Nearest(points[j]))) cost += 8;
            }
            return cost;
        }
    }

    /// <summary>A box on paper.</summary>
    internal readonly record struct Label(double Left, double Top, double Right, double Bottom)
    {
        public Point Nearest(Point to) => new(Math.Clamp(to.X, Left, Right), Math.Clamp(to.Y, Top, Bottom));

        public bool Meets(Label other) => Left < other.Right && other.Left < Right && Top < other.Bottom && other.Top < Bottom;

        /// <summary>Whether a line passes through it.</summary>
        public bool Cuts(Point from, Point to)
        {
            for (int step = 0; step <= 16; step++)
                if (from + step / 16.0 * (to - from) is var on && Nearest(on) == on) return true;
            return false;
        }
    }
}
