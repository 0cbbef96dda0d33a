namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>The one thread of a process that sleeps until the <see cref="Ticker"/> has something to tell.</summary>
internal sealed class ClockThread : IDisposable
{
    private readonly Ticker _ticker;
    private readonly Thread _thread;
    private readonly ManualResetEventSlim _wake = new(false, spinCount: 0);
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
            _wake.Wait((int)Math.Round(1e3 * _ticker.UntilDue()));
            _wake.Reset();
            _ticker.TellDue();
        }
    }
}
