using System.Collections.Concurrent;
using Gossip.Core;

namespace Gossip.Peers;

/// <summary>The driver of one node of a <see cref="PeerGroup"/>: a thread that trains until the common clock has reached the run's end.</summary>
internal sealed class HostedLoop : IPeerDriver, IPeerLinks, IDisposable
{
    private readonly PeerGroup _group;
    private readonly IPeerModel _model;
    private readonly PeerNode _node;
    private readonly BlockingCollection<Action> _orders = [];
    private volatile Standing _told;
    private double _loss;
    private long _bytes;
    private bool _hasStarted;
    private bool _hasEnded;
    private bool _isAwaitingVerdict;

    /// <summary>The count of steps that the loop seems to have reached, until the node has checked that.</summary>
    private double? _claimedEnd;

    public HostedLoop(PeerGroup group, int number, PeerSettings settings, IPeerModel model)
    {
        (_group, Number, _model) = (group, number, model);
        _node = new(PeerSettings.AddressOf(number), settings, model.Fragments, this, this);
        _told = Now();
    }

    public int Number { get; }

    public PeerProgress Progress => _told.Progress;

    public PeerCounts Counts => _told.Counts;

    /// <summary>The nodes whose models are in the final mean, as far as this peer has seen; null while loops train.</summary>
    public IReadOnlyList<int>? Contributors { get; private set; }

    /// <summary>Whether the model is the final mean. A loop that has ended without it has diverged.</summary>
    public bool HasMean { get; private set; }

    /// <summary>Calls the node. Only the group's thread does that.</summary>
    public void Call(Action<PeerNode> call, double now)
    {
        _node.Now = now;
        call(_node);
        if (_claimedEnd is { } end && (_group.IsFinishing || !_node.IsClockProposed))
            FinishOrResume(end);
        if (_node.Phase < PeerPhase.Frozen)
            Contributors = null;
        else if (_node.Phase == PeerPhase.Frozen && _node.Sound.Select(PeerSettings.NodeOf) is var sound)
            Contributors = [.. Contributors?.Intersect(sound) ?? sound];
        _told = Now();
    }

    /// <summary>Waits for the common weights, trains until a count of steps or until told to finish, and waits for the final mean.</summary>
    /// <exception cref="RunFailedException">The model cannot take its step.</exception>
    public void Run(double end, CancellationToken stop)
    {
        while (!_hasStarted && !_hasEnded)
            _orders.Take(stop)();
        long steps = 0;
        do
        {
            for (; ClockAfter(steps) is var clock && GoesOn(clock, end); steps++)
                Step(clock, stop);
            _isAwaitingVerdict = true;
            _group.Post(this, _ => _claimedEnd = end);
            while (_isAwaitingVerdict && !_hasEnded)
                _orders.Take(stop)();
        } while (!_hasEnded);
    }

    public void Dispose() => _orders.Dispose();

    Span<float> IPeerDriver.Mirror(long offset, int count) => _model.Mirror(offset, count);

    void IPeerDriver.Order(DriverOrder order, int fragment, long offset, int count) =>
        _orders.Add(() =>
        {
            _model.CarryOut(order, offset);
            _group.Post(this, node => node.Done(fragment));
        });

    void IPeerDriver.Start() => _orders.Add(() => _hasStarted = true);

    void IPeerDriver.End(string? failure) => _orders.Add(() => (HasMean, _hasEnded) = (failure is null, true));

    void IPeerDriver.Notice(string line) => _group.Notice($"{Progress.Members[0]}: {line}");

    bool IPeerLinks.TrySend(string to, in PeerMessage message, ReadOnlySpan<byte> bytes)
    {
        bool isSent = _group.TrySend(Number, PeerSettings.NodeOf(to), message, bytes);
        _bytes += isSent && message.Kind != PeerMessageKind.Hello ? bytes.Length : 0;
        return isSent;
    }

    long IPeerLinks.BytesFrom(string from) => _group.BytesFrom(PeerSettings.NodeOf(from));

    private bool GoesOn(double clock, double end) => !_group.IsFinishing && clock < end - 0.5;

    private void Step(double clock, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        double loss = _model.Step(clock, 1);
        _group.Post(this, node => Count(node, loss));
        for (int waiting = _orders.Count; waiting > 0; waiting--)
            _orders.Take(stop)();
    }

    /// <summary>An exchange with a slower peer may have set the clock back since the loop has read it.</summary>
    private void FinishOrResume(double end)
    {
        _claimedEnd = null;
        _told = Now();
        if (GoesOn(Progress.Steps, end))
            _orders.Add(() => _isAwaitingVerdict = false);
        else
            _node.Finish();
    }

    private void Count(PeerNode node, double loss)
    {
        _loss += double.IsFinite(loss) ? loss : 0;
        node.Step();
    }

    /// <summary>The common clock, with the own steps that the node has not heard of yet.</summary>
    private double ClockAfter(long steps)
    {
        PeerProgress told = Progress;
        return told.Steps + steps - told.OwnSteps;
    }

    private Standing Now() => new(PeerProgress.Of(_node, _bytes), new(_node.Steps, _node.Exchanges / 2, _bytes, _loss));

    private sealed record Standing(PeerProgress Progress, PeerCounts Counts);
}
