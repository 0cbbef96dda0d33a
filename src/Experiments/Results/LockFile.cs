using Gossip.Core;

namespace Gossip.Experiments.Results;

/// <summary>How a folder is held.</summary>
internal enum LockKind
{
    /// <summary>By one process, for as long as the operating system says.</summary>
    Plain,

    /// <summary>By one process of a job, for as long as it gives signs of life. A file server keeps the locks of a machine that has vanished.</summary>
    Lease,

    /// <summary>By all members of a pool at once, which keeps other runs out.</summary>
    Shared,
}

/// <summary>The hidden file behind a lock on a folder. The holder of a lease writes to it every second.</summary>
internal sealed class LockFile : IDisposable
{
    private static readonly TimeSpan s_beat = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_silence = TimeSpan.FromSeconds(10);
    private static readonly HashSet<LockFile> s_leases = [];

    /// <summary>The pool's threads may all be busy for longer than a lease lasts.</summary>
    private static readonly Lazy<Task> s_beating = new(() => Task.Factory.StartNew(BeatAll, default, TaskCreationOptions.LongRunning, TaskScheduler.Default));

    private readonly string _path;
    private readonly LockKind _kind;
    private readonly CancellationTokenSource _lost = new();
    private readonly Lock _gate = new();

    /// <summary>The last is the present one. Closing an earlier one would delete that, since it has the same name.</summary>
    private readonly List<FileStream> _files;

    private LockFile(string path, LockKind kind, FileStream file) => (_path, _kind, _files) = (path, kind, [file]);

    /// <summary>Cancelled when the lease has passed to another process.</summary>
    public CancellationToken Lost => _lost.Token;

    /// <summary>Null while another process holds the file.</summary>
    public static LockFile? TryOpen(string path, LockKind kind)
    {
        if (Open(path, kind) is not { } file)
            return null;
        LockFile held = new(path, kind, file);
        if (kind == LockKind.Plain)
            return held;
        held.Beat();
        lock (s_leases)
            s_leases.Add(held);
        _ = s_beating.Value;
        return held;
    }

    public void Dispose()
    {
        lock (s_leases)
            s_leases.Remove(this);
        lock (_gate)
        {
            _files.ForEach(file => file.Dispose());
            _files.Clear();
        }
        // Whoever is the last to leave can take the file alone, which deletes it.
        if (_kind == LockKind.Shared && File.Exists(_path))
            Open(_path, LockKind.Plain)?.Dispose();
    }

    private static FileStream? Open(string path, LockKind kind)
    {
        try
        {
            return kind == LockKind.Shared
                ? new(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite, 1)
                : new(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 1, FileOptions.DeleteOnClose);
        }
        catch (IOException error) when (DiskFile.IsHeld(error))
        {
            return null;
        }
    }

    private static void BeatAll()
    {
        while (true)
        {
            Thread.Sleep(s_beat);
            LockFile[] leases;
            lock (s_leases)
                leases = [.. s_leases];
            Array.ForEach(leases, lease => lease.Beat());
        }
    }

    /// <summary>Gives a sign of life. A path that does not show it leads to another file, since this one was deleted.</summary>
    private void Beat()
    {
        lock (_gate)
        {
            try
            {
                if (_files is not [.., var file] || Touch(file))
                    return;
                if (Open(_path, _kind) is { } anew)
                    _files.Add(anew);
                else if (_kind == LockKind.Lease)
                    _ = _lost.CancelAsync();
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // The checkpoints in the same folder tell of a disk that is full or gone.
            }
        }

        bool Touch(FileStream file)
        {
            RandomAccess.Write(file.SafeFileHandle, "\n"u8, 0);
            DateTime own = File.GetLastWriteTimeUtc(file.SafeFileHandle);
            return _kind == LockKind.Shared ? File.Exists(_path) : File.GetLastWriteTimeUtc(_path) == own;
        }
    }

    /// <summary>Another process that holds the file, as one who waits for it sees it. Clocks of machines differ, so only a change counts.</summary>
    public sealed class Holder(string path)
    {
        private (DateTime Written, long At)? _first;
        private bool _hasLived;

        /// <summary>To be called between two attempts. Deletes the file of a holder that has been silent for long.</summary>
        /// <returns>Whether the holder has a lease, and has not renewed it since the first call.</returns>
        public bool MayBeDead()
        {
            FileInfo file = new(path);
            if (file is not { Exists: true, Length: > 0 })
                return false;
            _hasLived |= _first is { } earlier && earlier.Written != file.LastWriteTimeUtc;
            if (_first?.Written != file.LastWriteTimeUtc)
                _first = (file.LastWriteTimeUtc, Environment.TickCount64);
            if (Environment.TickCount64 - _first.Value.At < s_silence.TotalMilliseconds)
                return !_hasLived;
            return TryDelete();
        }

        /// <summary>Windows deletes no file that is open.</summary>
        private bool TryDelete()
        {
            try
            {
                File.Delete(path);
                return true;
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                return false;
            }
        }
    }
}
