using Gossip.Core;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Stored;

namespace Gossip.Experiments.Stored;

/// <summary>Keeps the cells that ran under earlier rules from being compared with cells of today, where these rules differ.</summary>
internal static class StoredSweep
{
    /// <summary>
    /// Runs one stored cell of each combination again, before a sweep of earlier rules gets further cells. If one comes out otherwise,
    /// all stored files move aside, so that the sweep begins anew.
    /// </summary>
    /// <param name="sweep">The sweep that is to go on.</param>
    /// <param name="began">The sweep that the folder has.</param>
    /// <param name="folder">The folder.</param>
    /// <param name="options">The options of the sweep.</param>
    /// <returns>Whether an earlier release has run all cells. The stored file, which names that release, is then to stay.</returns>
    /// <exception cref="InputException">Private cells would run again.</exception>
    public static bool Check(Sweep sweep, Sweep began, SweepFolder folder, SweepOptions options)
    {
        if (began.Experiments.OfType<Experiment>().First().Source.Stored.Edition is not { } edition)
            return false;
        (SweepCell Cell, CellResult? Result)[] cells = [.. sweep.AllCells().Select(cell => (cell, folder.Kept(cell)))];
        if (cells.All(each => each.Result is not null || sweep.Experiments[each.Cell.Group] is null))
        {
            options.Notice?.Invoke($"these cells were run by the rules of release {Releases.NameOf(edition)}; --fresh runs them again");
            return true;
        }
        if (edition < Releases.Last && !AreRepeated(sweep, cells, options.Stop))
            SetAside(sweep, cells, folder, options);
        return false;
    }

    private static bool AreRepeated(Sweep sweep, (SweepCell Cell, CellResult? Result)[] cells, CancellationToken stop)
    {
        // With warm starts, only the first cell of a path depends on no other.
        IEnumerable<SweepCell> all = cells.Select(each => each.Cell);
        IEnumerable<SweepCell> alone = sweep.Penalties is { IsWarm: true } path ? path.Through(all).Select(inTurn => inTurn[0]) : all;
        IEnumerable<SweepCell> samples = alone
            .Where(cell => cells[cell.Index].Result is not null && sweep.Experiments[cell.Group] is { } e && StoredSimulation.CanRepeat(e))
            .DistinctBy(cell => cell.Group);
        return samples.All(cell => IsRepeated(sweep, cell, cells[cell.Index].Result!, stop));
    }

    private static void SetAside(Sweep sweep, (SweepCell Cell, CellResult? Result)[] cells, SweepFolder folder, SweepOptions options)
    {
        const string Cause = "an earlier release began this sweep, and today's rules give other results";
        if (cells.Any(each => each.Result is not null && sweep.Experiments[each.Cell.Group]?.Privacy is not null))
            throw new InputException(
                $"{options.Folder}: {Cause}; finish it with that release, since new cells would spend their privacy again"
            );
        string aside = Path.Combine(options.Folder, folder.SetAside());
        options.Notice?.Invoke($"{Cause}; all cells run again, and the earlier files are kept in {aside}");
    }

    private static bool IsRepeated(Sweep sweep, SweepCell cell, CellResult stored, CancellationToken stop)
    {
        CellResult now = CellRun.Of(sweep, cell, new(1), known: null, before: null, stop);
        return now.Last.Time == stored.Last.Time
            && StoredSimulation.Agree(sweep.Experiments[cell.Group]!, stored.Measure.Name, stored.Last.Value, now.Last.Value);
    }
}
