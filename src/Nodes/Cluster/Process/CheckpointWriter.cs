using System.Collections.Concurrent;

namespace Gossip.Nodes.Live;

/// <summary>
/// Has checkpoints written, and knows how old the last ones are. A disk that is full or gone does not end the run: it is told once,
/// stays in sight as <see cref="Trouble"/>, and the next time it is tried again.
/// </summary>
internal sealed class CheckpointWriter(string folder, Action<string> notice, TimeProvider wall)
{
    private readonly long _began = wall.GetTimestamp();
    private readonly ConcurrentDictionary<int, long> _writtenAt = [];
    private readonly ConcurrentDictionary<int, object> _versions = [];
    private readonly Dictionary<int, string> _failed = [];
    private long _failures, _roundAt, _ticksOfRound;
    private int _writing;

    /// <summary>Where they go.</summary>
    public string Folder => folder;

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

    /// <summary>Begins a round of periodic checkpoints, unless the last has taken a tenth of the time since. The run waits while nodes write.</summary>
    public bool TryBeginRound()
    {
        if (Volatile.Read(ref _writing) > 0 || wall.GetTimestamp() - _roundAt < 10 * Volatile.Read(ref _ticksOfRound)) return false;
        (_roundAt, _ticksOfRound) = (wall.GetTimestamp(), 0);
        return true;
    }

    /// <summary>Writes that of a node, unless the one on the disk has an equal <paramref name="version"/>.</summary>
    public void Write(int node, object version, Func<NodeCheckpoint> state, ReadOnlyMemory<byte> digest)
    {
        bool isWritten = Write(node, _ =>
        {
            if (!version.Equals(_versions.GetValueOrDefault(node)) || !NodeCheckpoint.IsIn(folder, node)) state().Write(folder, digest);
        });
        if (isWritten) _versions[node] = version;
    }

    /// <summary>Notes that one on the disk is still current.</summary>
    public void Confirm(int key) => _writtenAt[key] = wall.GetTimestamp();

    /// <summary>Writes one; false where that failed.</summary>
    public bool Write(int key, Action<string> write)
    {
        long began = wall.GetTimestamp();
        Interlocked.Increment(ref _writing);
        try
        {
            write(folder);
            Interlocked.Add(ref _ticksOfRound, wall.GetTimestamp() - began);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            Interlocked.Increment(ref _failures);
            string trouble = $"checkpoints cannot be written to {folder} ({cause.Message.TrimEnd('.')})";
            lock (_failed)
            {
                if (_failed.Count == 0) notice($"{trouble}; the run continues and retries");
                _failed[key] = trouble;
            }
            return false;
        }
        finally
        {
            Interlocked.Decrement(ref _writing);
        }
        _writtenAt[key] = wall.GetTimestamp();
        lock (_failed)
            if (_failed.Remove(key) && _failed.Count == 0) notice("checkpoints are written again");
        return true;
    }
}
