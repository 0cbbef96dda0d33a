using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Topology;

namespace Gossip.Experiments.Inputs;

/// <summary>The measurements that <c>links.latencies</c> names. They may cover more pairs than the graph links, so one table serves many graphs.</summary>
internal static class MeasuredNetwork
{
    /// <summary>Whether the key names a table, a matrix or a graph file, and not bare lines <c>i j time</c>, whose times are in gradients.</summary>
    public static bool IsNamedBy(Experiment experiment)
    {
        if (experiment.Links.Latencies is null or LinkSettings.OfGraph)
            return false;
        string path = experiment.Locate(experiment.Links.Latencies);
        if (Path.GetExtension(path).ToLowerInvariant() is ".xlsx" or ".npy")
            return true;
        string? first = InputFile
            .Lines(path, "the times of links")
            .Select(line => line.Split('#')[0])
            .FirstOrDefault(line => line.Any(char.IsLetterOrDigit));
        return first is not null
            && !IsBare(first.Split((char[])[' ', '\t', ','], StringSplitOptions.RemoveEmptyEntries))
            && !IsBare(LineCells.Of(first));

        static bool IsBare(string[] cells) => cells is [not "", _, var time] && double.TryParse(time, CultureInfo.InvariantCulture, out _);
    }

    /// <summary>The measurements of a graph's edges. Nodes are matched by name if both have names, and else in their order.</summary>
    public static GraphFile On(Experiment experiment, Graph graph)
    {
        string path = experiment.Locate(experiment.Links.Latencies!);
        GraphFile table = Read(path);
        Graph measured = table.Graph;
        bool isByName = !graph.Names.IsEmpty && !measured.Names.IsEmpty;
        if (!isByName && measured.Nodes != graph.Nodes)
            throw InputException.At(
                path,
                $"{measured.Nodes} nodes",
                $"the {graph.Nodes} nodes of {graph.Name}, or a graph file that names some of them"
            );
        int[] nodes = [.. Enumerable.Range(0, graph.Nodes).Select(node => isByName ? Find(graph.NameOf(node)) : node)];
        Graph placed = new(graph.Nodes, graph.Edges, measured.Name)
        {
            Places = measured.Places.IsEmpty ? [] : [.. nodes.Select(node => measured.Places[node])],
        };
        return table.On(placed, [.. graph.Edges.Select(edge => EdgeOf(nodes[edge.I], nodes[edge.J]))]);

        int Find(string name) =>
            measured.Find(name) is >= 0 and var node
                ? node
                : throw InputException.At(path, $"no node {name}", $"all nodes of {graph.Name}{Nearest.Hint(name, measured.Names)}");

        int EdgeOf(int i, int j) =>
            measured.IndexOf(i, j) is >= 0 and var e
                ? e
                : throw InputException.At(
                    path,
                    $"no link {measured.NameOf(i)} - {measured.NameOf(j)}",
                    $"a measurement for each edge of {graph.Name}, or a graph without that edge"
                );
    }

    private static GraphFile Read(string path)
    {
        GraphFile table = GraphFile.Read(path, isPart: true);
        if (new LinkTimes(table, bytes: 0).IsMeasured || table.Milliseconds() is not null)
            return table;
        table = GraphFile.Read(path, new(Weight: LinkWeight.Time), isPart: true);
        return table with
        {
            Notes = [.. table.Notes, $"{table.Graph.Name}: its numbers have no name, and are read as round trips in milliseconds"],
        };
    }
}
