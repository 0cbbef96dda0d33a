using System.Collections.Immutable;
using System.Diagnostics;
using Akka.Actor;
using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Federated.Live;

/// <summary>The actor around a process's state machine: messages, beats and members come as messages to it, and local rounds are done by others.</summary>
internal sealed class FederatedActor : UntypedActor
{
    private readonly FederatedHost _host;
    private readonly FederationProcess _process;
    private readonly Federation _federation;
    private readonly Dictionary<int, double> _seconds = [];
    private readonly Dictionary<int, BusyShare> _busy;
    private readonly IActorRef[] _workers;
    private (ulong, long) _saved;
    private readonly List<RoundTask> _held = [];
    private double _lag;

    public FederatedActor(FederatedHost host)
    {
        (_host, _process, _federation) = (host, host.Process, host.All.Federation);
        _busy = _process.Clients.ToDictionary(client => client.Id, _ => new BusyShare());
        _workers = [.. host.Rounds.Select((local, k) => Context.ActorOf(Props.Create(() => new LocalRoundActor(_federation, local)).WithDispatcher("gradients"), $"rounds-{k}"))];
        host.Compute = (client, round, slot) =>
        {
            // a run without clocks goes on with what its clients compute: while it is held they begin nothing
            if (host.IsStill) _held.Add(new(client, round, host.Time, slot));
            else Begin(new(client, round, host.Time, slot));
        };
    }

    protected override SupervisorStrategy SupervisorStrategy() => Supervision.Escalating;

    protected override void OnReceive(object message)
    {
        double time = _host.Time, now = Stopwatch.GetTimestamp() / (double)Stopwatch.Frequency;
        switch (message)
        {
            case Arrival arrival:
                _process.Receive(arrival.Header, arrival.Vector, time, now);
                arrival.Return();
                _host.Inbox.Took();
                break;
            case CheckTimeouts check:
                _lag += (check.Take() - _lag) / 16;
                (_process.Unit, _process.Pace) = (_host.Learn(_process.Need(_seconds), _lag), _host.Pace);
                if (!_host.IsStill) BeginHeld();
                _process.Beat(time, now);
                if (_process.Term > 0) _host.HasServer();
                break;
            case RoundDone done:
                _seconds[done.Client] = _seconds.TryGetValue(done.Client, out double before) ? before + (done.Seconds - before) / 8 : done.Seconds;
                _busy[done.Client].Add(done.Seconds, now);
                _process.Computed(done.Client, time, now);
                break;
            case MemberList roll:
                _process.See(roll, time, now);
                break;
            case Save when _process.Kept.Term > 0 && _saved != (_process.Kept.Term, _process.Kept.Version):
                if (_host.Write()) _saved = (_process.Kept.Term, _process.Kept.Version);
                break;
            case LookAtAll look:
                look.Answer.TrySetResult(Look(time, now, look.Detail));
                break;
        }
    }

    private void Begin(RoundTask task) => _workers[task.Client % _workers.Length].Tell(task, Self);

    private void BeginHeld()
    {
        foreach (RoundTask task in _held) Begin(task);
        _held.Clear();
    }

    private FederatedLook Look(double time, double now, Detail detail)
    {
        Methods.Federated.LocalUpdate local = _federation.Method.Local;
        List<NodeReport> nodes = [.. _process.Clients.Select(c => new NodeReport(c.Id, time, c.Done * local.StepsOf(c.Id) * local.GradientsEach, 0, _seconds.GetValueOrDefault(c.Id), c.Resends, [], []) { Busy = _busy[c.Id].At(now) })];
        if (_process.Server.Held is not { Settled: { } book } server) return new(_process.Term, [.. nodes], null);
        (long rounds, long updates) = ReplicatedServerState.Counts(book, _federation.Dimension);
        ImmutableArray<int> absent = [.. Enumerable.Range(0, _federation.Clients).Where(i => !server.IsPresent(i))];
        nodes.Add(new(_federation.Clients, time, 0, 0, server.KeepSeconds, server.Resends, [], detail switch
        {
            Detail.AllRows => [.. book],
            Detail.Estimates => [.. ReplicatedServerState.Model(book, _federation.Dimension)],
            _ => [],
        }));
        return new(_process.Term, [.. nodes], new(_process.Server.Term, server.SettledVersion, rounds, updates, absent) { Skipped = server.Skipped, Releases = _federation.Method.Privacy is null ? 0 : server.State.Releases.ToArray().Max() });
    }
}
