using System.Text;
using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Runs.Stored;

namespace Gossip.Dashboard.Feeds;

/// <summary>A CSV file that somebody writes row by row: every look reads what has been added, whole lines only.</summary>
internal sealed class GrowingTable(string path)
{
    private const int TailLength = 1024;

    private readonly List<double[]> _news = [];
    private string[] _columns = [];
    private CsvRow _last = new("");
    private long _at;

    /// <summary>The last bytes that were read. A file that has others there is another table.</summary>
    private byte[] _tail = [];

    /// <summary>The file. Another one may take its place, and continue it.</summary>
    public string Path { get; set; } = path;

    /// <summary>The present names of its columns; none before the first line is there.</summary>
    public IReadOnlyList<string> Columns => _columns;

    /// <summary>The rows that the last look found, NaN where a cell is no number.</summary>
    public IReadOnlyList<double[]> News => _news;

    /// <summary>Whether the file has begun anew since the look before.</summary>
    public bool IsNew { get; private set; }

    /// <summary>Looks.</summary>
    public GrowingTable Read()
    {
        _news.Clear();
        IsNew = false;
        using Stream file = File.Exists(Path) ? DiskFile.OpenRead(Path) : Stream.Null;
        if (!Continues(file)) Forget();
        file.Position = _at;
        byte[] bytes = new byte[file.Length - _at];
        int read = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false), end = bytes.AsSpan(0, read).LastIndexOf((byte)'\n') + 1;
        _at += end;
        if (end > 0) _tail = bytes[Math.Max(0, end - TailLength)..end];
        foreach (string line in Encoding.UTF8.GetString(bytes, 0, end).Split('\n', StringSplitOptions.RemoveEmptyEntries)) Take(new(line));
        return this;
    }

    /// <summary>The numbers of the last row, by their columns.</summary>
    public Dictionary<string, double> Cells() =>
        _columns.Distinct().Where(name => Last(name) is not null).ToDictionary(name => name, name => Last(name)!.Value);

    /// <summary>The last row's number in a column; null where there is none.</summary>
    public double? Last(string column) => _last.Number(Array.IndexOf(_columns, column));

    /// <summary>The last row's cell in a column; null where there is none.</summary>
    public string? Text(string column) => _last.Cells.ElementAtOrDefault(Array.IndexOf(_columns, column)) is [_, ..] text ? text : null;

    private void Take(CsvRow row)
    {
        if (_columns.Length == 0)
        {
            (_columns, IsNew) = (StoredColumns.Header(row.Cells), true);
            return;
        }
        if (row.Cells.Length != _columns.Length) return;
        _last = row;
        _news.Add([.. row.Cells.Select((_, column) => row.Number(column) ?? double.NaN)]);
    }

    private bool Continues(Stream file)
    {
        byte[] found = new byte[_tail.Length];
        file.Position = _at - _tail.Length;
        return file.ReadAtLeast(found, found.Length, throwOnEndOfStream: false) == found.Length && found.SequenceEqual(_tail);
    }

    private void Forget() => (_at, _tail, _columns, _last, IsNew) = (0, [], [], new(""), true);
}
