using Gossip.Core;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>The behaviour of a process's servers on a graph. It drives each <see cref="NeighbourhoodServer"/> by the clock.</summary>
internal sealed class NeighbourhoodNodes : NodeBehaviour
{
    private readonly NeighbourhoodHost _host;

    /// <summary>The time of the slowest node here, and the second at which it was first seen.</summary>
    private (double Time, double At)? _seen;

    public NeighbourhoodNodes(NeighbourhoodHost host, Inbox inbox, Action<Work> compute)
        : base(inbox)
    {
        _host = host;
        host.Compute = task => compute(host.Rounds.WorkOf(task));
    }

    private double Now => _host.Clock.Wall.Seconds();

    private IEnumerable<NeighbourhoodServer> Members => _host.Servers.Values.Where(server => server.IsMember);

    protected override void Hear(Arrival arrival)
    {
        NeighbourhoodServer server = _host.Servers[arrival.Header.To];
        server.Receive(arrival.Header, arrival.Vector);
        Advance(server);
    }

    protected override void Finish(WorkDone done)
    {
        _host.Rounds.Count(done, Now);
        _host.Servers[done.Node].Client.Computed();
        Advance(_host.Servers[done.Node]);
    }

    protected override void Check(double lag)
    {
        Pace();
        foreach (NeighbourhoodServer server in Members)
            Advance(server);
    }

    /// <summary>Takes the message that says of each node whether it is present.</summary>
    protected override void Handle(object message)
    {
        bool[] isPresent = (bool[])message;
        Graph members = SurvivingSubgraph.Of(_host.Federation.Graph!, node => isPresent[node]);
        foreach (NeighbourhoodServer server in _host.Servers.Values)
        {
            server.Screen?.Forget();
            server.See(isPresent[server.Node] ? members : null);
        }
    }

    protected override void Write(double[]? mean)
    {
        foreach (NeighbourhoodServer server in _host.Servers.Values)
        {
            (uint, long, double[]?) version = (_host.Incarnation, server.Rounds, mean);
            _host.Checkpoints!.WriteLater(server.Node, version, server.Model.Length, State, _host.Agreed);

            NodeCheckpoint State(double[] copy)
            {
                (mean is null ? server.Model : mean).CopyTo(copy);
                return new(server.Node, _host.Incarnation, server.Time, server.Gradients, copy);
            }
        }
    }

    protected override NodesReport Report(Detail detail) => new([.. Members.Select(server => ReportOf(server, detail))]);

    private void Advance(NeighbourhoodServer server) => server.Advance(_host.Clock.Now, Now, _host.Clock.IsRunning);

    /// <summary>The clock only keeps rounds from going faster than its unit. It stays within the open round of the slowest node here.</summary>
    private void Pace()
    {
        if (Members.MinBy(server => server.Rounds) is not { } slowest)
            return;
        _host.Clock.KeepWithin(slowest.Time, slowest.Tick);
        if (!_host.Clock.IsRunning || _seen is not var (time, at))
        {
            _seen = (slowest.Time, Now);
        }
        else if (slowest.Time > time)
        {
            double unit = (Now - at) / (slowest.Time - time);
            _host.MeasuredUnit += (unit - _host.MeasuredUnit) / 4;
            _seen = (slowest.Time, Now);
        }
    }

    private NodeReport ReportOf(NeighbourhoodServer server, Detail detail)
    {
        double[] model = detail == Detail.Counts ? [] : LongVectors.Copy(server.Model);
        (long earlierGradients, long earlierUpdates) = _host.Earlier[server.Node];
        double seconds = _host.Rounds.Seconds.GetValueOrDefault(server.Node);
        return new(server.Node, server.Time, server.Gradients, 0, seconds, server.Resends, [], model)
        {
            EarlierGradients = earlierGradients,
            Busy = _host.Rounds.BusyShare(server.Node, Now),
            Rounds = server.Rounds,
            Updates = server.Client.Updates - earlierUpdates,
        };
    }
}
