namespace Gossip.Nodes.Cluster.Wire;

/// <summary>The one way to start work that nobody awaits, so that its failure is never lost.</summary>
internal static class Background
{
    /// <summary>Hears of the failures that nobody else takes. While it has no listener, they go to standard error.</summary>
    public static event Action<string>? Failed;

    /// <summary>Runs blocking work on a thread of its own.</summary>
    public static void Start(string what, Action work) => Start(what, OwnThread.Run(work));

    /// <summary>Lets a task run on. If it fails for another reason than the end of its process's part, one line says so.</summary>
    /// <param name="what">The work, as the subject of "failed".</param>
    /// <param name="work">The task.</param>
    /// <param name="report">Takes the line; null leaves it to <see cref="Failed"/>.</param>
    public static void Start(string what, Task work, Action<string>? report = null) =>
        work.ContinueWith(
            failed =>
            {
                if (failed.Exception!.InnerException is not (null or OperationCanceledException or ObjectDisposedException) and var cause)
                    (report ?? Failed ?? Console.Error.WriteLine)($"{what} failed: {cause.Message.ReplaceLineEndings(" ")}");
            },
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted,
            TaskScheduler.Default
        );
}
