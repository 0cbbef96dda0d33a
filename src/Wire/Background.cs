namespace Gossip.Wire;

/// <summary>The one way to start work that nobody awaits, so that its failure is never lost.</summary>
internal static class Background
{
    /// <summary>Work that never ends.</summary>
    public static Task Never => new TaskCompletionSource().Task;

    /// <summary>Lets work for a lane run on, and reports to the member that has the lane.</summary>
    public static void Start(string what, Task work, ITransport lane) =>
        Start(what, work, (lane as Transport)?.Options.Notice ?? Console.Error.WriteLine);

    /// <summary>Runs blocking work on a thread of its own.</summary>
    public static void Start(string what, Action work, Action<string> report) => Start(what, OwnThread.Run(work), report);

    /// <summary>Lets a task run on. If it fails for another reason than the end of its process's part, one line says so.</summary>
    /// <param name="what">The work, as the subject of "failed".</param>
    /// <param name="work">The task.</param>
    /// <param name="report">Takes the line. One process may have several members, each with its own listener.</param>
    public static void Start(string what, Task work, Action<string> report) =>
        work.ContinueWith(
            failed =>
            {
                if (failed.Exception!.InnerException is not (null or OperationCanceledException or ObjectDisposedException) and var cause)
                    report($"{what} failed: {cause.Message.ReplaceLineEndings(" ")}");
            },
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted,
            TaskScheduler.Default
        );
}
