using System.Runtime.ExceptionServices;

namespace Gossip.Wire.Connections;

/// <summary>Tries several ways to a process. Each has a head start on the next, so a silent way costs no more than that.</summary>
internal static class Race
{
    /// <summary>The connection of the first way that arrives. If none does, it throws what the first one to fail threw.</summary>
    /// <param name="ways">The ways, in the order of preference. Each is asked for only when its turn has come.</param>
    /// <param name="stop">Ends all attempts.</param>
    /// <param name="headStart">Milliseconds from the start of a way to the start of the next, unless a way fails sooner.</param>
    public static ServiceConnection First(
        IEnumerable<Func<CancellationToken, ServiceConnection>> ways,
        CancellationToken stop,
        int headStart = 1000
    )
    {
        using CancellationTokenSource decided = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using IEnumerator<Func<CancellationToken, ServiceConnection>> next = ways.GetEnumerator();
        List<Task<ServiceConnection>> running = [];
        Exception? failure = null;
        try
        {
            while (true)
            {
                bool hasBegun = next.MoveNext();
                if (hasBegun)
                    running.Add(Begin(next.Current, decided.Token));
                if (running.Count == 0)
                    ExceptionDispatchInfo.Throw(failure ?? new IOException("no relay is known"));
                int done = Task.WaitAny([.. running], hasBegun ? headStart : Timeout.Infinite, stop);
                if (done < 0)
                    continue;
                Task<ServiceConnection> attempt = running[done];
                running.RemoveAt(done);
                if (attempt.IsCompletedSuccessfully)
                    return attempt.Result;
                stop.ThrowIfCancellationRequested();
                failure ??= attempt.Exception!.InnerException;
            }
        }
        catch (OperationCanceledException) when (failure is WireException { Cause: RefusalCause.Proxy })
        {
            // Behind a proxy the direct way is silent, and the proxy's words are what the user needs.
            throw failure;
        }
        finally
        {
            decided.Cancel();
            foreach (Task<ServiceConnection> loser in running)
                loser.ContinueWith(
                    late => late.Result.Dispose(),
                    default,
                    TaskContinuationOptions.OnlyOnRanToCompletion,
                    TaskScheduler.Default
                );
        }
    }

    private static Task<ServiceConnection> Begin(Func<CancellationToken, ServiceConnection> way, CancellationToken stop) =>
        OwnThread.Run(() => way(stop));
}
