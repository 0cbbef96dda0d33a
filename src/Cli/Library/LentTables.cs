using System.Text.Json.Nodes;
using Apache.Arrow;
using Apache.Arrow.C;
using Apache.Arrow.Ipc;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;

namespace Gossip.Cli.Library;

/// <summary>The tables that a request describes, as views of the caller's memory. Disposing of them gives that memory back.</summary>
internal sealed class LentTables(Request request) : IDisposable
{
    private readonly List<IDisposable> _imported = [];

    public LentTable Of(JsonNode table, string name) =>
        new(name)
        {
            Matrix = table["matrix"] is { } matrix ? MatrixOf(matrix) : null,
            Names = Request.TextsOf(table["names"]),
            Sparse = table["sparse"] is { } sparse ? Sorted(Unsorted(sparse), name) : null,
            Frame = table["stream"] is { } stream ? Import((nint)(long)stream) : [],
            Columns = table["columns"] is { } columns ? LentColumns.Of(request, columns.AsArray()) : null,
        };

    public LentMatrix MatrixOf(JsonNode matrix) =>
        new(
            request[matrix["buffer"]].Address,
            (int)matrix["rows"]!,
            (int)matrix["width"]!,
            (nint)(long)matrix["row_step"]!,
            (nint)(long)matrix["column_step"]!,
            (bool)matrix["is_single"]!
        );

    /// <summary>Compressed rows whose entries lie within them, but may come in any order, and twice.</summary>
    public SparseRows Unsorted(JsonNode sparse)
    {
        SparseRows rows = new(
            (int)sparse["width"]!,
            request[sparse["starts"]].As<int>(),
            request[sparse["columns"]].As<int>(),
            request[sparse["values"]].As<double>()
        );
        ReadOnlySpan<int> starts = rows.Starts;
        bool isWhole = starts[0] == 0 && starts[^1] == rows.Count && rows.Count == rows.Values.Length;
        for (int r = 1; r < starts.Length; r++)
            isWhole &= starts[r - 1] <= starts[r];
        return isWhole && (rows.Count == 0 || !rows.Columns.ContainsAnyExceptInRange(0, rows.Width - 1))
            ? rows
            : throw InputException.At("X", "a sparse matrix whose indices do not fit its shape", "one that passes check_format()");
    }

    public void Dispose() => _imported.ForEach(each => each.Dispose());

    /// <summary>The same rows, or a copy in which each has its columns once and in order.</summary>
    private static SparseRows Sorted(SparseRows rows, string name)
    {
        SparseFiles.CheckedWidth(rows.Rows, rows.Width, name);
        ReadOnlySpan<int> starts = rows.Starts;
        ReadOnlySpan<int> columns = rows.Columns;
        ReadOnlySpan<double> values = rows.Values;
        bool isSorted = true;
        for (int r = 0; r < rows.Rows; r++)
        {
            for (int e = starts[r], last = -1; e < starts[r + 1]; last = columns[e++])
            {
                isSorted &= last < columns[e];
                if (!double.IsFinite(values[e]))
                    throw InputException.At($"{name}, record {r + 1}", $"{values[e]} among the entries", "finite numbers");
            }
        }
        return isSorted ? rows : SparseArchive.Canonical(rows.Width, [.. starts], [.. columns], [.. values]);
    }

    /// <summary>Takes over a stream of Arrow's C interface.</summary>
    private unsafe List<RecordBatch> Import(nint address)
    {
        using IArrowArrayStream stream = CArrowArrayStreamImporter.ImportArrayStream((CArrowArrayStream*)address);
        List<RecordBatch> batches = [];
        while (stream.ReadNextRecordBatchAsync().AsTask().Result is { } batch)
        {
            _imported.Add(batch);
            batches.Add(batch);
        }
        return batches;
    }
}
