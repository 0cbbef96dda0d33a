using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// The client of a node on a graph. Its updates count for the rounds that <see cref="FederatedEngine"/> would count them for,
/// however long they take to compute.
/// </summary>
internal sealed class OwnClient : IDisposable
{
    private readonly int _node;
    private readonly Federation _federation;
    private readonly Action<RoundTask> _compute;
    private readonly double[] _slot;

    /// <summary>A server without a model, which only says what an update counts.</summary>
    private readonly FederatedServer _scale;

    private Stage _stage = Stage.Idle;
    private bool _isComputing;
    private long _begun;
    private double _beginsAt;
    private double _arrivesAt;

    /// <summary>A client after so many updates; <paramref name="compute"/> does its local rounds, and then tells <see cref="Computed"/>.</summary>
    public OwnClient(int node, Federation federation, long updates, Action<RoundTask> compute)
    {
        (_node, _federation, _compute) = (node, federation, compute);
        (Updates, _begun) = (updates, updates);
        int length = Padding.Of(federation.Dimension);
        _slot = new double[length + federation.Method.Local.MemoryLength(length)];
        (int[] heard, double[] w) = Topology.MixingWeights.Row(federation.Graph!, node);
        int place = Array.IndexOf(heard, node);
        _scale = new(federation.Method, [1], [federation.Weights[node][place] / w[place]], federation.Seed, _ => false, new(1, 0));
    }

    private enum Stage
    {
        Idle,
        Working,
        Lost,
    }

    /// <summary>The updates that have counted.</summary>
    public long Updates { get; private set; }

    /// <summary>The local round that was begun last is done, or has been given up.</summary>
    public void Computed() => _isComputing = false;

    /// <summary>Drops the local round under way. The next one begins at a time.</summary>
    public void Restart(double time) => (_stage, _beginsAt) = (Stage.Idle, time);

    /// <summary>Begins the local rounds that are due at a model, and says whether all that counts for the round until a tick is there.</summary>
    public bool IsReady(ReadOnlySpan<double> model, double tick, bool mayWork)
    {
        while (_stage == Stage.Idle || (_stage == Stage.Lost && ArrivesBy(tick)))
        {
            if (!mayWork || _isComputing)
                return false;
            Begin(model, _stage == Stage.Lost ? _arrivesAt : _beginsAt);
        }
        return !(_isComputing && ArrivesBy(tick));
    }

    /// <summary>Ends the round at a tick: y += η_g ω δ, if an update has arrived. Returns the length t of the proximal step that belongs to it.</summary>
    public double AddTo(Span<double> y, double tick)
    {
        double t = 0;
        if (_stage == Stage.Working && ArrivesBy(tick))
        {
            LocalUpdate local = _federation.Method.Local;
            double weight = _federation.Method.ServerRate * _scale.Receive(0, [], 0);
            Vectors.Add(weight, _slot.AsSpan(0, y.Length), y);
            t = weight * local.StepsOf(_node) * local.RateAt(_beginsAt, _federation.Times.Nominal[_node]);
            Updates++;
            Restart(tick);
        }
        _scale.Close();
        return t;
    }

    /// <inheritdoc/>
    public void Dispose() => _scale.State.Dispose();

    private bool ArrivesBy(double tick) => ArrivalQueue.KeyOf(_arrivesAt) <= ArrivalQueue.KeyOf(tick);

    private void Begin(ReadOnlySpan<double> model, double time)
    {
        long round = _begun++;
        (double duration, bool isLost) = _federation.Times.Draw(_federation.Seed, _node, round);
        (_stage, _beginsAt, _arrivesAt) = (isLost ? Stage.Lost : Stage.Working, time, time + duration);
        if (isLost)
            return;
        model.CopyTo(_slot);
        _isComputing = true;
        _compute(new(_node, round, time, _slot));
    }
}
