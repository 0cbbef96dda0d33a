using System.Globalization;
using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Nodes;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.State;
using Gossip.Topology;

namespace Gossip.Runs.Inputs;

/// <summary>events.csv: <c>time,event,i,j</c>, an event being a <c>gradient</c> of node i or an <c>exchange</c> of i and j.</summary>
internal static class EventFile
{
    internal const string Header = "time,event,i,j";
    private const int NumbersEach = 2;

    /// <summary>The lines of all events of a run earlier than <paramref name="until"/>.</summary>
    public static IEnumerable<string> Lines(RunDefinition definition, double until) => EventLog.Of(definition, until).Select(Line).Prepend(Header);

    /// <summary>
    /// Writes what several processes have recorded as one file, in order of time. A line that a killed process left
    /// unfinished is dropped.
    /// </summary>
    public static void Merge(TextWriter text, IEnumerable<string> paths)
    {
        List<RecordedEvent> events = [.. paths.SelectMany(path => PlainCsv.ReadWhole(path).Skip(1)).Select(Parse)];
        text.WriteLine(Header);
        foreach (RecordedEvent e in events.Order(Comparer<RecordedEvent>.Create((a, b) => a.Time.CompareTo(b.Time)))) text.WriteLine(Line(e));
    }

    /// <summary>Reads events to be replayed; they must be in order of time and on the schedule's edges.</summary>
    public static RecordedClocks ReadClocks(string path, TimeVaryingGraph schedule)
    {
        List<RecordedEvent> events = [];
        int line = 0;
        foreach (CsvRow row in PlainCsv.Read(path, $"a CSV file {Header}"))
        {
            line = row.Line;
            string place = row.Place;
            if (line == 1 && row.Text.Trim() != Header) throw InputException.At(place, $"'{row.Text}'", $"the header {Header}");
            if (line == 1 || string.IsNullOrWhiteSpace(row.Text)) continue;
            RecordedEvent e = Parse(row);
            if (events.Count > 0 && e.Time < events[^1].Time)
                throw InputException.At(place, $"time {row.Cells[0]} after a later one", "events in order of time");
            if (Math.Max(e.I, e.J) >= schedule.Nodes) throw InputException.At(place, $"node {Math.Max(e.I, e.J)}", $"nodes below {schedule.Nodes}");
            if (e.J >= 0 && schedule.Union.IndexOf(e.I, e.J) < 0) throw InputException.At(place, $"an exchange of {e.I} and {e.J}", "an edge of the graph");
            Capacity.Require(events.Count, NumbersEach, place);
            events.Add(e);
        }
        if (line == 0) throw InputException.At(path, "an empty file", $"the header {Header}");
        if (events.Count == 0) throw InputException.At(path, "no events", "the events of an earlier run");
        return RecordedClocks.From(events);
    }

    internal static string Line(RecordedEvent e) =>
        e.J < 0 ? PlainCsv.Line(e.Time, "gradient", e.I, null) : PlainCsv.Line(e.Time, "exchange", e.I, e.J);

    private static RecordedEvent Parse(CsvRow row)
    {
        string place = row.Place;
        string[] cells = Array.ConvertAll(row.Cells, cell => cell.Trim());
        if (cells.Length != 4) throw InputException.At(place, $"{cells.Length} columns", "4");
        if (row.Number(0) is not { } time || !double.IsFinite(time) || time < 0)
            throw InputException.At(place, $"time '{cells[0]}'", "a number ≥ 0");
        int i = Node(cells[2]);
        return cells[1] switch
        {
            "gradient" when cells[3] == "" => RecordedEvent.Gradient(time, i),
            "gradient" => throw InputException.At(place, $"j = '{cells[3]}'", "nothing: a gradient involves one node"),
            "exchange" when Node(cells[3]) is int j && j != i => RecordedEvent.Exchange(time, i, j),
            "exchange" => throw InputException.At(place, $"an exchange of {i} with itself", "two different nodes"),
            string other => throw InputException.At(place, $"event '{other}'", "gradient or exchange"),
        };

        int Node(string cell) => int.TryParse(cell, NumberStyles.None, CultureInfo.InvariantCulture, out int node)
            ? node : throw InputException.At(place, $"node '{cell}'", "a whole number ≥ 0");
    }
}
