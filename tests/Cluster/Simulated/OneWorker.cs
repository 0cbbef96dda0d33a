using System.Runtime.CompilerServices;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>
/// Leaves the thread pool one worker, until it is disposed of. Tasks then run in an order that repeats, and whoever runs while the queue
/// is empty knows that all others wait. No other test may run meanwhile.
/// </summary>
internal sealed class OneWorker : IDisposable
{
    /// <summary>Tests that host several processes in this one block as many threads.</summary>
    private const int UsualThreads = 16;

    private static readonly TimeSpan s_deadlock = Effort.Patience(12);

    /// <summary>One worker, and those that stayed blocked the last time. Any further one may take work while the time runs on.</summary>
    private static int s_leastLimit = 1;

    private readonly ManualResetEventSlim _disposed = new();
    private readonly int _usualLimit;
    private readonly int _ports;
    private volatile int _limit;
    private long _turns;

    public OneWorker()
    {
        ThreadPool.GetMaxThreads(out _usualLimit, out _ports);
        _limit = _usualLimit;
        new Thread(BreakDeadlocks) { IsBackground = true }.Start();
    }

    [ModuleInitializer]
    public static void UseManyThreads() => ThreadPool.SetMinThreads(UsualThreads, 1);

    /// <summary>Lets all queued work run, and whatever that queues.</summary>
    public async ValueTask Drain()
    {
        _turns++;
        while (!Thread.CurrentThread.IsThreadPoolThread || ThreadPool.PendingWorkItemCount > 0)
            await Task.Yield();
        // Besides this worker, those count as busy that the test runner blocks.
        ThreadPool.GetAvailableThreads(out int idle, out _);
        if (idle > 0)
            ThreadPool.SetMaxThreads(_limit -= idle, _ports).ShouldBeTrue();
    }

    /// <summary>Waits until the workers of earlier tests have gone to sleep.</summary>
    public async Task Begin()
    {
        ThreadPool.SetMinThreads(1, 1).ShouldBeTrue();
        for (int look = 0; look < 3 || (_limit > s_leastLimit && look < 1000); look++)
        {
            Thread.Sleep(1);
            await Drain();
        }
        s_leastLimit = _limit;
    }

    public void Dispose()
    {
        _disposed.Set();
        ThreadPool.SetMaxThreads(_usualLimit, _ports);
        UseManyThreads();
    }

    /// <summary>Code that blocks the one worker for good would also starve the watchdog's timer.</summary>
    private void BreakDeadlocks()
    {
        for (long before = -1; !_disposed.Wait(s_deadlock); before = Volatile.Read(ref _turns))
        {
            if (Volatile.Read(ref _turns) == before)
                ThreadPool.SetMaxThreads(++_limit, _ports);
        }
    }
}
