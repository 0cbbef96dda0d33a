using System.Collections.Concurrent;
using Gossip.Core;

namespace Gossip.Peers;

/// <summary>The driver of a TorchSharp module in this process. The loop's thread copies and adds; a thread of the node does the arithmetic.</summary>
/// <param name="mirror">The module's mirror.</param>
/// <param name="state">Its integer buffers and its optimizer.</param>
/// <param name="notice">Takes the notices.</param>
internal sealed class ModuleLoop(ModuleMirror mirror, LoopState state, Action<string> notice) : IStoredLoop, IDisposable
{
    private readonly BlockingCollection<Action> _orders = [];
    private readonly BlockingCollection<Action<PeerNode>> _events = [];
    private Func<PeerProgress> _progress = null!;
    private Task _node = Task.CompletedTask;
    private double _allowed = double.PositiveInfinity;
    private bool _hasStarted;
    private long _steps;
    private long _clock;

    /// <summary>Where the peer stood when the node heard of the last step.</summary>
    public PeerProgress Progress { get; private set; } = null!;

    /// <summary>The common clock, with the own steps that the node has not heard of yet. It never goes back.</summary>
    public long Clock
    {
        get
        {
            PeerProgress told = Progress;
            return _clock = Math.Max(_clock, (long)Math.Round(told.Steps + _steps - told.OwnSteps));
        }
    }

    /// <summary>Whether the peer's part is over.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Why it has ended without the final mean; null otherwise.</summary>
    public string? Failure { get; private set; }

    /// <summary>Returns when the module has the common weights.</summary>
    /// <param name="call">Calls the node.</param>
    /// <param name="progress">Asks where the node stands.</param>
    /// <param name="stop">Ends the waiting.</param>
    public void Join(Action<Action<PeerNode>> call, Func<PeerProgress> progress, CancellationToken stop)
    {
        _progress = progress;
        _node = Task.Factory.StartNew(() => TellNode(call), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        Obey(() => _hasStarted, stop);
    }

    /// <summary>Makes the loop throw, after the orders that have arrived.</summary>
    public void Fail(Exception cause) => _orders.Add(() => throw cause);

    /// <summary>Tells the node of a step, carries out the orders that have arrived, and waits while the loop leads too far.</summary>
    /// <param name="rate">The step's learning rate; NaN tells none.</param>
    /// <param name="loss">The loss of its batch; NaN tells none.</param>
    /// <param name="stop">Ends the waiting.</param>
    public void Step(double rate, double loss, CancellationToken stop)
    {
        _steps++;
        _events.Add(
            node =>
            {
                node.UseRate(rate);
                node.Step(loss);
            },
            stop
        );
        CarryOutOrders(stop);
        while (_steps >= _allowed)
            _orders.Take(stop)();
    }

    /// <summary>Ends the loop, and returns when the peer <see cref="HasEnded"/>.</summary>
    public void Finish(CancellationToken stop)
    {
        _events.Add(node => node.Finish(), stop);
        Obey(() => HasEnded, stop);
    }

    /// <summary>Carries out the orders that have arrived.</summary>
    public void CarryOutOrders(CancellationToken stop)
    {
        for (int waiting = _orders.Count; waiting > 0; waiting--)
            _orders.Take(stop)();
    }

    /// <summary>Returns when the node has heard all that the loop has told it.</summary>
    public void Dispose()
    {
        _events.CompleteAdding();
        _node.GetAwaiter().GetResult();
    }

    Span<float> IPeerDriver.Mirror(long offset, int count) => mirror[offset];

    void IPeerDriver.Order(DriverOrder order, int fragment, long offset, int count) =>
        _orders.Add(() =>
        {
            mirror.CarryOut(order, offset);
            _events.Add(node => node.Done(fragment));
        });

    void IPeerDriver.Start() => _orders.Add(() => _hasStarted = true);

    void IPeerDriver.Allow(double steps) => _orders.Add(() => _allowed = steps);

    void IPeerDriver.End(string? failure) => _orders.Add(() => (Failure, HasEnded) = (failure, true));

    void IPeerDriver.Notice(string line) => notice(line);

    Task<Blob> IStoredLoop.SaveOptimizer()
    {
        TaskCompletionSource<Blob> saved = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _orders.Add(() => saved.SetResult(state.Save()));
        return saved.Task;
    }

    void IStoredLoop.RestoreOptimizer(Blob saved) =>
        _orders.Add(() =>
        {
            if (!state.TryLoad(saved))
                notice("the snapshot has the state of another optimizer, so this one begins anew");
        });

    private void Obey(Func<bool> isDone, CancellationToken stop)
    {
        while (!isDone())
            _orders.Take(stop)();
        Progress = _progress();
    }

    private void TellNode(Action<Action<PeerNode>> call)
    {
        foreach (Action<PeerNode> happened in _events.GetConsumingEnumerable())
        {
            call(happened);
            Progress = _progress();
        }
    }
}
