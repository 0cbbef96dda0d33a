using System.Text;
using Gossip.Core;
using Gossip.Runs.Drawing;
using Gossip.Topology;

namespace Gossip.Experiments.Listing;

/// <summary>All graph families with a picture and numbers each, for a terminal or as one drawing.</summary>
internal static class GraphGallery
{
    /// <summary>The name by which <c>gossip list</c> knows it.</summary>
    public const string Name = "graphs";

    private const int Lines = 4, Letters = 8, Width = 250, Middle = 104, Radius = 68, Colours = 4;

    private static readonly int[] s_columnEnds = [42, 90, 150, 196, 236];

    /// <summary>A table. Each picture is the adjacency matrix of the first example, in braille dots.</summary>
    public static string Text()
    {
        StringBuilder text = new($"{"",Letters}  {Row("", GraphSample.Columns)}\n");
        foreach ((Entry family, GraphSample[] samples) in GraphSample.All())
        {
            string[] lines = [family.Name, $"  {family.Meaning}", .. samples.Select(sample => Row(sample.Graph.Name, sample.Numbers) + (sample.File.Rounds is { } rounds ? $"   {Cycle(rounds)}" : ""))];
            for (int line = 0; line < Math.Max(Lines, lines.Length); line++)
                text.Append($"{(samples.Length > 0 && line < Lines ? Dots(samples[0].Graph, line) : ""),-Letters}  {lines.ElementAtOrDefault(line)}".TrimEnd()).Append('\n');
            text.Append('\n');
        }
        return text.Append("""
            Degree: the most neighbours of a node, or the most in one round. λ₂: at rate 1 on every edge, or at the mean weights of the rounds.
            T: a run's exchanges are proportional to it. B: the busiest node's time on exchanges for each gradient, at the smallest rates that converge.
            'gossip graph NAME' shows more of one graph.

            """).ToString();

        static string Row(string name, string[] cells) => $"  {name,-28}{string.Concat(cells.Select(cell => $"{cell,9}"))}";
    }

    /// <summary>The drawing. Edges of rounds have the colour of the first round that uses them.</summary>
    public static string Svg() => new Sheet("Graph families", [.. GraphSample.All().Where(each => each.Samples.Length > 0).Select(each => Tile(each.Family, each.Samples))], 4).Svg();

    private static string Cycle(MixingRounds rounds) => $"{rounds.Count} {(rounds.IsDirected ? "directed " : "")}{(rounds.Count == 1 ? "round" : "rounds")}{(rounds.Left == 0 ? ", exact" : "")}";

    private static string Dots(Graph graph, int line)
    {
        ReadOnlySpan<int> bits = [0x01, 0x08, 0x02, 0x10, 0x04, 0x20, 0x40, 0x80];
        char[] cells = [.. Enumerable.Repeat('\u2800', Letters)];
        foreach (Edge edge in graph.Edges)
            foreach ((int i, int j) in ((int, int)[])[(Dot(edge.I), Dot(edge.J)), (Dot(edge.J), Dot(edge.I))])
                if (i / 4 == line) cells[j / 2] |= (char)bits[i % 4 * 2 + j % 2];
        return new(cells);

        int Dot(int node) => node * 2 * Letters / Math.Max(2 * Letters, graph.Nodes);
    }

    private static Panel Tile(Entry family, GraphSample[] samples)
    {
        (Graph graph, MixingRounds? rounds) = (samples[0].Graph, samples[0].File.Rounds);
        Point[] places = Places(graph, onCircle: rounds is not null || 2 * graph.Edges.Length >= 6.5 * graph.Nodes && Enumerable.Range(0, graph.Nodes).All(i => graph.Degree(i) == graph.Degree(0)));
        Markup svg = new Markup().Add($"<text class=\"name\" text-anchor=\"middle\" x=\"{Width / 2}\" y=\"18\">{graph.Name}</text>");
        Edge[][] turns = rounds is null ? [] : [.. Enumerable.Range(0, Math.Min(Colours, rounds.Count)).Select(t => rounds.Pairs(t).ToArray())];
        foreach (IGrouping<int, Edge> edges in graph.Edges.GroupBy(edge => Array.FindIndex(turns, turn => turn.Contains(edge))).OrderBy(edges => edges.Key))
            svg.Add($"<path class=\"{(edges.Key < 0 ? "thread" : $"c{edges.Key}")}\" stroke-width=\"1.3\" d=\"{string.Concat(edges.Select(e => FormattableString.Invariant($"M{places[e.I].X:0.#} {places[e.I].Y:0.#}L{places[e.J].X:0.#} {places[e.J].Y:0.#}")))}\"/>");
        foreach (Point place in places) svg.Add($"<circle class=\"node plain\" cx=\"{place.X}\" cy=\"{place.Y}\" r=\"3.5\"/>");
        foreach ((int row, string[] cells) in samples.Take(2).Select(sample => sample.Numbers).Prepend(GraphSample.Columns).Index())
            foreach ((int column, string cell) in cells.Index())
                svg.Add($"<text class=\"{(row == 0 ? "tick" : "tick label")}\" text-anchor=\"end\" x=\"{s_columnEnds[column]}\" y=\"{Middle + Radius + 24 + 15 * row}\">{cell}</text>");
        return new(Width, Middle + Radius + 62, $"{family.Name}: {family.Meaning}.", svg);
    }

    private static Point[] Places(Graph graph, bool onCircle)
    {
        Point[] places = onCircle ? [.. Enumerable.Range(0, graph.Nodes).Select(i => new Point(Math.Sin(2 * Math.PI * i / graph.Nodes), -Math.Cos(2 * Math.PI * i / graph.Nodes)))] : StressLayout.Of(graph);
        Point low = new(places.Min(p => p.X), places.Min(p => p.Y)), size = new Point(places.Max(p => p.X), places.Max(p => p.Y)) - low;
        double scale = Math.Min((Width - 40) / size.X, 2 * Radius / size.Y);
        return [.. places.Select(p => new Point(Width / 2, Middle) + scale * (p - low - 0.5 * size))];
    }
}
