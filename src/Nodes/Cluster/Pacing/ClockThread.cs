using Gossip.Nodes.Actors;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>The one thread of a process that sleeps until the <see cref="Ticker"/> has something to tell.</summary>
internal sealed class ClockThread : IDisposable
{
    /// <summary>A wait that can be interrupted counts whole milliseconds, which is too coarse for shorter sleeps than this.</summary>
    private const double Coarse = 0.015;

    private readonly Ticker _ticker;
    private readonly Thread _thread;
    private readonly AutoResetEvent _wake = new(false);
    private volatile bool _isStopped;

    public ClockThread(Ticker ticker)
    {
        _ticker = ticker;
        ticker.Wake = () => _wake.Set();
        _thread = new Thread(Loop)
        {
            IsBackground = true,
            Name = "clocks",
            Priority = ThreadPriority.AboveNormal,
        };
        _thread.Start();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _isStopped = true;
        _ticker.Wake();
        _thread.Join();
        _ticker.Wake = () => { };
        _wake.Dispose();
    }

    private void Loop()
    {
        while (!_isStopped)
        {
            double seconds = _ticker.UntilDue();
            if (seconds < Coarse)
                FineSleep.For(seconds);
            else
                _wake.WaitOne((int)Math.Ceiling(1e3 * seconds));
            _ticker.Look();
        }
    }
}
