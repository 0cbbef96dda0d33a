using System.Collections.Immutable;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Federated;
using Gossip.Nodes.Engines.State;
using Gossip.Wire;
using Inbox = Gossip.Nodes.Actors.Inbox;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>A process of servers on a graph in real time: each of its nodes is a <see cref="NeighbourhoodServer"/>. No process leads.</summary>
internal sealed class NeighbourhoodHost : ProcessHost
{
    private const double CheckSeconds = 0.002;

    private volatile Membership _members = new(0, 0, 0);

    /// <summary>Opens the port. <see cref="Start"/> also makes the actors and joins the cluster.</summary>
    public NeighbourhoodHost(LiveFederation all, HostOptions options, NodeCheckpoint[] starts)
        : base(
            options,
            [.. starts.Select(start => start.Node)],
            all.Digest,
            Padding.Of(all.Federation.Dimension) + 1,
            IncarnationAfter(starts.Max(start => start.Incarnation), options),
            CheckSeconds
        )
    {
        (Federation, Agreed) = (all.Federation, all.Digest);
        Rounds = new(Federation, OwnNodes) { Earlier = options.Ownership.Slots };
        Screen screen = NewScreen();
        Servers = starts.ToDictionary(
            start => start.Node,
            start => new NeighbourhoodServer(start.Node, Federation, start, Post, task => Compute(task)) { Screen = screen }
        );
        Earlier = Servers.Values.ToDictionary(server => server.Node, server => (server.Gradients, server.Client.Updates));
        foreach (NeighbourhoodServer server in Servers.Values.Where(server => server.Rounds > 0))
            Notice(FormattableString.Invariant($"node {server.Node} resumes from its checkpoint after {server.Rounds} rounds"));
        Clock.KeepWithin(Servers.Values.Min(server => server.Time), Servers.Values.Min(server => server.Tick));
        Wire.Received = (PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> vector) =>
        {
            if (header.Kind == EdgeMessageKind.Model && vector.Length == Federation.Dimension)
                Mean.Take(Wire, from, header, vector);
            else
                Post.Deliver(header, vector);
        };
        _ = new ReportHandler(Wire, Report, Obey, Lose);
    }

    public Federation Federation { get; }

    /// <summary>The digest of the experiment.</summary>
    public ReadOnlyMemory<byte> Agreed { get; }

    public IReadOnlyDictionary<int, NeighbourhoodServer> Servers { get; }

    /// <summary>What each node's checkpoint brought from earlier lives.</summary>
    public IReadOnlyDictionary<int, (long Gradients, long Updates)> Earlier { get; }

    public LocalRounds Rounds { get; }

    /// <summary>The seconds that rounds have lately taken for a unit of time.</summary>
    public double MeasuredUnit { get; set; }

    public uint Incarnation => Roles.Incarnation;

    /// <summary>Begins a local round.</summary>
    public Action<RoundTask> Compute { get; set; } = _ => { };

    internal override TimeScaleController Pacer => field ??= new(Clock, Clocks, Options);

    internal override int AllNodes => Federation.Clients;

    private protected override bool IsReady => _members.Id != 0;

    /// <summary>Starts a process with its nodes. A port that is taken, or a damaged checkpoint, is an <see cref="InputException"/>.</summary>
    public static Task<NeighbourhoodHost> Start(LiveFederation all, IReadOnlyList<int> nodes, HostOptions options)
    {
        Federation federation = all.Federation;
        IEnumerable<NodeCheckpoint?> saved = options.Shelf?.StartsOf(nodes, Saved) ?? nodes.Select(Saved);
        NodeCheckpoint[] starts = [.. nodes.Zip(saved, (node, found) => found ?? new(node, 0, 0, 0, all.Start ?? []))];
        return Started(new NeighbourhoodHost(all, options.For(federation.Clients, nodes.Count, 0), starts));

        NodeCheckpoint? Saved(int node) =>
            options.Shelf is { } shelf ? NodeCheckpoint.Find(shelf, node, federation.Dimension, all.Digest.Span) : null;
    }

    /// <inheritdoc/>
    internal override async Task<ProcessReport> Report(Detail detail)
    {
        ImmutableArray<NodeReport> nodes = (
            await AskOnlyActor(detail, (long)Servers.Count * Federation.Dimension).ConfigureAwait(false)
        ).Nodes;
        Membership members = _members;
        return Reported(members.Id, members.Nodes, nodes) with
        {
            // The run's time is that of the rounds that have ended.
            Time = nodes.Select(node => node.Time).DefaultIfEmpty().Min(),
            Unit = Math.Max(Clock.Unit, MeasuredUnit),
            Epochs = members.Number,
            Lacking = members.Id == 0 ? null : members.Lacking,
            Dimension = Federation.Dimension,
            RowNames = ["x"],
        };
    }

    private protected override ClusterListener Populate(ICluster cluster)
    {
        Inbox inbox = new(Math.Max(1024, 8 * Federation.Graph!.Edges.Length));
        Spawn(cluster, [new("servers", OwnNodes, inbox, compute => new NeighbourhoodNodes(this, inbox, compute), Rounds.Workers)]);
        Clocks.Set(Actors);
        return new FederatedWatch(this, cluster, Enter);
    }

    private protected override void ReturnNodes()
    {
        _members = _members with { Id = 0, Nodes = 0 };
        foreach (NeighbourhoodServer server in Servers.Values)
        {
            server.See(null);
            // The worker actor ended with the old actor system.
            server.Client.Computed();
            server.Client.Restart(server.Time);
        }
    }

    private protected override void DisposeNodes()
    {
        foreach (IDisposable each in Servers.Values.Append<IDisposable>(Rounds))
            each.Dispose();
    }

    private void Enter(MemberList roll, IReadOnlyList<Member> members)
    {
        uint[] lives = new uint[AllNodes];
        foreach (MemberEntry member in roll.Members.Where(member => !member.IsLeaving))
        foreach (int node in member.Clients.Except(roll.Excluded))
            lives[node] = member.Incarnation;
        Post.Know(FederatedWatch.LanesOf(this, members));
        ulong id = lives.Aggregate(CounterStream.Golden, (hash, life) => CounterStream.Mix(hash + life + CounterStream.Golden));
        if (id == _members.Id)
            return;
        Tell(Array.ConvertAll(lives, life => life != 0));
        _members = new(id, lives.Count(life => life != 0), _members.Number + 1)
        {
            Lacking = [.. Enumerable.Range(0, AllNodes).Where(node => lives[node] == 0)],
        };
        Notice(NoticeKind.Membership, FormattableString.Invariant($"membership: {_members.Nodes} of {AllNodes} nodes"));
    }

    /// <summary>Who takes part: a hash of the members' lives, 0 for none; how many nodes they have; and how many memberships there have been.</summary>
    private sealed record Membership(ulong Id, int Nodes, long Number)
    {
        /// <summary>The nodes that take no part.</summary>
        public int[] Lacking { get; init; } = [];
    }
}
