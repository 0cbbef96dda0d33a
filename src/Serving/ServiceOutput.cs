using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Hosting;
using Gossip.Hosting.Members;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Stored;

namespace Gossip.Serving;

/// <summary>What a process of a service shows its observer, and what it writes into its folder for results if it has one.</summary>
internal sealed class ServiceOutput(MemberSetup setup, LearnerService first, RunFolder? folder, ProcessObserver observer)
{
    /// <summary>A line of measurements is added when the rows have grown by this factor, so a year takes few lines.</summary>
    private const double Spacing = 1.01;

    /// <summary>Those of all learners on a cluster.</summary>
    private static readonly Columns s_columns = new(
        "time rounds gradients exchanges consensus_distance model_loss loss accuracy r2 test_loss test_accuracy gradient_norm error_bound bytes".Split(
            ' '
        )
    );

    private double _recordedRows = -1;
    private (double Rows, double Time) _shown = (-1, -1);

    /// <summary>Takes the folder over. A service that continues does so even if its disk is full.</summary>
    public void Begin(bool continues)
    {
        if (folder is null)
            return;
        bool isNew = !continues || !File.Exists(folder[RunFolder.Experiment]) || File.Exists(folder[RunFolder.Summary]);
        RunOptions options = new() { Folder = folder.Path, Notice = note => observer.Tell($"note: {note}") };
        if (isNew)
            RunOutput.Prepare(setup, folder, options, isNew, keepsNodes: true);
        else
            ServiceSession.WriteIfPossible(() => RunOutput.Prepare(setup, folder, options, isNew));
    }

    /// <summary>Takes the figures of the service, and the names of its members. New rows are shown at most once a second.</summary>
    public void Show(IReadOnlyDictionary<string, double> cells, IReadOnlyList<string> members)
    {
        observer.Members(members);
        (double rows, double time) = (cells["gradients"], cells["time"]);
        if (rows == _shown.Rows || time < _shown.Time + 1)
            return;
        Progress progress = new(setup.Words, time, cells["loss"], first.Figures.RowsPerSecond, Remaining: null);
        _shown = (rows, time);
        observer.Progress(FormattableString.Invariant($"serving, after {rows} rows"));
        observer.Measured?.Invoke(new(setup, progress, first.Point()));
        if (folder is null || rows <= Spacing * _recordedRows)
            return;
        if (_recordedRows < 0)
            ServiceSession.WriteIfPossible(() => StoredColumns.Rewrite(folder[RunFolder.Metrics]));
        _recordedRows = rows;
        (string path, Row row) = (folder[RunFolder.Metrics], s_columns.Row(cells.Select(cell => (cell.Key, cell.Value))));
        IEnumerable<string> lines = s_columns.Lines([row]).Skip(new FileInfo(path) is { Exists: true, Length: > 0 } ? 1 : 0);
        ServiceSession.WriteIfPossible(() => Core.DiskFile.Append(path, lines));
    }

    public void WriteModel()
    {
        if (first.HasModel)
            folder?.WriteModel(first.Model());
    }
}
