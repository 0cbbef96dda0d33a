using System.Globalization;
using System.Text;
using Gossip.Runs.Drawing;
using Gossip.Sdp;
using Gossip.Sdp.Design;
using Gossip.Topology;
using Gossip.Topology.Files;

namespace Gossip.Experiments.Designs;

/// <summary>Designed links as an edge list and as a picture.</summary>
internal static class DesignFiles
{
    /// <summary>Lines <c>i j rate time</c>; a table with a header where nodes have names. Times are in gradients; a comment has the milliseconds of a <paramref name="gradient"/>.</summary>
    public static string Links(RatedGraph rated, Candidates candidates, double? gradient = null, bool isNamed = true)
    {
        Graph graph = rated.Graph;
        isNamed &= !graph.Names.IsEmpty;
        StringBuilder text = new(gradient is { } ms ? FormattableString.Invariant($"# times in gradients of {ms:G6} ms\n") : "");
        text.Append(isNamed ? "source,target,rate,time\n" : "# i j rate time\n");
        foreach ((int e, Edge link) in graph.Edges.Index())
        {
            string ends = isNamed ? $"{LineCells.Quoted(graph.Names[link.I])},{LineCells.Quoted(graph.Names[link.J])}" : $"{link.I} {link.J}";
            text.AppendJoin(isNamed ? ',' : ' ', ends, rated.Rates[e].ToString("R", CultureInfo.InvariantCulture), candidates.Time(link).ToString("R", CultureInfo.InvariantCulture)).Append('\n');
        }
        return text.ToString();
    }

    /// <summary>The design, beside today's links where there are some.</summary>
    public static string Picture(LinkDesign design)
    {
        IEnumerable<Rival> shown = design.Rivals.Where(rival => rival.Name == Rival.Own).Append(Rival.Of(design.Plan));
        return GraphDrawing.Networks([.. shown.Select(one => (one.Rated, $"{one.Name} ({one.Rated.Rates.Length}): {NameOf(design.Plan.Program.Objective)} {Display.Number(one.Value)}{(one.Name != Rival.Own && shown.Count() > 1 ? "; new links in blue" : "")}"))]);
    }

    /// <summary>What the value of an objective is called.</summary>
    public static string NameOf(RateObjective objective) => objective switch
    {
        RateObjective.Time => "busiest node",
        RateObjective.Communications => "total load",
        RateObjective.Connectivity => "λ₂",
        _ => "resistance",
    };
}
