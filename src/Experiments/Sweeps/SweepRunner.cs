using System.Collections.Concurrent;
using System.Diagnostics;
using Gossip.Core;
using Gossip.Experiments.Stored;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Sweeps;

/// <summary>
/// Runs the cells of a sweep, one a thread on as many threads as there are processors, and leaves tables, curves and a report. A cell that
/// is done is kept at once, as a whole; whatever stops the process, the same sweep goes on with the others. No order and
/// no number of threads changes a result.
/// </summary>
internal static class SweepRunner
{
    /// <summary>Problems that are kept beside those that are in use.</summary>
    private const int SpareProblems = 4;

    /// <summary>Runs all cells that are not done. Throws <see cref="InputException"/> for the user's mistakes, such as one that no cell can run with; nothing is written then.</summary>
    public static SweepSummary Run(Sweep sweep, SweepOptions options)
    {
        using FolderLock held = FolderLock.Take(options.Folder);
        RunFolder.KeepApart(options.Folder, RunFolder.Experiment, "a run");
        SweepFolder folder = new(options.Folder, options.Stop);
        Sweep? stored = folder.HasSweep && !options.Fresh ? Sweep.Read(folder[SweepFolder.Sweep]) : null;
        sweep = stored is null ? sweep : sweep.Continuing(stored);
        if (stored is null)
            foreach (Experiment experiment in sweep.Experiments.OfType<Experiment>()) PrivacyRules.RefuseNewRun(experiment);
        SortedDictionary<string, string> inputs = Interruptible.Run(() => SweepInputs.Of(sweep.Experiments.OfType<Experiment>()), options.Stop);
        if (options.Resume && !folder.HasSweep) throw InputException.At("--resume", $"no sweep in {options.Folder}", "the folder of one");
        if (stored is not null) SweepResumeGuard.Require(sweep, stored, inputs, folder);
        if (KeptDefaults.NoteOn(sweep.Experiments.OfType<Experiment>()) is { } note) options.Notice?.Invoke(note);
        folder.RefuseToReplace();
        bool keepsFile = stored is not null && StoredSweep.Check(sweep, stored, folder, options);
        using EarlierResult earlier = new(options.Folder, options.Replace, options.Notice);
        if (stored is null && folder.HasSweep) earlier.Hold(Path.Combine(options.Folder, folder.SetAside()));
        folder.Open();
        if (stored is null) folder.Clear();
        string resolved = sweep.ResolvedFor(folder.Path);
        folder.Write(SweepFolder.Inputs, text => text.WriteLine(SweepInputs.ToJson(inputs)));
        if (!keepsFile) folder.Write(SweepFolder.Sweep, text => text.Write(resolved));

        SweepCell[] cells = [.. sweep.AllCells()];
        SweepRow?[] rows = [.. cells.Select(cell => folder.Kept(cell) is { } kept ? new SweepRow(cell, kept) : null)];
        int before = rows.Count(r => r is not null);
        if (before > 0) options.Notice?.Invoke($"{before} of {cells.Length} cells were already done");
        int threads = Math.Min(options.Threads ?? Environment.ProcessorCount, Math.Max(1, cells.Length - before));
        long began = Stopwatch.GetTimestamp();
        KnownCells? known = options.Cache is { } cache ? new(cache, inputs, reads: !options.Fresh) : null;
        RunAll(sweep, folder, known, cells, rows, threads, options);
        options.Stop.ThrowIfCancellationRequested();
        if (known?.Taken > 0) options.Notice?.Invoke($"{known.Taken} of {cells.Length} cells were run before, in this or another sweep; --fresh runs them again");
        if (Array.TrueForAll(rows, r => r is { Result: null, IsMistake: true }))
        {
            folder.Remove();
            throw new InputException(rows[0]!.Failure);
        }
        double seconds = Stopwatch.GetElapsedTime(began).TotalSeconds;
        SweepSummary summary = SweepOutput.Write(sweep, [.. rows.Select(r => r!)], folder, resolved, threads, seconds);
        earlier.Settle(endedWell: summary.Failed.Count == 0);
        return summary;
    }

    private static void RunAll(Sweep sweep, SweepFolder folder, KnownCells? known, SweepCell[] cells, SweepRow?[] rows, int threads, SweepOptions options)
    {
        // seed by seed: cells with the same data come together, and every combination has a first result early
        IEnumerable<SweepCell> ordered = cells.OrderBy(cell => cell.Index - cell.Group * sweep.Seeds.Count);
        ConcurrentQueue<SweepCell[]> waiting = new(sweep.Penalties is { IsWarm: true } path ? path.Through(ordered) : ordered.Chunk(1));
        SharedProblems shared = new(threads + SpareProblems);
        Lock telling = new(), keeping = new();
        int done = rows.Count(r => r is not null), failed = 0, before = done;
        long began = Stopwatch.GetTimestamp();
        Exception? broken = null;
        TaskCompletionSource ended = new();
        int working = threads;
        Thread[] workers = [.. Enumerable.Range(0, threads).Select(k => new Thread(Work) { Name = $"cells {k}", IsBackground = true })];
        foreach (Thread worker in workers) worker.Start();
        try
        {
            ended.Task.Wait(options.Stop);
        }
        catch (OperationCanceledException)
        {
            // cells are left in the middle, but not the files of those that are done
            lock (keeping) throw;
        }
        if (broken is not null) throw broken;

        void Work()
        {
            while (waiting.TryDequeue(out SweepCell[]? inTurn)) RunCells(inTurn);
            if (Interlocked.Decrement(ref working) == 0) ended.SetResult();
        }

        void RunCells(SweepCell[] inTurn)
        {
            foreach ((int k, SweepCell cell) in inTurn.Index().Where(each => rows[each.Item.Index] is null))
            {
                if (Volatile.Read(ref broken) is not null || options.Stop.IsCancellationRequested) return;
                Tell(cell, 0, 0);
                try
                {
                    SweepRow row = Run(sweep, cell, shared, known, k == 0 ? null : rows[inTurn[k - 1].Index]!.Result, options.Stop);
                    lock (keeping)
                        if (row.Result is { } result && !options.Stop.IsCancellationRequested) folder.Keep(cell, result);
                    rows[cell.Index] = row;
                    Tell(cell, 1, row.Result is null ? 1 : 0);
                }
                catch (OperationCanceledException)
                {
                    return;
                }
                catch (Exception error)
                {
                    // what a cell cannot do is told with the cell; this is a folder that cannot be written to, or a mistake of ours
                    Volatile.Write(ref broken, error);
                }
            }
        }

        void Tell(SweepCell cell, int more, int moreFailed)
        {
            lock (telling)
            {
                (done, failed) = (done + more, failed + moreFailed);
                int own = done - before;
                double? remaining = own == 0 ? null : Stopwatch.GetElapsedTime(began).TotalSeconds / own * (cells.Length - done);
                options.Progress?.Invoke(new(done, failed, cells.Length, remaining, cell.Name));
            }
        }
    }

    private static SweepRow Run(Sweep sweep, SweepCell cell, SharedProblems shared, KnownCells? known, CellResult? before, CancellationToken stop)
    {
        try
        {
            return new(cell, Interruptible.Run(() => CellRun.Of(sweep, cell, shared, known, before, stop), stop));
        }
        catch (Exception error) when (error is not OperationCanceledException || !stop.IsCancellationRequested)
        {
            string reason = error is InputException or RunFailedException ? error.Message : $"unexpected {error.GetType().Name}: {error.Message}";
            return new(cell, null, reason.ReplaceLineEndings(" "), error is InputException);
        }
    }
}
