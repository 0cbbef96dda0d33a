using Gossip.Experiments.Running;

namespace Gossip.Runs.Running;

/// <summary>
/// Lets a caller leave a run in the middle of a slice, and at no other moment. The whole run stays on one thread.
/// That thread does nothing more once the slice that was left has ended.
/// </summary>
internal sealed class SliceGuard
{
    private static readonly TimeSpan s_retry = TimeSpan.FromMilliseconds(10);

    private Phase _phase;

    private enum Phase
    {
        BetweenSlices,
        InSlice,
        Left,
    }

    /// <summary>Whether a slice was left. Its thread may still use what runs, so nobody may free that.</summary>
    public bool IsLeft => _phase == Phase.Left;

    /// <summary>Runs a loop of slices, and returns its result; null if <paramref name="leave"/> made the caller leave a slice.</summary>
    public StopReason? Run(Func<StopReason> loop, CancellationToken leave)
    {
        if (!leave.CanBeCanceled)
            return loop();
        Task<StopReason> running = Task.Factory.StartNew(
            loop,
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        WaitHandle ended = ((IAsyncResult)running).AsyncWaitHandle;
        WaitHandle.WaitAny([ended, leave.WaitHandle]);
        while (!running.IsCompleted)
        {
            if (Interlocked.CompareExchange(ref _phase, Phase.Left, Phase.InSlice) == Phase.InSlice)
                return null;
            ended.WaitOne(s_retry);
        }
        return running.GetAwaiter().GetResult();
    }

    /// <summary>Advances a run by one slice, on the loop's thread; false if the caller has left meanwhile.</summary>
    public bool Advance(Runnable run, double until, bool isSeen)
    {
        Interlocked.Exchange(ref _phase, Phase.InSlice);
        try
        {
            if (isSeen)
                run.Advance(until);
            else
                run.AdvanceUnseen(until);
        }
        finally
        {
            Interlocked.CompareExchange(ref _phase, Phase.BetweenSlices, Phase.InSlice);
        }
        return !IsLeft;
    }
}
