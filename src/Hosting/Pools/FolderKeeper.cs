using Gossip.Core;
using Gossip.Nodes.Cluster;

namespace Gossip.Hosting.Pools;

/// <summary>
/// Works in the folders of a pool's member beside the training, in each one piece of work after another. A folder that is gone, full or
/// silent costs one warning, and the work is tried again later.
/// </summary>
/// <param name="platform">The machine.</param>
/// <param name="notice">Takes the warnings.</param>
internal sealed class FolderKeeper(Platform platform, Action<string> notice)
{
    /// <summary>EROFS of Linux and macOS.</summary>
    private const int ReadOnly = 30;

    private readonly Lock _gate = new();
    private readonly HashSet<string> _troubled = [];
    private readonly HashSet<string> _used = [];
    private readonly HashSet<string> _slow = [];
    private readonly Dictionary<SharedFolder, Task> _last = [];

    /// <summary>Takes some steps in a folder, each even if the one before has failed. Returns whether all have worked.</summary>
    /// <exception cref="InputException">A step has refused the process, or it has never had the right to write there.</exception>
    public Task<bool> Try(SharedFolder folder, params Action[] steps)
    {
        lock (_gate)
        {
            Task<bool> work = _last
                .GetValueOrDefault(folder, Task.CompletedTask)
                .ContinueWith(_ => Take(folder, steps), default, TaskContinuationOptions.LongRunning, platform.Threads);
            _last[folder] = work;
            return work;
        }
    }

    /// <summary>From now on, a lack of rights in a folder is a fault that may pass, and no mistake of the user.</summary>
    public void Trust(SharedFolder folder)
    {
        lock (_gate)
            _used.Add(folder.Path);
    }

    private bool Take(SharedFolder shared, Action[] steps)
    {
        (string folder, int written) = (shared.Path, shared.Written);
        using ITimer watch = platform.CreateTimer(_ => TellOfSilence(folder), null, Timeouts.SilentFolder, Timeout.InfiniteTimeSpan);
        Exception? fault = null;
        foreach (Action step in steps)
        {
            try
            {
                step();
            }
            catch (Exception cause) when (SharedFolder.IsFault(cause))
            {
                fault ??= cause;
            }
        }
        string why = fault?.Message.TrimEnd('.') ?? "";
        lock (_gate)
        {
            if (fault is UnauthorizedAccessException or IOException { HResult: ReadOnly } && !_used.Contains(folder))
                throw InputException.At(folder, $"a folder that cannot be written to ({why})", "a writable output folder");
            if (fault is not null && _troubled.Add(folder))
                notice($"warning: the folder {folder} cannot be used ({why}); the pool goes on, and tries again");
            else if (fault is null && shared.Written > written && _troubled.Remove(folder))
                notice($"the folder {folder} can be used again");
        }
        return fault is null;
    }

    private void TellOfSilence(string folder)
    {
        lock (_gate)
            if (_slow.Add(folder))
                notice(
                    $"warning: the folder {folder} has taken over {Timeouts.SilentFolder.TotalSeconds} s for one step; "
                        + "the pool goes on, and waits"
                );
    }
}
