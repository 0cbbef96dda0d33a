using Gossip.Core;
using Gossip.Experiments.Measures;

namespace Gossip.Runs.Results;

/// <summary>A CSV file of measurements, written row by row so that a killed run keeps what it measured.</summary>
internal sealed class RowFile : IDisposable
{
    private readonly GrowingFile _text;

    /// <summary>Begins a file, with the rows that there are by now.</summary>
    public RowFile(string path, Columns columns, IEnumerable<Row> rows) => _text = GrowingFile.Begin(path, columns.Lines(rows));

    /// <summary>Appends a row.</summary>
    public void Add(Row row) => _text.WriteLine(row.ToString());

    /// <summary>Hands all rows to the operating system.</summary>
    public void Flush() => _text.Flush();

    /// <inheritdoc/>
    public void Dispose() => _text.Dispose();
}
