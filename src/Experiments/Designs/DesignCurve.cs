using Gossip.Core;
using Gossip.Runs.Drawing;
using Gossip.Sdp.Design;

namespace Gossip.Experiments.Designs;

/// <summary>What money buys: designs for smaller limits, by their price. Without prices, or where only the links are limited, by their number.</summary>
internal sealed class DesignCurve
{
    private const int Smaller = 8;

    private readonly DesignProblem _problem;
    private readonly double _bound;

    private DesignCurve(DesignProblem problem, double bound, IEnumerable<Point> points)
    {
        (_problem, _bound) = (problem, bound);
        List<Point> worth = [];
        foreach (Point point in points.OrderBy(Spent))
            if (worth.Count == 0 || problem.Burden(point.Value) < problem.Burden(worth[^1].Value) * (1 - 1e-6)) worth.Add(point);
        Points = worth;
    }

    /// <summary>The designs, the cheapest first; none is dearer and no better than another.</summary>
    public IReadOnlyList<Point> Points { get; }

    /// <summary>Designs below one that was found, each with an eighth of the steps. Limits that no network keeps are left out.</summary>
    public static DesignCurve Of(DesignProblem problem, LinkDesign design, DesignOptions options)
    {
        List<Point> points = [PointOf(design)];
        bool isPriced = IsPriced(problem);
        double least = isPriced ? LinkDesigner.LeastPrice(problem) : Math.Max(problem.Kept.Length, problem.Nodes - 1), most = isPriced ? points[0].Price!.Value : points[0].Links;
        // most happens near the tree
        foreach (double limit in Enumerable.Range(0, Smaller).Select(k => least + (most - least) * Math.Pow((double)k / Smaller, 1.5)).Select(limit => isPriced ? limit : Math.Round(limit)).Distinct())
        {
            if (options.Stop.IsCancellationRequested) break;
            options.Told?.Invoke($"the curve, {(isPriced ? "price" : "links")} {Display.Number(limit)}");
            try
            {
                points.Add(PointOf(LinkDesigner.Solve(isPriced ? problem with { Price = limit } : problem with { Links = (int)limit }, options with { Steps = options.Steps / Smaller, Compares = false, Told = null })));
            }
            catch (InputException)
            {
                // too tight
            }
        }
        return new(problem, design.Plan.Design!.Bound, points);

        Point PointOf(LinkDesign found) => new(found.Plan.Rated.Rates.Length, problem.Candidates.HasPrices ? problem.PriceOf(found.Plan.Program.Graph.Edges) : null, found.Plan.Value);
    }

    /// <summary>The picture.</summary>
    public string Svg()
    {
        string name = DesignFiles.NameOf(_problem.Objective), across = !IsPriced(_problem) ? "links" : _problem.Candidates.Model is null ? "price of the new links" : "length of the new links";
        (LinearAxis x, IAxis y) = (LinearAxis.Covering(Points.Select(Spent)), IAxis.Covering(Points.Select(point => point.Value).Append(_bound), []));
        Markup svg = new Markup().Add($"<text class=\"name\" x=\"{PlotPanel.Left}\" y=\"28\">{name}</text>");
        y.Draw(svg);
        PlotPanel.AxisAcross(svg, x, across);
        svg.Add($"<path class=\"curve bound\" d=\"M{PlotPanel.Left} {Up(_bound)}H{PlotPanel.Right}\"/><text x=\"{PlotPanel.Left + 6}\" y=\"{Up(_bound) - 6}\">bound for any links</text>");
        svg.Add($"<path class=\"curve c0\" fill=\"none\" d=\"M{string.Join('L', Points.Select(point => FormattableString.Invariant($"{At(point):0.#} {Up(point.Value):0.#}")))}\"/>");
        foreach (Point point in Points) svg.Add($"<circle class=\"dot c0\" cx=\"{At(point)}\" cy=\"{Up(point.Value)}\" r=\"4\"><title>{Words(point)}</title></circle>");
        return Picture.Whole(PlotPanel.Width, PlotPanel.Height, $"{name} by {across}", $"{string.Join("; ", Points.Select(Words))}.", svg);

        double At(Point point) => PlotPanel.Left + x.Position(Spent(point)) * (PlotPanel.Right - PlotPanel.Left);
        double Up(double value) => PlotPanel.Bottom - y.Position(value) * (PlotPanel.Bottom - PlotPanel.Top);
        string Words(Point point) => $"{point.Links} links{(point.Price is { } price ? $" for {Display.Number(price)}" : "")}: {Display.Number(point.Value)}";
    }

    private static bool IsPriced(DesignProblem problem) => double.IsFinite(problem.Price) || !problem.Candidates.Prices.IsEmpty;

    private double Spent(Point point) => IsPriced(_problem) ? point.Price!.Value : point.Links;

    /// <summary>One design.</summary>
    /// <param name="Links">Its number of links.</param>
    /// <param name="Price">What the new ones cost; null without prices.</param>
    /// <param name="Value">What it achieves.</param>
    public sealed record Point(int Links, double? Price, double Value);
}
