namespace Gossip.Cluster.Tests.Simulated;

/// <summary>Simulated time. It jumps to the next event once every task and every thread of the simulation waits.</summary>
internal sealed class Agenda : TaskScheduler, IDisposable
{
    [ThreadStatic]
    private static OwnThread? t_thread;

    private readonly OneWorker _pool = new();
    private readonly PriorityQueue<Action, (TimeSpan, long)> _events = new();
    private readonly List<OwnThread> _threads = [];
    private long _order;
    private bool _hasBegun;

    public TimeSpan Now { get; private set; }

    public void At(TimeSpan time, Action action)
    {
        lock (_events)
            _events.Enqueue(action, (time, _order++));
    }

    public void After(double seconds, Action action) => At(Now + TimeSpan.FromSeconds(seconds), action);

    /// <summary>Goes on until something holds; false if it does not within so many seconds.</summary>
    public async Task<bool> RunUntil(Func<bool> holds, double seconds)
    {
        if (!_hasBegun)
            await _pool.Begin();
        _hasBegun = true;
        TimeSpan end = Now + TimeSpan.FromSeconds(seconds);
        while (true)
        {
            do await _pool.Drain();
            while (HasWork());
            if (holds())
                return true;
            if (!_events.TryPeek(out _, out (TimeSpan Time, long) next) || next.Time > end)
            {
                Now = end;
                return false;
            }
            Now = next.Time;
            _events.Dequeue()();
        }
    }

    /// <summary>Blocks a thread of the simulation until a task has ended.</summary>
    public static void Block(Task task)
    {
        OwnThread thread = t_thread.ShouldNotBeNull("only a thread of its own may block");
        lock (thread)
        {
            for (thread.Awaited = task; thread.Awaited is not null; )
                Monitor.Wait(thread);
        }
    }

    /// <summary>Threads of killed processes stay blocked.</summary>
    public void Dispose() => _pool.Dispose();

    protected override void QueueTask(Task task)
    {
        OwnThread thread = new();
        lock (_threads)
            _threads.Add(thread);
        new Thread(() =>
        {
            t_thread = thread;
            TryExecuteTask(task);
            lock (_threads)
                _threads.Remove(thread);
        })
        {
            IsBackground = true,
        }.Start();
    }

    protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

    protected override IEnumerable<Task> GetScheduledTasks() => [];

    /// <summary>Whether anything can still run at this moment. Blocked threads are woken one at a time, and only when all else waits.</summary>
    private bool HasWork()
    {
        bool isRunning;
        OwnThread? ready;
        lock (_threads)
            (isRunning, ready) = (
                _threads.Exists(thread => thread.Awaited is null),
                _threads.Find(thread => thread.Awaited is { IsCompleted: true })
            );
        if (isRunning)
            Thread.Yield();
        if (isRunning || ThreadPool.PendingWorkItemCount > 0)
            return true;
        ready?.Wake();
        return ready is not null;
    }

    private sealed class OwnThread
    {
        public volatile Task? Awaited;

        public void Wake()
        {
            lock (this)
            {
                Awaited = null;
                Monitor.Pulse(this);
            }
        }
    }
}
