using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Tests.Report;

public sealed class Names_of_points
{
    [Fact]
    public void Cover_neither_each_other_nor_a_point_even_if_points_coincide()
    {
        Random draw = new(1);
        Point[] points = [.. Enumerable.Range(0, 24).Select(k => k < 6 ? new Point(20, 20) : new(300 + 60 * draw.NextDouble(), 200 + 60 * draw.NextDouble()))];
        PointLabels.Label[] labels = PointLabels.Of(points, [.. points.Select((_, k) => $"family:{k}")], new(0, 0), new(700, 480));
        foreach ((int k, PointLabels.Label label) in labels.Index())
        {
            labels.Skip(k + 1).ShouldAllBe(other => other.Left >= label.Right || other.Right <= label.Left || other.Top >= label.Bottom || other.Bottom <= label.Top);
            points.ShouldAllBe(p => p.X < label.Left || p.X > label.Right || p.Y < label.Top || p.Y > label.Bottom);
            Math.Min(label.Left, label.Top).ShouldBeGreaterThanOrEqualTo(0);
        }
    }
}
