using Gossip.Experiments.Measures;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>
/// Publishes the measurements of a member, whatever its method is. Visitors and pages get the latest one, and the member's folder or the
/// folder of its pool gets all of them.
/// </summary>
internal sealed class MemberProgress(IMemberContext member, Columns columns) : IDisposable
{
    /// <summary>These columns keep the books of the run, and say nothing of its model.</summary>
    private static readonly string[] s_books = [Columns.ElapsedSeconds, Columns.GradientsInAbsences, Columns.ExchangesInAbsences];

    private RowFile? _file;

    /// <summary>The last row of the file.</summary>
    private Row? _written;

    /// <summary>Publishes all measurements so far. They need not continue the earlier ones.</summary>
    /// <param name="rows">The measurements.</param>
    /// <param name="further">Figures that only visitors get.</param>
    public void Publish(IReadOnlyList<Row> rows, params KeyValuePair<string, double>[] further)
    {
        Row[] all = [.. rows];
        if (member.Folder is { } folder)
            Write(folder[RunFolder.Metrics], all);
        if (all is not [.., var last])
            return;
        member.State.Measured = last.Cells().ExceptBy(s_books, cell => cell.Key).Concat(further).ToDictionary();
        member.SharedOutput?.Show(last.Time, () => columns.Lines(all));
    }

    /// <summary>Closes the file. A further measurement writes it anew.</summary>
    public void Dispose()
    {
        _file?.Dispose();
        _file = null;
    }

    /// <summary>Appends the rows that follow the file's last one.</summary>
    private void Write(string path, Row[] rows)
    {
        int known = Array.LastIndexOf(rows, _written) + 1;
        if (_file is null || known == 0)
        {
            Dispose();
            _file = new(path, columns, rows);
        }
        else
            Array.ForEach(rows[known..], _file.Add);
        _file.Flush();
        _written = rows.LastOrDefault();
    }
}
