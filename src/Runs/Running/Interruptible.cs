namespace Gossip.Runs.Running;

/// <summary>Long work that writes nothing, so that it can be left in the middle.</summary>
internal static class Interruptible
{
    /// <summary>
    /// Does the work on a thread of its own, and leaves that thread to itself when asked to stop: whatever it is busy with, the caller
    /// goes on at once. Nobody else may free what the work uses.
    /// </summary>
    /// <exception cref="OperationCanceledException">asked to stop</exception>
    public static T Run<T>(Func<T> work, CancellationToken stop) =>
        stop.CanBeCanceled ? Task.Run(work, stop).WaitAsync(stop).GetAwaiter().GetResult() : work();
}
