using System.Globalization;
using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Runs.Inputs;

/// <summary>
/// The file of <c>nodes.downtime</c>: a table with a node, a start and an end in each row, in any order. An absence without an end
/// lasts for ever.
/// </summary>
internal static class DowntimeFile
{
    private const string Header = "the header node,start,end";
    private const string Time = "a finite time of at least 0, counted in gradients from the start of the run";

    private static readonly string[][] s_columns =
    [
        ["node"],
        ["start", "from"],
        ["end", "to"],
    ];

    private static readonly string[] s_never = ["never", "inf", "+inf", "infinity", "∞"];

    /// <summary>The absences of a graph's nodes; null where the experiment names no file.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="graph">Its graph.</param>
    /// <param name="notes">Gets what the reader has skipped or assumed.</param>
    /// <exception cref="InputException">The file is no such table, or names another node.</exception>
    public static AbsenceTrace? Read(Experiment experiment, Graph graph, List<string>? notes = null)
    {
        if (experiment.Nodes.Downtime?.File is not { } file)
            return null;
        (RawData table, int[] columns) = ReadTable(experiment.Locate(file));
        double[] cells = table.Values;
        (int Node, double From, double To)[] absences = [.. Enumerable.Range(0, table.Rows).Select(AbsenceOf)];
        int[] lost = [.. absences.Where(each => double.IsInfinity(each.To)).Select(each => each.Node).Distinct().Order()];
        if (lost.Length == graph.Nodes && experiment.Stop.Time is null)
            throw InputException.At(file, "that no node ever returns", "an end of some absence, or stop.time");
        notes?.AddRange(table.Notes.Select(note => $"{Path.GetFileName(file)}: {note}"));
        if (lost.Length > 0)
            notes?.Add($"nodes that never return, since an absence has no end: {WordList.Of([.. lost.Select(graph.NameOf)])}");
        return new(graph.Nodes, absences);

        (int, double, double) AbsenceOf(int row)
        {
            string[] fields = Array.ConvertAll(columns, column => FieldOf(table, column, cells[row * table.Width + column]));
            string place = table.Place(row);
            int node = Networks.Node(graph, $"'{fields[0]}'", graph.Find(fields[0]), place);
            double from = TimeOf(fields[1]) ?? throw InputException.At(place, $"'{fields[1]}'", Time);
            double to = EndOf(fields[2])
                ?? throw InputException.At(place, $"'{fields[2]}'", $"{Time}; or no end, if the node never returns");
            if (to < from)
                throw InputException.At(place, $"the end {fields[2]}", $"at least the start, {fields[1]}");
            if (double.IsInfinity(to) && CureOfEndlessRun(experiment) is { } cure)
                throw InputException.At(place, $"that node {fields[0]} never returns", $"an end, or {cure}");
            return (node, from, to);
        }
    }

    /// <summary>What a run needs to end although a node never returns; null for nothing.</summary>
    private static string? CureOfEndlessRun(Experiment experiment) =>
        experiment.Profile.IsInRounds ? $"a method without rounds, such as dadao: {experiment.Method.Name} would wait for ever"
        : experiment.IsAdaptive ? null
        : experiment.Stop.Time is null && !experiment.Stop.Asks("gradients") ? "stop.time: the goal may be out of reach without that node"
        : null;

    /// <summary>The table with the names of its nodes as they are spelt, and the places of node, start and end.</summary>
    private static (RawData Table, int[] Columns) ReadTable(string path)
    {
        bool isText = FileKind.Of(path) is FileKind.Csv or FileKind.Excel;
        ColumnOptions options = new()
        {
            Header = isText ? true : null,
            LeastFields = s_columns.Length,
            EncodingKey = null,
        };
        RawData table = DataFile.ReadRaw(path, options);
        Capacity.Require(table.Rows, 2 * table.Width, path);
        string[] head = table.Names ?? [];
        int[] columns = [.. s_columns.Select(names => Array.FindIndex(head, cell => names.Contains(cell.ToLowerInvariant())))];
        if (columns.Contains(-1))
            throw InputException.At(path, head.Length == 0 ? "no names of columns" : $"the columns '{string.Join(',', head)}'", Header);
        table.RequireReadable(columns.Contains);
        if (Codes.HasLostSpelling(table, columns[0]))
            table = DataFile.ReadRaw(path, options with { Codes = [columns[0]] });
        return (Codes.AsLevels(table, columns[0]), columns);
    }

    private static string FieldOf(RawData table, int column, double cell) =>
        table.TextOf(column, cell) ?? (double.IsNaN(cell) ? "" : cell.ToString(CultureInfo.InvariantCulture));

    /// <summary>A failed formula of a spreadsheet, such as #REF!, is a mistake and no missing end.</summary>
    private static double? EndOf(string field) =>
        (TextNumbers.IsGap(field) && !field.StartsWith('#')) || s_never.Contains(field.ToLowerInvariant())
            ? double.PositiveInfinity
            : TimeOf(field);

    private static double? TimeOf(string field) =>
        double.TryParse(field, NumberStyles.Float, CultureInfo.InvariantCulture, out double time) && time is >= 0 and < double.MaxValue
            ? time
            : null;
}
