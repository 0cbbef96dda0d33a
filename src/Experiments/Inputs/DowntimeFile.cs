using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Nodes.Simulated;
using Gossip.Topology;

namespace Gossip.Experiments.Inputs;

/// <summary>The file of <c>nodes.downtime</c>: a table with a node, a start and an end in each row, in any order.</summary>
internal static class DowntimeFile
{
    private const string Header = "the header node,start,end";

    private static readonly string[][] s_columns =
    [
        ["node"],
        ["start", "from"],
        ["end", "to"],
    ];

    /// <summary>The absences of a graph's nodes; null where the experiment names no file.</summary>
    /// <exception cref="InputException">The file is no such table, or names another node.</exception>
    public static AbsenceTrace? Read(Experiment experiment, Graph graph)
    {
        if (experiment.Nodes.Downtime?.File is not { } file)
            return null;
        string path = experiment.Locate(file);
        List<(int Node, double From, double To)> absences = [];
        int[]? columns = null;
        foreach ((int index, string text) in InputFile.Lines(path, "a table of absences").Index())
        {
            if (string.IsNullOrWhiteSpace(text) || text.StartsWith('#'))
                continue;
            string place = $"{path}, line {index + 1}";
            string[] cells = LineCells.Of(text);
            Capacity.Require(absences.Count, s_columns.Length, place);
            if (columns is null)
                columns = ColumnsOf(cells, place);
            else
                absences.Add(AbsenceOf([.. columns.Select(k => cells.ElementAtOrDefault(k) ?? "")], graph, place));
        }
        return columns is null ? throw InputException.At(path, "an empty file", Header) : new(graph.Nodes, absences);
    }

    private static int[] ColumnsOf(string[] head, string place)
    {
        int[] columns = [.. s_columns.Select(names => Array.FindIndex(head, cell => names.Contains(cell.ToLowerInvariant())))];
        return columns.Contains(-1) ? throw InputException.At(place, $"'{string.Join(',', head)}'", Header) : columns;
    }

    private static (int Node, double From, double To) AbsenceOf(string[] cells, Graph graph, string place)
    {
        int node = Networks.Node(graph, $"'{cells[0]}'", graph.Find(cells[0]), place);
        double from = TimeOf(cells[1], place);
        double to = TimeOf(cells[2], place);
        return to >= from ? (node, from, to) : throw InputException.At(place, $"the end {cells[2]}", $"at least the start, {cells[1]}");
    }

    private static double TimeOf(string cell, string place) =>
        double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out double time) && time is >= 0 and < double.MaxValue
            ? time
            : throw InputException.At(place, $"'{cell}'", "a finite time of at least 0, counted in gradients from the start of the run");
}
