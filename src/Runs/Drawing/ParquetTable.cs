using Gossip.Core;
using ParquetSharp;
using ParquetSharp.IO;

namespace Gossip.Runs.Drawing;

/// <summary>
/// A table as a Parquet file: columns of texts, counts and numbers, all of one length, in one row group. What a cell does not
/// have is null there, as an empty cell of a CSV file is. The same table gives the same bytes.
/// </summary>
internal sealed class ParquetTable
{
    private readonly List<(Column Field, int Rows, Action<ColumnWriter> Write)> _columns = [];

    /// <summary>Adds a column of texts.</summary>
    public ParquetTable Texts(string name, IEnumerable<string?> values) => Add<string?>(name, [.. values]);

    /// <summary>Adds a column of whole numbers.</summary>
    public ParquetTable Counts(string name, IEnumerable<long?> values) => Add<long?>(name, [.. values]);

    /// <summary>Adds a column of numbers; NaN is null.</summary>
    public ParquetTable Numbers(string name, IEnumerable<double> values) => Add<double?>(name, [.. values.Select(value => double.IsNaN(value) ? (double?)null : value)]);

    /// <summary>Writes the file; it is there as a whole or not at all.</summary>
    public void Write(string path)
    {
        if (_columns.Select(c => c.Rows).Distinct().Count() != 1) throw new InvalidOperationException("columns of one table have one length");
        using ResizableBuffer bytes = new();
        using (BufferOutputStream stream = new(bytes))
        using (ParquetFileWriter writer = new(stream, [.. _columns.Select(c => c.Field)]))
        {
            using RowGroupWriter rows = writer.AppendRowGroup();
            foreach ((_, _, Action<ColumnWriter> write) in _columns)
            {
                using ColumnWriter column = rows.NextColumn();
                write(column);
            }
            writer.Close();
        }
        AtomicFile.WriteBytes(path, to => to.Write(bytes.ToArray()));
    }

    private ParquetTable Add<T>(string name, T[] cells)
    {
        _columns.Add((new Column<T>(name), cells.Length, Write));
        return this;

        void Write(ColumnWriter column)
        {
            using LogicalColumnWriter<T> writer = column.LogicalWriter<T>();
            writer.WriteBatch(cells);
        }
    }
}
