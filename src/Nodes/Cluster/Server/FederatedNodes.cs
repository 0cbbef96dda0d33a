using System.Collections.Immutable;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>The behaviour of a process's clients and of the server that it may hold. It drives their <see cref="FederationProcess"/>.</summary>
internal sealed class FederatedNodes : NodeBehaviour
{
    private readonly FederatedHost _host;
    private readonly FederationProcess _process;
    private readonly Action<Work> _compute;
    private readonly Queue<RoundTask> _held = new();
    private ulong _loggedTerm;
    private double _lag;

    public FederatedNodes(FederatedHost host, Inbox inbox, Action<Work> compute)
        : base(inbox)
    {
        (_host, _process, _compute) = (host, host.Process, compute);
        host.Compute = task =>
        {
            _held.Enqueue(task);
            BeginHeld();
        };
    }

    private double Time => _host.Clock.Now;

    private double Now => _host.Clock.Wall.Seconds();

    protected override void Hear(Arrival arrival) => _process.Receive(arrival.Header, arrival.Vector, Time, Now);

    protected override void Finish(WorkDone done)
    {
        _host.Rounds.Count(done, Now);
        _process.Computed(done.Node, Time, Now);
    }

    protected override void Check(double lag)
    {
        _lag += (lag - _lag) / 16;
        (_process.Unit, _process.Pace) = (_host.Learn(_process.Need(_host.Rounds.Seconds), _lag), _host.Clock.Unit);
        BeginHeld();
        _process.Beat(Time, Now);
        if (_process.Term != _loggedTerm)
            _host.Options.Log?.Invoke($"term {_loggedTerm = _process.Term} of the server begins");
        if (_process.Term > 0)
            _host.HasServer();
    }

    protected override void Handle(object message) => _process.See((MemberList)message, Time, Now);

    protected override void Write(double[]? mean)
    {
        if (_process.Kept.Term > 0)
            ServerCheckpoint.WriteLater(_host.Checkpoints!, _host.CheckpointSeat, _host.All.Digest, _process.Kept);
    }

    protected override NodesReport Report(Detail detail)
    {
        Federation federation = _host.All.Federation;
        ImmutableArray<NodeReport> clients = [.. _process.Clients.Select(ReportOf)];
        if (_process.Server.Held is not { Settled: { } book } server)
            return new(clients) { Term = _process.Term };
        (long rounds, long updates) = ReplicatedServerState.Counts(book, federation.Dimension);
        ImmutableArray<int> absent = [.. Enumerable.Range(0, federation.Clients).Where(client => !server.IsPresent(client))];
        double[] rows = detail switch
        {
            Detail.AllRows => [.. book],
            Detail.Estimates => [.. ReplicatedServerState.Model(book, federation.Dimension)],
            _ => [],
        };
        return new(clients.Add(new(federation.Clients, Time, 0, 0, server.KeepSeconds, server.Resends, [], rows)))
        {
            Term = _process.Term,
            Server = new(_process.Server.Term, server.SettledVersion, rounds, updates, absent)
            {
                Silent = [.. server.Silent],
                Shares = server.State.Latest?.Influences.Partial is { Count: > 0 } partial ? partial : null,
                Skipped = server.Skipped,
                Releases = federation.Method.Privacy is null ? 0 : server.State.Releases.ToArray().Max(),
            },
        };
    }

    private NodeReport ReportOf(LiveClient client)
    {
        Methods.Federated.LocalUpdate local = _host.All.Federation.Method.Local;
        long gradients = client.Done * local.StepsOf(client.Id) * local.GradientsEach;
        return new(client.Id, Time, gradients, 0, _host.Rounds.Seconds.GetValueOrDefault(client.Id), client.Resends, [], [])
        {
            Busy = _host.Rounds.BusyShare(client.Id, Now),
        };
    }

    /// <summary>A run without clocks goes on with whatever its clients compute, so they begin nothing while it is held.</summary>
    private void BeginHeld()
    {
        while (!_host.IsStill && _held.TryDequeue(out RoundTask? task))
            _compute(_host.Rounds.WorkOf(task));
    }
}
