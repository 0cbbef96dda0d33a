using System.Collections.Concurrent;
using Gossip.Nodes.Cluster.Node;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>
/// Has checkpoints written, and knows how old the last ones are. A disk that is full or gone does not end the run: it is told once,
/// stays in sight as <see cref="Trouble"/>, and the next time it is tried again. A periodic checkpoint costs its node only a copy: another
/// thread hashes and writes the copies, one after another. Each node has one buffer for its copy.
/// </summary>
internal sealed class CheckpointWriter(CheckpointShelf shelf, Action<string> notice, TimeProvider wall)
{
    private readonly long _began = wall.GetTimestamp();
    private readonly ConcurrentDictionary<int, long> _writtenAt = [];
    private readonly ConcurrentDictionary<int, Copy> _copies = [];
    private readonly Lock _queuing = new();
    private readonly Dictionary<int, string> _failed = [];
    private long _failures, _roundAt, _ticksOfRound;
    private volatile Task _last = Task.CompletedTask;

    /// <summary>Where they go.</summary>
    public CheckpointShelf Shelf => shelf;

    /// <summary>The same as a folder, outside a pool.</summary>
    public string Folder => shelf.Place;

    /// <summary>Why the last ones could not be written; empty where they were.</summary>
    public string Trouble
    {
        get
        {
            lock (_failed) return _failed.Values.FirstOrDefault() ?? "";
        }
    }

    /// <summary>How often writing one has failed.</summary>
    public long Failures => Interlocked.Read(ref _failures);

    /// <summary>Seconds since the oldest of the given ones was written, or since the start where it was not.</summary>
    public double Age(IEnumerable<int> keys) => keys.Select(k => _writtenAt.GetValueOrDefault(k, _began)).DefaultIfEmpty(_began).Max(at => wall.GetElapsedTime(at).TotalSeconds);

    /// <summary>Begins a round of periodic checkpoints, unless the last is still being written, or has taken a tenth of the time since.</summary>
    public bool TryBeginRound()
    {
        if (!_last.IsCompleted || wall.GetTimestamp() - _roundAt < 10 * Volatile.Read(ref _ticksOfRound)) return false;
        (_roundAt, _ticksOfRound) = (wall.GetTimestamp(), 0);
        return true;
    }

    /// <summary>Has a node's checkpoint written on another thread. <paramref name="state"/> copies the node into a buffer of so many numbers.</summary>
    public void WriteLater(int node, object version, int numbers, Func<double[], NodeCheckpoint> state, ReadOnlyMemory<byte> digest) =>
        WriteLater(node, version, numbers, NodeCheckpoint.NameOf(node), buffer =>
        {
            NodeCheckpoint copy = state(buffer);
            return () => copy.Write(shelf, digest);
        });

    /// <summary>Has a checkpoint written on another thread. It waits only where the buffer still holds another version that is being written.</summary>
    /// <param name="key">Whose checkpoint it is. Calls with one key come from one actor.</param>
    /// <param name="version">Equal for equal states. The same version is not copied again, and is written again only if its file is missing.</param>
    /// <param name="numbers">The length of the buffer.</param>
    /// <param name="name">Its name on the shelf.</param>
    /// <param name="take">Copies the state into the buffer at once, and returns the function that writes this copy.</param>
    public void WriteLater(int key, object version, int numbers, string name, Func<double[], Action> take)
    {
        Copy copy = _copies.GetOrAdd(key, _ => new(new double[numbers]));
        if (!version.Equals(copy.Version))
        {
            Task.WaitAny(copy.Writing);
            (copy.Write, copy.Version, copy.IsWritten) = (take(copy.Buffer), version, false);
        }
        if (!copy.Writing.IsCompleted) return;
        lock (_queuing) _last = copy.Writing = _last.ContinueWith(_ => WriteCopy(), CancellationToken.None, TaskContinuationOptions.LongRunning, Platform.Of(wall).Threads);
        Background.Start("writing a checkpoint", copy.Writing, notice);

        void WriteCopy()
        {
            if (copy.IsWritten && shelf.Has(name)) Confirm(key);
            else copy.IsWritten = TryWrite(key, _ => copy.Write());
        }
    }

    /// <summary>Ends when all copies that were taken so far are on the disk, or have failed.</summary>
    public Task Flush() => Task.WhenAny(_last);

    /// <summary>Notes that one on the disk is still current.</summary>
    public void Confirm(int key) => _writtenAt[key] = wall.GetTimestamp();

    /// <summary>Writes one on the caller's thread; false where that failed. An earlier copy goes first, so that it never replaces this one.</summary>
    public bool Write(int key, Action<string> write)
    {
        if (_copies.TryGetValue(key, out Copy? earlier)) Task.WaitAny(earlier.Writing);
        return TryWrite(key, write);
    }

    private bool TryWrite(int key, Action<string> write)
    {
        long began = wall.GetTimestamp();
        try
        {
            write(Folder);
            Interlocked.Add(ref _ticksOfRound, wall.GetTimestamp() - began);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            Interlocked.Increment(ref _failures);
            string trouble = $"checkpoints cannot be written to {Folder} ({cause.Message.TrimEnd('.')})";
            lock (_failed)
            {
                if (_failed.Count == 0) notice($"{trouble}; the run continues and retries");
                _failed[key] = trouble;
            }
            return false;
        }
        _writtenAt[key] = wall.GetTimestamp();
        lock (_failed)
            if (_failed.Remove(key) && _failed.Count == 0) notice("checkpoints are written again");
        return true;
    }

    /// <summary>The last copy of a node's state. The writing thread owns it until <see cref="Writing"/> has ended.</summary>
    private sealed class Copy(double[] buffer)
    {
        public double[] Buffer => buffer;

        public object? Version { get; set; }

        public Action Write { get; set; } = () => { };

        public bool IsWritten { get; set; }

        public Task Writing { get; set; } = Task.CompletedTask;
    }
}
