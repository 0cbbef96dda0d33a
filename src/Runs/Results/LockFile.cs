using Gossip.Core;

namespace Gossip.Runs.Results;

/// <summary>How a folder is held.</summary>
internal enum LockKind
{
    /// <summary>By one process, for as long as the operating system says.</summary>
    Plain,

    /// <summary>
    /// By one process of a job, for as long as it gives signs of life. A file server keeps the locks of a machine that has vanished.
    /// </summary>
    Lease,
}

/// <summary>The hidden file behind a lock on a folder. The holder of a lease writes to it every second.</summary>
internal sealed class LockFile : IDisposable
{
    private static readonly TimeSpan s_beat = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_silence = TimeSpan.FromSeconds(10);
    private static readonly HashSet<LockFile> s_leases = [];
    private static readonly System.Collections.Concurrent.ConcurrentBag<FileStream> s_lost = [];

    /// <summary>The pool's threads may all be busy for longer than a lease lasts.</summary>
    private static readonly Lazy<Task> s_beating = new(() =>
        Task.Factory.StartNew(BeatAll, default, TaskCreationOptions.LongRunning, TaskScheduler.Default)
    );

    private readonly string _path;
    private readonly LockKind _kind;
    private readonly FileStream _file;
    private readonly Lock _gate = new();
    private DateTime _beatAt = DateTime.UtcNow;
    private bool _isLost;
    private bool _isDisposed;

    private LockFile(string path, LockKind kind, FileStream file) => (_path, _kind, _file) = (path, kind, file);

    /// <summary>Whether the lease has passed to another process.</summary>
    public bool IsLost
    {
        get
        {
            if (_kind == LockKind.Lease)
                Beat();
            return _isLost;
        }
    }

    /// <summary>Null while another process holds the file.</summary>
    public static LockFile? TryOpen(string path, LockKind kind)
    {
        if (Open(path) is not { } file)
            return null;
        LockFile held = new(path, kind, file);
        if (kind == LockKind.Plain)
        {
            // The signs of a holder that was killed would make this lock look like a silent lease.
            file.SetLength(0);
            return held;
        }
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
            // Closing a file that is lost would delete the new holder's, which has the same name.
            if (IsLost)
                s_lost.Add(_file);
            else
                _file.Dispose();
            _isDisposed = true;
        }
    }

    private static FileStream? Open(string path)
    {
        try
        {
            return new(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 1, FileOptions.DeleteOnClose);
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

    /// <summary>
    /// Gives a sign of life. A lease is lost if the path leads to a file without that sign. After a long silence, it is also lost if its
    /// file is gone, since the successor may have ended. Otherwise, that is a fault of the disk, which ends no run.
    /// </summary>
    private void Beat()
    {
        lock (_gate)
        {
            if (_isDisposed || _isLost)
                return;
            DateTime? own = TrySign();
            bool wasSilent = DateTime.UtcNow - _beatAt > s_silence - s_beat;
            _beatAt = DateTime.UtcNow;
            FileInfo file = new(_path);
            _isLost = own is null || !file.Exists ? wasSilent : file.LastWriteTimeUtc != own;
        }
    }

    /// <summary>Returns the time of the sign as the file system has it; null where writing fails.</summary>
    private DateTime? TrySign()
    {
        try
        {
            RandomAccess.Write(_file.SafeFileHandle, "\n"u8, 0);
            return File.GetLastWriteTimeUtc(_file.SafeFileHandle);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The checkpoints in the same folder tell of a disk that is full or gone.
            return null;
        }
    }

    /// <summary>
    /// Another process that holds the file, as one who waits for it sees it. Clocks of machines differ, so only a change counts.
    /// </summary>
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
                DiskFile.Delete(path);
                return true;
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                return false;
            }
        }
    }
}
