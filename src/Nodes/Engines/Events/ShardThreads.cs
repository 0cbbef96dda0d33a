using System.Globalization;
using Akka.Configuration;
using Akka.Dispatch;

namespace Gossip.Nodes.Engines.Events;

/// <summary>
/// A fixed number of threads for a dispatcher, as many as its <c>thread-count</c>. Akka finds it by its name. The threads run the actor
/// that was woken last: its mailbox and the message that it waits for are still in the processor's cache.
/// </summary>
internal sealed class ShardThreads(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) =>
        new Pool(id, int.Parse(Config.GetString("thread-count"), CultureInfo.InvariantCulture));

    private sealed class Pool : ExecutorService
    {
        private readonly Stack<IRunnable> _ready = new();
        private int _sleeping;
        private bool _isOver;

        public Pool(string id, int count)
            : base(id)
        {
            for (int k = 1; k <= count; k++)
                new Thread(Work) { IsBackground = true, Name = $"{id}-{k}" }.Start();
        }

        public override void Execute(IRunnable run)
        {
            lock (_ready)
            {
                if (_isOver)
                    throw new RejectedExecutionException("the threads have ended");
                _ready.Push(run);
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
                for (; _ready.Count == 0 && !_isOver; _sleeping--)
                {
                    _sleeping++;
                    Monitor.Wait(_ready);
                }
                return _ready.TryPop(out IRunnable? run) ? run : null;
            }
        }
    }
}
