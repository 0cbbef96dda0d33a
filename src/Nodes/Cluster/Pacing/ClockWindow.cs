using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>
/// Lets a process's clock wait when it is a few units ahead of what has been delivered: of the oldest exchange that its nodes have not
/// ended, and of the clocks of its neighbours, the processes that it shares an edge with. So no edge can fall behind its planned rate, and
/// the time of a run stands still while a process or a link is silent. Every message carries its sender's time, and a short one of its
/// own goes out when a third of the window has passed. For several threads.
/// </summary>
internal sealed class ClockWindow(MethodClock clock, IReadOnlyList<LiveNode> nodes, IMessageSender post)
{
    /// <summary>The units by which a process may be ahead, where nodes exchange at least once in a unit.</summary>
    private const double LeastWidth = 4;

    /// <summary>The units by which the clock may pass a tick that has not been told. A process that stalls thus lives through no time.</summary>
    private const double LatestTick = 0.5;

    /// <summary>The time is told again after so many seconds, in case a message was lost.</summary>
    private const double Again = 0.25;

    private readonly Lock _gate = new();
    private Dictionary<int, Neighbour> _byNode = [];
    private Neighbour[] _neighbours = [];
    private double _width = LeastWidth;
    private (double Time, double At) _told;

    /// <summary>The oldest open exchange of the nodes here.</summary>
    private (double Time, int Peer) _open = (double.PositiveInfinity, 0);

    /// <summary>What is furthest behind, and the clock's running seconds when that last moved on.</summary>
    private (double Time, int Peer) _last = (double.PositiveInfinity, 0);
    private double _movedAt;
    private double _nextTick = double.PositiveInfinity;

    /// <summary>The node that the clock waits for, and for how many seconds it has; null while the clock does not wait.</summary>
    public (int Node, double Seconds)? Awaited => clock.Now >= _last.Time + _width ? (_last.Peer, clock.Seconds - _movedAt) : null;

    /// <summary>Takes the neighbours of an epoch.</summary>
    /// <param name="epoch">The edges and their rates.</param>
    /// <param name="processOf">The address of each node's process.</param>
    /// <param name="own">The address of this process.</param>
    public void Enter(MembershipView epoch, IReadOnlyList<PeerAddress> processOf, PeerAddress own)
    {
        Edge[] used = [.. epoch.Rated.Graph.Edges.Where((_, e) => epoch.Rated.Rates[e] > 0)];
        (int Node, int Peer)[] ends =
        [
            .. used.SelectMany(edge => ((int Node, int Peer)[])[(edge.I, edge.J), (edge.J, edge.I)])
                .Where(end => processOf[end.Node] != processOf[end.Peer])
                .DistinctBy(end => (processOf[end.Node], processOf[end.Peer])),
        ];
        // The window is wider where exchanges are rare, and where a process has so many neighbours that telling them would be a burden.
        int degree = ends.CountBy(end => processOf[end.Node]).Select(process => process.Value).DefaultIfEmpty().Max();
        double density = Math.Min(1, 2 * epoch.Rated.TotalRate / Math.Max(1, epoch.Members.Length));
        Dictionary<PeerAddress, Neighbour> byProcess = ends.Where(end => processOf[end.Node] == own)
            .ToDictionary(end => processOf[end.Peer], end => new Neighbour(end.Node, end.Peer) { Time = clock.Now });
        lock (_gate)
        {
            _width = Math.Max(LeastWidth, degree / 2.0) / (density > 0 ? density : 1);
            _neighbours = [.. byProcess.Values];
            _byNode = epoch
                .Members.Where(node => byProcess.ContainsKey(processOf[node]))
                .ToDictionary(node => node, node => byProcess[processOf[node]]);
            _told = (double.NegativeInfinity, 0);
            Limit();
        }
    }

    /// <summary>Takes the time of a message from another process. A process that has just come sets its clock on to it.</summary>
    public void Hear(in EdgeHeader header)
    {
        lock (_gate)
        {
            if (!double.IsFinite(header.Time) || !_byNode.TryGetValue(header.From, out Neighbour? sender))
                return;
            clock.Follow(header.Time, apart: sender.IsHeard ? _width + 1 : LeastWidth + 1);
            sender.IsHeard = true;
            if (header.Time <= sender.Time)
                return;
            sender.Time = header.Time;
            Limit();
        }
    }

    /// <summary>Looks at the nodes' open exchanges. If that is due, it tells the neighbours the time and the need.</summary>
    /// <param name="nextTick">The time of the next tick that the nodes have not been told.</param>
    /// <param name="need">The unit that this process needs, in seconds.</param>
    public void Look(double nextTick, double need)
    {
        (double time, double now) = (clock.Now, clock.Wall.Seconds());
        Neighbour[] neighbours;
        lock (_gate)
        {
            _open = nodes.MinBy(node => node.OldestOpen.Time)!.OldestOpen;
            _nextTick = nextTick;
            Limit();
            if (time < _told.Time + _width / 3 && now < _told.At + Again)
                return;
            (_told, neighbours) = ((time, now), _neighbours);
        }
        // The time is not rounded as in an exchange, since rounding takes more than a window from the time of a long run.
        foreach (Neighbour other in neighbours)
            post.Send(new EdgeHeader(EdgeMessageKind.Clock, other.Node, other.Peer, 0, 0, 0, 0, need).Rough() with { Time = time }, []);
    }

    private void Limit()
    {
        (double Time, int Peer) last = _open;
        foreach (Neighbour other in _neighbours)
            last = other.Time < last.Time ? (other.Time, other.Peer) : last;
        if (last.Time != _last.Time)
            _movedAt = clock.Seconds;
        _last = last;
        clock.WaitAt(Math.Min(last.Time + _width, _nextTick + LatestTick));
    }

    /// <summary>A neighbouring process, by one edge from a node here to a peer there.</summary>
    private sealed record Neighbour(int Node, int Peer)
    {
        /// <summary>The latest time that it is known to have reached.</summary>
        public double Time { get; set; }

        public bool IsHeard { get; set; }
    }
}
