using System.Globalization;
using Akka.Configuration;
using Akka.Dispatch;

namespace Gossip.Nodes.Engines.Events;

/// <summary>
/// A fixed number of threads for a dispatcher, as many as its <c>thread-count</c>. Akka finds it by its name.
/// They sleep until there is work. Akka's own look for more for a while first, which is most of what an idle process does.
/// With <c>latest-first</c>, they run the actor that was woken last:
/// its mailbox and the message that it waits for are still in the processor's cache.
/// </summary>
internal sealed class SleepingThreads(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) =>
        new Pool(id, int.Parse(Config.GetString("thread-count"), CultureInfo.InvariantCulture), Config.GetBoolean("latest-first"));

    private sealed class Pool : ExecutorService
    {
        private readonly Queue<IRunnable> _ready = new();
        private readonly Stack<IRunnable>? _latest;
        private int _sleeping;
        private bool _isOver;

        public Pool(string id, int count, bool isLatestFirst)
            : base(id)
        {
            _latest = isLatestFirst ? new() : null;
            for (int k = 1; k <= count; k++)
                new Thread(Work) { IsBackground = true, Name = $"{id}-{k}" }.Start();
        }

        public override void Execute(IRunnable run)
        {
            lock (_ready)
            {
                if (_isOver)
                    throw new RejectedExecutionException("the threads have ended");
                if (_latest is null)
                    _ready.Enqueue(run);
                else
                    _latest.Push(run);
                if (_sleeping > 0)
                    Monitor.Pulse(_ready);
            }
        }

        /// <summary>Actors that are ready still run.</summary>
        public override void Shutdown()
        {
            lock (_ready)
            {
                _isOver = true;
                Monitor.PulseAll(_ready);
            }
        }

        private void Work()
        {
            while (Next() is { } run)
                run.Run();
        }

        private IRunnable? Next()
        {
            lock (_ready)
            {
                for (; (_latest?.Count ?? _ready.Count) == 0 && !_isOver; _sleeping--)
                {
                    _sleeping++;
                    Monitor.Wait(_ready);
                }
                return _ready.TryDequeue(out IRunnable? run) || _latest?.TryPop(out run) == true ? run : null;
            }
        }
    }
}
