using Gossip.Experiments.Results;
using Gossip.Experiments.Sweeps;

namespace Gossip.Experiments.Stored;

/// <summary>Keeps the cells that ran under earlier rules from being compared with cells of today, where these rules differ.</summary>
internal static class StoredSweep
{
    /// <summary>
    /// Runs one stored cell of each method again, before a sweep of earlier rules gets further cells. If one comes out otherwise,
    /// all stored files move aside, so that the sweep begins anew.
    /// </summary>
    /// <param name="sweep">The sweep that is to go on.</param>
    /// <param name="began">The sweep that the folder has.</param>
    /// <param name="folder">The folder.</param>
    /// <param name="options">The options of the sweep.</param>
    public static void Check(Sweep sweep, Sweep began, SweepFolder folder, SweepOptions options)
    {
        if (began.Experiments.OfType<Experiment>().First().Source.Stored.Edition is null or Releases.Last)
            return;
        (SweepCell Cell, CellResult? Result)[] cells = [.. sweep.AllCells().Select(cell => (cell, folder.Kept(cell)))];
        if (cells.All(each => each.Result is not null || sweep.Experiments[each.Cell.Group] is null))
            return;
        // With warm starts, only the first cell of a path depends on no other.
        IEnumerable<SweepCell> all = cells.Select(each => each.Cell);
        IEnumerable<SweepCell> alone = sweep.Penalties is { IsWarm: true } path ? path.Through(all).Select(inTurn => inTurn[0]) : all;
        IEnumerable<SweepCell> samples = alone
            .Where(cell => cells[cell.Index].Result is not null && sweep.Experiments[cell.Group] is { } e && StoredSimulation.CanRepeat(e))
            .DistinctBy(cell => sweep.Experiments[cell.Group]!.Method.Name);
        if (samples.All(cell => IsRepeated(sweep, cell, cells[cell.Index].Result!, options.Stop)))
            return;
        string aside = UnfinishedRun.NewFolderIn(folder.Path, UnfinishedRun.Earlier);
        folder.MoveTo(aside);
        options.Notice?.Invoke(
            "an earlier release began this sweep, and today's rules give other results; "
                + $"all cells run again, and the earlier files are kept in {Path.Combine(options.Folder, Path.GetFileName(aside))}"
        );
    }

    private static bool IsRepeated(Sweep sweep, SweepCell cell, CellResult stored, CancellationToken stop)
    {
        CellResult now = CellRun.Of(sweep, cell, new(1), known: null, before: null, stop);
        return now.Last.Time == stored.Last.Time
            && StoredSimulation.Agree(sweep.Experiments[cell.Group]!, stored.Measure.Name, stored.Last.Value, now.Last.Value);
    }
}
