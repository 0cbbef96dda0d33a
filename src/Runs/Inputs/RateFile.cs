using Gossip.Core;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Runs.Inputs;

/// <summary>Rates from a file: an edge list with a rate on every line, or a plan.</summary>
internal static class RateFile
{
    /// <summary>Reads rates for the edges of <paramref name="graph"/>: exactly these.</summary>
    public static RatedGraph Read(string path, Graph graph)
    {
        if (!IsPlan(path)) return GraphFile.ReadRates(path, graph);
        Plan plan = PlanFile.Read(path);
        Graph planned = plan.Program.Graph;
        bool mayGoByPosition = (planned.Names.IsEmpty || graph.Names.IsEmpty) && planned.Nodes == graph.Nodes && planned.Edges.SequenceEqual(graph.Edges);
        RatedGraph? byName = planned.Names.IsEmpty ? null : plan.Rated.On(graph);
        RatedGraph? found = byName ?? (mayGoByPosition ? new(graph, plan.Rated.Rates) : null);
        return found ?? throw InputException.At(path, $"a plan for another graph ({planned.Name}: {planned.Nodes} nodes, {planned.Edges.Length} edges)",
            $"a plan for {graph.Name} ({graph.Nodes} nodes, {graph.Edges.Length} edges)");
    }

    /// <summary>A note where a plan without names meets nodes whose names are numbers in another order; else null.</summary>
    internal static string? Doubt(string path, Graph graph)
    {
        bool isShuffled = graph.Names.ToHashSet().SetEquals(Enumerable.Range(0, graph.Nodes).Select(node => $"{node}"));
        return isShuffled && File.Exists(path) && IsPlan(path) && PlanFile.Read(path).Program.Graph.Names.IsEmpty
            ? $"{Path.GetFileName(path)} has no names, so its rates go by the order of the nodes in {graph.Name}, not by their labels"
            : null;
    }

    /// <summary>Whether the first character that is no blank opens a JSON object.</summary>
    private static bool IsPlan(string path)
    {
        using StreamReader text = InputFile.OpenText(path, "rates");
        int next;
        while ((next = text.Read()) >= 0)
            if (!char.IsWhiteSpace((char)next)) return next == '{';
        return false;
    }
}
