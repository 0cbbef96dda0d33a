using System.Globalization;
using Gossip.Core;

namespace Gossip.Runs.Results;

/// <summary>
/// How many measurements a run had when it gave a node up. A run that gets the node back repeats the training from there.
/// The file lies beside the checkpoints, has only this number, and exists only after such a loss.
/// </summary>
internal sealed class RestartPoint
{
    private readonly string? _path;

    /// <param name="path">The file; null for a run that cannot be continued.</param>
    /// <param name="continues">Whether an existing file belongs to this run. Otherwise it is deleted.</param>
    public RestartPoint(string? path, bool continues)
    {
        _path = path;
        if (!continues)
            Clear();
        else if (File.Exists(path) && int.TryParse(DiskFile.ReadText(path), NumberStyles.None, CultureInfo.InvariantCulture, out int rows))
            Rows = rows;
    }

    /// <summary>The number of measurements; null while no node is given up.</summary>
    public int? Rows { get; private set; }

    /// <summary>Sets the point, unless an earlier loss has done so.</summary>
    public void Mark(int rows)
    {
        if (Rows is not null)
            return;
        Rows = rows;
        if (_path is not null)
            AtomicFile.Write(_path, rows.ToString(CultureInfo.InvariantCulture));
    }

    public void Clear()
    {
        Rows = null;
        if (File.Exists(_path))
            DiskFile.Delete(_path);
    }
}
