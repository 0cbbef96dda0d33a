using System.Diagnostics;
using Akka.Actor;
using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Federated;
using Gossip.Nodes.Federated.Live;
using Gossip.Nodes.Live;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>The actor around a process's servers on a graph. Messages, beats and members come as messages to it, and other actors do the local rounds.</summary>
internal sealed class NeighbourhoodActor : UntypedActor
{
    private readonly NeighbourhoodHost _host;
    private readonly Dictionary<int, double> _seconds = [];
    private readonly Dictionary<int, BusyShare> _busy;
    private readonly Dictionary<int, (long Rounds, double[]? Mean)> _written = [];

    /// <summary>The time of the slowest node here, and when it was first seen.</summary>
    private (double Time, long At) _seen;

    public NeighbourhoodActor(NeighbourhoodHost host)
    {
        _host = host;
        _busy = host.Servers.Keys.ToDictionary(node => node, _ => new BusyShare());
        IActorRef self = Self;
        IActorRef[] workers = [.. host.Workspaces.Select(Worker)];
        host.Compute = task => workers[task.Client % workers.Length].Tell(task, self);
    }

    private static double Now => Stopwatch.GetTimestamp() / (double)Stopwatch.Frequency;

    private IEnumerable<NeighbourhoodServer> Members => _host.Servers.Values.Where(server => server.IsMember);

    protected override SupervisorStrategy SupervisorStrategy() => Supervision.Escalating;

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Arrival arrival:
                _host.Servers[arrival.Header.To].Receive(arrival.Header, arrival.Vector);
                arrival.Return();
                _host.Inbox.Took();
                Advance(_host.Servers[arrival.Header.To]);
                break;
            case RoundDone done:
                double before = _seconds.GetValueOrDefault(done.Client, done.Seconds);
                _seconds[done.Client] = before + (done.Seconds - before) / 8;
                _busy[done.Client].Add(done.Seconds, Now);
                _host.Servers[done.Client].Client.Computed();
                Advance(_host.Servers[done.Client]);
                break;
            case CheckTimeouts check:
                check.Take();
                Pace();
                foreach (NeighbourhoodServer server in Members)
                    Advance(server);
                break;
            case bool[] isPresent:
                See(isPresent);
                break;
            case Save save:
                foreach (NeighbourhoodServer server in _host.Servers.Values)
                    Write(server, save.Mean);
                break;
            case LookAtAll look:
                look.Answer.TrySetResult(new(0, [.. Members.Select(server => Report(server, look.Detail))], null));
                break;
        }
    }

    private IActorRef Worker(LocalRound workspace, int number)
    {
        Federation federation = _host.Federation;
        Props worker = Props.Create(() => new LocalRoundActor(federation, workspace));
        return Context.ActorOf(worker.WithDispatcher("gradients"), $"rounds-{number}");
    }

    private void Advance(NeighbourhoodServer server) => server.Advance(_host.Clock.Now, Now, _host.Clock.IsRunning);

    /// <summary>The clock only keeps rounds from going faster than its unit. It stays within the open round of the slowest node here.</summary>
    private void Pace()
    {
        if (Members.MinBy(server => server.Rounds) is not { } slowest)
            return;
        _host.Clock.KeepWithin(slowest.Time, slowest.Tick);
        if (!_host.Clock.IsRunning || _seen.At == 0)
        {
            _seen = (slowest.Time, Stopwatch.GetTimestamp());
        }
        else if (slowest.Time > _seen.Time)
        {
            double unit = Stopwatch.GetElapsedTime(_seen.At).TotalSeconds / (slowest.Time - _seen.Time);
            _host.MeasuredUnit += (unit - _host.MeasuredUnit) / 4;
            _seen = (slowest.Time, Stopwatch.GetTimestamp());
        }
    }

    private void See(bool[] isPresent)
    {
        Graph members = SurvivingSubgraph.Of(_host.Federation.Graph!, node => isPresent[node]);
        foreach (NeighbourhoodServer server in _host.Servers.Values)
        {
            server.Screen?.Forget();
            server.See(isPresent[server.Node] ? members : null);
        }
    }

    private void Write(NeighbourhoodServer server, double[]? mean)
    {
        bool isWritten = _host.Checkpoints!.Write(server.Node, folder =>
        {
            if (_written.GetValueOrDefault(server.Node) == (server.Rounds, mean) && NodeCheckpoint.IsIn(folder, server.Node))
                return;
            double[] x = mean ?? LongVectors.Copy(server.Model);
            new NodeCheckpoint(server.Node, _host.Incarnation, server.Time, server.Gradients, x).Write(folder, _host.Agreed);
        });
        if (isWritten)
            _written[server.Node] = (server.Rounds, mean);
    }

    private NodeReport Report(NeighbourhoodServer server, Detail detail)
    {
        double[] model = detail == Detail.Counts ? [] : LongVectors.Copy(server.Model);
        (long earlierGradients, long earlierUpdates) = _host.Earlier[server.Node];
        return new(server.Node, server.Time, server.Gradients, 0, _seconds.GetValueOrDefault(server.Node), server.Resends, [], model)
        {
            EarlierGradients = earlierGradients,
            Busy = _busy[server.Node].At(Now),
            Rounds = server.Rounds,
            Updates = server.Client.Updates - earlierUpdates,
        };
    }
}
