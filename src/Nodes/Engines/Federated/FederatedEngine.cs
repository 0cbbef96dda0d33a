using System.Runtime.InteropServices;
using Gossip.Methods.Federated;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>
/// Virtual time of servers and their clients: takes updates in the order of <see cref="ArrivalQueue"/>, hands out models, and
/// ends rounds when their trigger says so. An update that arrives at the moment of a tick still counts for it. On a graph all
/// rounds end at the same ticks, the models being mixed before what the clients have done is added.
/// </summary>
internal sealed class FederatedEngine
{
    private readonly ClientDurations _times;
    private readonly LocalUpdate _local;
    private readonly bool _hasTerm;
    private readonly ulong _seed;
    private readonly ClientRouting _around;
    private readonly FederatedServer[] _servers;
    private readonly FederationState _state;
    private readonly IClientWork _work;
    private readonly ArrivalQueue _queue;
    private readonly Mixing? _mixing;
    private readonly ToldUpdates? _told;
    private readonly double _interval;
    private readonly bool _restartsAtOnce;
    private readonly int? _concurrency;
    private readonly List<(int Client, long Round)> _begun = [];
    private long _localRounds;

    public FederatedEngine(FederatedMethod method, ClientDurations times, ulong seed, Graph? graph, FederatedServer[] servers, FederationState state, IClientWork work)
    {
        (_times, _seed, _servers, _state, _work) = (times, seed, servers, state, work);
        (_around, _local, _hasTerm) = (state.Around, method.Local, method.Term is not null);
        _queue = new(times.Clients);
        _told = method.Distrust is { } distrust ? new(distrust, state, work) : null;
        _mixing = graph is null ? null : new(new MixingWeights(graph), _told?.Gossip);
        _interval = method.Trigger is TimerTrigger timer ? timer.Interval : double.PositiveInfinity;
        _restartsAtOnce = method.Trigger is BufferTrigger { RestartsAtOnce: true };
        _concurrency = (method.Trigger as BufferTrigger)?.Concurrency;
    }

    /// <summary>Told every update that a server takes in, with the server, when it has been taken in.</summary>
    public Action<int, ClientUpdate>? Received { get; init; }

    /// <summary>Told the end of every round, at its time, with the server.</summary>
    public Action<int, double>? Closed { get; init; }

    /// <summary>The most clients that are trained at once, where they begin at the same moment: so a run is the same however it is cut into slices.</summary>
    public int Together { get; init; } = 1;

    /// <summary>Puts the clients of a state that was loaded back to work.</summary>
    public void Restore()
    {
        _localRounds = _state.LocalRounds.Sum();
        for (int i = 0; i < _state.Clients; i++)
            if (!double.IsNaN(_state.Arrival[i])) _queue.Add(_state.Arrival[i], i);
    }

    /// <summary>Runs all that happens up to and including a time; false where it must wait for a client's work.</summary>
    public bool Run(double until)
    {
        if (!_state.IsOpen)
        {
            _state.IsOpen = true;
            for (int s = 0; s < _servers.Length; s++) Start(s, _servers[s].Open(), 0);
            FillPlaces(0);
        }
        long limit = ArrivalQueue.KeyOf(until);
        while (true)
        {
            Begin();
            double tick = _interval < double.PositiveInfinity ? (_state.Server.Rounds + 1) * _interval : double.PositiveInfinity;
            long tickKey = double.IsFinite(tick) ? ArrivalQueue.KeyOf(tick) : long.MaxValue;
            if (_queue.Count > 0 && _queue.First.Key <= Math.Min(limit, tickKey))
            {
                if (!Arrive(_queue.First.Client)) return false;
            }
            else if (tickKey <= limit)
            {
                Close(tick);
            }
            else
            {
                return true;
            }
        }
    }

    private bool Arrive(int client)
    {
        double time = _state.Arrival[client];
        bool isLost = _state.IsLost[client];
        if (!isLost && (!_work.IsDone(client) || _told?.TryLook(client) == false)) return false;
        _queue.RemoveFirst();
        _state.Arrival[client] = double.NaN;
        if (isLost) Release(client, time);
        else Deliver(client, time);
        FillPlaces(time);
        return true;
    }

    private void Deliver(int client, double time)
    {
        bool isFull = false, isDropped = false;
        double stride = _hasTerm ? _local.StepsOf(client) * _local.RateAt(_state.Began[client], _times.Nominal[client]) : 0;
        foreach (ClientRouting.Ear ear in _around.Ears[client])
        {
            FederatedServer server = _servers[ear.Server];
            double? counted = server.Receive(ear.Place, _told is null ? _state.Slot(client) : _told.At(ear.Server, client), stride, _state.Base[client]);
            // the client has changed its control, so the server follows even if it drops the update
            if (_state.Control.Length > 0) Methods.Vectors.Add(server.ImportanceOf(ear.Place), _state.ControlMessage(client), _state.Control);
            isDropped = counted is null;
            if (counted is not { } weight) continue;
            _state.Batches?.Receive(client, weight);
            Received?.Invoke(ear.Server, new(time, client, server.State.Rounds, _state.Base[client], weight));
            isFull |= server.IsFull;
        }
        if (isFull) Close(time);
        if (_restartsAtOnce || isDropped) Release(client, time);
    }

    /// <summary>A client may begin anew. It does so at once, unless the concurrency is limited.</summary>
    private void Release(int client, double time)
    {
        if (_concurrency is null) Start(client, time);
    }

    /// <summary>Where the concurrency is limited, idle clients take the free places.</summary>
    private void FillPlaces(double time)
    {
        if (_concurrency is not { } places) return;
        int waiting = _restartsAtOnce ? 0 : _state.Server.Gathered;
        while (_queue.Count < Math.Min(places, _state.Clients - waiting)) Start(_servers[0].DrawIdle(_localRounds, IsIdle), time);
    }

    /// <summary>Whether a client neither trains nor waits for the end of the round.</summary>
    private bool IsIdle(int client) => double.IsNaN(_state.Arrival[client]) && (_restartsAtOnce || _state.Server.LastRound[client] < _state.Server.Rounds);

    /// <summary>Ends the round of all servers: there is one, or a timer that ticks for all.</summary>
    private void Close(double time)
    {
        _mixing?.Mix(_state);
        _state.Batches?.Test(_state.Server.Sum);
        for (int s = 0; s < _servers.Length; s++)
        {
            _servers[s].Close();
            Closed?.Invoke(s, time);
        }
        for (int s = 0; s < _servers.Length; s++) Start(s, _servers[s].Next, time);
    }

    /// <summary>Those that a server names begin anew where it is their home.</summary>
    private void Start(int server, ReadOnlySpan<int> places, double time)
    {
        foreach (int place in places)
            if (_around.Clients[server][place] is int client && _around.HomeOf(client) == server) Release(client, time);
    }

    private void Start(int client, double time)
    {
        long round = _state.LocalRounds[client]++;
        _localRounds++;
        ServerState home = _state.Servers[_around.HomeOf(client)];
        (double duration, bool isLost) = _times.Draw(_seed, client, round);
        (_state.Arrival[client], _state.IsLost[client], _state.Base[client]) = (time + duration, isLost, home.Rounds);
        _queue.Add(_state.Arrival[client], client);
        if (isLost) return;
        _servers[_around.HomeOf(client)].HandOut(_around.PlaceOf(client));
        home.Model.CopyTo(_state.Slot(client));
        _state.Control.CopyTo(_state.ControlMessage(client));
        _state.Began[client] = time;
        _begun.Add((client, round));
        if (_begun.Count == Together) Begin();
    }

    /// <summary>Those that have their models go to work.</summary>
    private void Begin()
    {
        if (_begun.Count == 0) return;
        _work.Begin(CollectionsMarshal.AsSpan(_begun));
        _begun.Clear();
    }
}
