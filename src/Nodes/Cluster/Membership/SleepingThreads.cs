using Akka.Dispatch;

namespace Gossip.Nodes.Live;

/// <summary>Threads of a dispatcher's own that sleep until there is something to do. Akka's look for more for a while first, which is most of what an idle process does.</summary>
internal sealed class SleepingThreads : ExecutorService
{
    private readonly Queue<IRunnable> _waiting = new();
    private bool _isOver;

    public SleepingThreads(string id, int count) : base(id)
    {
        for (int k = 1; k <= count; k++) new Thread(Work) { IsBackground = true, Name = $"{id}-{k}" }.Start();
    }

    public override void Execute(IRunnable run)
    {
        lock (_waiting)
        {
            if (_isOver) throw new RejectedExecutionException("the threads have ended");
            _waiting.Enqueue(run);
            Monitor.Pulse(_waiting);
        }
    }

    /// <summary>What waits is still done.</summary>
    public override void Shutdown()
    {
        lock (_waiting)
        {
            _isOver = true;
            Monitor.PulseAll(_waiting);
        }
    }

    private void Work()
    {
        while (Next() is { } run) run.Run();
    }

    private IRunnable? Next()
    {
        lock (_waiting)
        {
            while (_waiting.Count == 0)
            {
                if (_isOver) return null;
                Monitor.Wait(_waiting);
            }
            return _waiting.Dequeue();
        }
    }
}
