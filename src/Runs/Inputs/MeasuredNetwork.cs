using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Topology;
using Gossip.Topology.Files;

namespace Gossip.Runs.Inputs;

/// <summary>The measurements that <c>links.latencies</c> names. They may cover more pairs than the graph links, so one table serves many graphs.</summary>
internal static class MeasuredNetwork
{
    private const int MostNamed = 16;

    /// <summary>Whether the key names a table, a matrix or a graph file, and not bare lines <c>i j time</c>, whose times are in gradients.</summary>
    public static bool IsNamedBy(Experiment experiment)
    {
        if (experiment.Links.Latencies is null or LinkSettings.OfGraph)
            return false;
        string path = experiment.Locate(experiment.Links.Latencies);
        if (Path.GetExtension(path).ToLowerInvariant() is ".xlsx" or ".npy")
            return true;
        string[] lines =
        [
            .. InputFile
                .Lines(path, "the times of links")
                .Select(line => line.Split('#')[0])
                .Where(line => line.Any(char.IsLetterOrDigit))
                .Take(4),
        ];
        string[][] rows = [.. lines.Select(line => line.Split((char[])[' ', '\t', ','], StringSplitOptions.RemoveEmptyEntries))];
        // Bare lines never have the time 0, which ends a matrix of three sites.
        bool isSmallMatrix =
            rows is [_, _, [_, _, var last]] && double.TryParse(last, CultureInfo.InvariantCulture, out double corner) && corner == 0;
        return isSmallMatrix || (lines.Length > 0 && !IsBare(rows[0]) && !IsBare(LineCells.Of(lines[0])));

        static bool IsBare(string[] cells) => cells is [not "", _, var time] && double.TryParse(time, CultureInfo.InvariantCulture, out _);
    }

    /// <summary>A graph with the measurements of its edges as its <see cref="GraphFile.Table"/>. Nodes without names take the table's, in their order.</summary>
    public static GraphFile Attach(Experiment experiment, GraphFile file)
    {
        string path = experiment.Locate(experiment.Links.Latencies!);
        GraphFile table = Read(
            path,
            new()
            {
                Ends = experiment.Links.Ends,
                Columns = experiment.Links.Columns,
                Decimal = experiment.Links.Decimal,
                HasOnlyRoundTrips = true,
            }
        );
        table.RequireClearTimes(ReadingKeys.Links);
        (Graph graph, Graph measured) = (file.Graph, table.Graph);
        bool isByName = !graph.Names.IsEmpty && (!measured.Names.IsEmpty || graph.Names.All(name => measured.Find(name) >= 0));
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
        int[] edges = [.. graph.Edges.Select(edge => EdgeOf(nodes[edge.I], nodes[edge.J]))];
        file = file with
        {
            Table = table.On(placed, edges),
            Notes = [.. file.Notes.Where(note => !note.StartsWith($"{measured.Name}: ", StringComparison.Ordinal)), .. table.Notes],
        };
        if (!graph.Names.IsEmpty || measured.Names.IsEmpty)
            return file;
        string sites = string.Join(", ", measured.Names.Take(MostNamed).Select((name, node) => $"{node} {name}"));
        return file with
        {
            Graph = new(graph.Nodes, graph.Edges, graph.Name) { Names = measured.Names, Places = graph.Places },
            Notes = [.. file.Notes, $"{measured.Name}: its sites are the nodes {sites}{(graph.Nodes > MostNamed ? ", ..." : "")}"],
        };

        int Find(string name) =>
            measured.Find(name) is >= 0 and var node
                ? node
                : throw InputException.At(path, $"no node {name}", $"all nodes of {graph.Name}{Nearest.Hint(name, measured.Names)}");

        int EdgeOf(int i, int j) =>
            measured.IndexOf(i, j) is >= 0 and var e
                ? e
                : throw InputException.At(
                    path,
                    $"no successful measurement of {measured.NameOf(i)} - {measured.NameOf(j)}",
                    $"one for each edge of {graph.Name}, or a graph without that edge"
                );
    }

    /// <summary>Reads the table by the names of its columns, or else as bare round trips.</summary>
    private static GraphFile Read(string path, GraphReading reading)
    {
        InputException mistake;
        try
        {
            GraphFile named = GraphFile.Read(path, reading, isPart: true);
            // The caller refuses unread columns, and says which keys would read them.
            if (named.Unread is { } unread ? !unread.AreUnnamed : named.IsMeasured || named.Milliseconds() is not null)
                return named;
            string notes = string.Concat(named.Notes.Select(note => $" ({note})"));
            mistake = InputException.At(path, $"no times of links{notes}", "a column rtt_ms or latency_ms with a number for each link");
        }
        catch (InputException unreadable)
        {
            mistake = unreadable;
        }
        try
        {
            GraphFile bare = GraphFile.Read(path, reading with { Weight = LinkWeight.Time }, isPart: true);
            return bare with
            {
                Notes = [.. bare.Notes, $"{bare.Graph.Name}: its numbers have no name, and are read as round trips in milliseconds"],
            };
        }
        catch (InputException)
        {
            throw mistake;
        }
    }
}
