using Gossip.Topology;

namespace Gossip.Runs.Drawing;

/// <summary>
/// Draws graphs: an edge's width is proportional to its rate (so the ink of an edge is its rate times its length),
/// a node's shade tells its error. The same input gives the same bytes.
/// </summary>
internal static class GraphDrawing
{
    private const double Widest = 720, WidestOfPair = 560;

    /// <summary>A graph as it is, without rates.</summary>
    public static string Svg(Graph graph) => Whole(graph.Name, [new(graph, null, null, "", 0, [], new GraphPlan(graph, Widest))]);

    /// <summary>A graph with its rates and, where given, an error ≥ 0 for each node.</summary>
    public static string Svg(RatedGraph rated, IReadOnlyList<double>? errors = null) =>
        Whole(rated.Graph.Name, [Sheet(rated, errors)]);

    /// <summary>A graph with its rates, each node at its place; one without a place stands between its neighbours.</summary>
    public static string Map(RatedGraph rated)
    {
        GraphPlan plan = new(rated.Graph, Widest, isMap: true);
        return Whole(rated.Graph.Name, [new(rated.Graph, rated, null, "", GraphSheet.WidthPerRate(plan, rated), GraphSheet.SamplesOf(rated.Rates), plan)]);
    }

    /// <summary>Two plans for one graph, such as uniform and optimal rates, in the same places and on one scale of widths.</summary>
    public static string SideBySide(RatedGraph left, string leftCaption, RatedGraph right, string rightCaption)
    {
        if (!left.Graph.Edges.SequenceEqual(right.Graph.Edges) || left.Graph.Nodes != right.Graph.Nodes)
            throw new ArgumentException("two plans side by side need one graph");
        GraphPlan plan = new(left.Graph, WidestOfPair);
        double scale = Math.Min(GraphSheet.WidthPerRate(plan, left), GraphSheet.WidthPerRate(plan, right));
        double[] samples = GraphSheet.SamplesOf([.. left.Rates, .. right.Rates]);
        return Whole(left.Graph.Name,
            [new(left.Graph, left, null, leftCaption, scale, samples, plan), new(right.Graph, right, null, rightCaption, scale, samples, plan)]);
    }

    /// <summary>Networks on the same nodes with their captions, on one scale of widths; on maps where the nodes have places. Links that the first lacks have a colour.</summary>
    public static string Networks(IReadOnlyList<(RatedGraph Rated, string Caption)> all)
    {
        Graph first = all[0].Rated.Graph;
        bool isMap = first.Places.Any(place => place.IsKnown);
        GraphPlan[] plans = [.. all.Select(one => new GraphPlan(one.Rated.Graph, all.Count > 1 ? WidestOfPair : Widest, isMap, like: isMap ? first : AlternatingGraphs.Union(all.Select(each => each.Rated.Graph))))];
        // the nodes of a map are small, and its links long
        double scale = (isMap && all.Count > 1 ? 2 : 1) * plans.Zip(all, (plan, one) => GraphSheet.WidthPerRate(plan, one.Rated)).Min();
        double[] samples = GraphSheet.SamplesOf([.. all.SelectMany(one => one.Rated.Rates)]);
        return Whole(all[^1].Caption, [.. plans.Zip(all, (plan, one) => new GraphSheet(one.Rated.Graph, one.Rated, null, one.Caption, scale, samples, plan) { Marked = one.Rated.Graph.Edges.Except(first.Edges).ToHashSet() })]);
    }

    /// <summary>The drawing of <see cref="Svg(RatedGraph, IReadOnlyList{double}?)"/>, to stand in a page that has the style.</summary>
    internal static Markup ForPage(RatedGraph rated, IReadOnlyList<double>? errors) => Sheet(rated, errors).ForPage();

    private static GraphSheet Sheet(RatedGraph rated, IReadOnlyList<double>? errors)
    {
        if (errors is not null && errors.Count != rated.Graph.Nodes)
            throw new ArgumentException($"{errors.Count} errors for {rated.Graph.Nodes} nodes");
        GraphPlan plan = new(rated.Graph, Widest);
        return new(rated.Graph, rated, errors, "", GraphSheet.WidthPerRate(plan, rated), GraphSheet.SamplesOf(rated.Rates), plan);
    }

    private static string Whole(string title, GraphSheet[] sheets)
    {
        double width = sheets.Max(sheet => sheet.Plan.Width);
        Markup inside = new();
        for (int k = 0; k < sheets.Length; k++) inside.Add($"<g transform=\"translate({k * width} 0)\">{sheets[k].Draw()}</g>");
        return Picture.Whole(width * sheets.Length, sheets.Max(s => s.Height), title, string.Join(' ', sheets.Select(s => s.Description)), inside);
    }
}
