using System.Globalization;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Federated;
using Gossip.Nodes.Engines.Federated.Secure;
using Gossip.Wire;
using Inbox = Gossip.Nodes.Actors.Inbox;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// A process of a federated run in real time: its clients, and the server while it is the oldest process that lives.
/// </summary>
internal sealed class FederatedHost : ProcessHost
{
    private const double CheckSeconds = 0.002;
    private string _members = "";
    private volatile bool _hasServer;
    private long _written;
    private double _roundSeconds;

    /// <summary>Opens the port. <see cref="Start"/> also makes the actors and joins the cluster.</summary>
    internal FederatedHost(LiveFederation all, IReadOnlyList<int> clients, HostOptions options, FederatedRecording? recording)
        : base(options, clients, all.Digest, LongestVector(all), IncarnationAfter(0, options), CheckSeconds)
    {
        All = all;
        Rounds = new(all.Federation, clients) { Earlier = options.Ownership.Slots };
        LeaderCallbacks calls = new()
        {
            Notice = Notice,
            Screen = NewScreen(),
            Began = recording?.Began ?? (_ => { }),
            Counted = recording is null ? null : (in UpdateRecord record, ReadOnlySpan<double> _) => recording.Counted(record),
        };
        Process = new(all, clients, Roles.Incarnation, Post, (client, round, slot) => Compute(new(client, round, Clock.Now, slot)), calls);
        if (options.Shelf is { } shelf
            && ServerCheckpoint.Find(shelf, CheckpointSeat, all.Digest.Span, Process.Kept,
                Methods.Federated.StalenessTally.Size(all.Federation.Method, all.Federation.Clients))
            && !options.Ownership.TellsOfMembers)
            Notice(string.Create(CultureInfo.InvariantCulture, $"found a checkpoint of the server after {ReplicatedServerState.Counts(Process.Kept.State, all.Federation.Dimension).Rounds} rounds"));
        // The steps of the first local rounds follow the schedule from where it was.
        if (options.Ownership.NodesMove)
            Clock.KeepWithin(ReplicatedServerState.TimeIn(Process.Kept.State, all.Federation), Clock.Limit);
        Process.Server.PartsGoOn = options.Ownership.PartsGoOn;
        if (Checkpoints is not null) Process.Kept.Write = Write;
        if (Checkpoints is not null && all.Federation.Method.Privacy is not null) Process.Kept.IsSafe = WriteEachRound;
        Wire.Received = (PeerAddress _, in EdgeHeader header, ReadOnlySpan<double> vector) =>
        {
            Pacer.Hear(header.Unit);
            if (header.Kind == EdgeMessageKind.Announce) Clock.Hear(header.Time);
            Post.Deliver(header, vector);
        };
        _ = new ReportHandler(Wire, Report, Obey, Lose);
    }

    internal LiveFederation All { get; }

    private static int LongestVector(LiveFederation all)
    {
        int ofSecureSums = all.IsSecure ? Parcel.MostWords(all.Federation.Clients, all.Federation.Dimension) : 0;
        return Math.Max(ReplicatedServerState.Size(all.Federation), ofSecureSums);
    }

    internal FederationProcess Process { get; }

    internal LocalRounds Rounds { get; }

    /// <summary>Begins a local round of a client.</summary>
    internal Action<RoundTask> Compute { get; set; } = _ => { };

    internal override TimeScaleController Pacer => field ??= new(Clock, Clocks, Options);

    internal override int AllNodes => All.Federation.Clients;

    private protected override bool IsReady => _hasServer;

    private protected override IEnumerable<int> CheckpointKeys => [CheckpointSeat];

    /// <summary>The number in the name of its checkpoint. A pool has one for all seats, since these change.</summary>
    internal int CheckpointSeat => Options.Ownership.NodesMove ? 0 : Process.Seat;

    /// <summary>Starts a process with its clients. A port that is taken, or a damaged checkpoint, is an <see cref="InputException"/>.</summary>
    public static async Task<FederatedHost> Start(LiveFederation all, IReadOnlyList<int> clients, HostOptions options, FederatedRecording? recording = null)
    {
        if (options.Float32) throw InputException.At("float32", "vectors rounded to 32 bits", "full precision: replicas of a server's state keep every bit");
        Federation f = all.Federation;
        f.RequireRoomForTable();
        double gradient = GradientSeconds(f.Objectives[clients[0]], clients.Count, options.Platform);
        double ofKeys = all.IsSecure ? SecureAggregation.Seconds(f.Method.MostUpdates(f.Clients)) : 0;
        double seconds = 2 * f.Method.Local.Steps * gradient / clients.Min(client => f.Times.Nominal[client]) + ofKeys;
        FederatedHost host = new(all, clients, options.For(f.Clients, clients.Count, seconds), recording);
        host.Learn(seconds, 0);
        return await Started(host).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    internal override async Task<ProcessReport> Report(Detail detail)
    {
        NodesReport look = await AskOnlyActor(detail, All.Federation.Dimension).ConfigureAwait(false);
        return Reported(look.Term, AllNodes - (look.Server?.Absent.Length ?? 0), look.Nodes) with { Server = look.Server, Underweighted = [.. look.Server?.Shares?.Keys ?? []], Epsilon = Options.Epsilon(look.Server?.Releases ?? 0), Dimension = All.Federation.Dimension };
    }

    /// <summary>The members have changed.</summary>
    internal void Enter(MemberList roll, IReadOnlyList<Member> members)
    {
        Post.Know(FederatedWatch.LanesOf(this, members));
        Tell(roll);
        int staying = roll.Members.Count(m => !m.IsLeaving);
        string line = string.Create(CultureInfo.InvariantCulture, $"{roll.Members.Where(m => !m.IsLeaving).Sum(m => m.Clients.Except(roll.Excluded).Count())} of {AllNodes} clients take part, in {staying} {(staying == 1 ? "process" : "processes")}");
        if (line != _members) Notice(NoticeKind.Membership, _members = line);
    }

    /// <summary>Somebody holds the server: time begins with it, and goes on while there is none for a while.</summary>
    internal void HasServer()
    {
        if (_hasServer) return;
        _hasServer = true;
        Resume();
    }

    /// <summary>How long things take here; answers with the unit that this process asks for. The last round holds until another is timed.</summary>
    internal double Learn(double roundSeconds, double lag)
    {
        if (roundSeconds > 0) _roundSeconds = roundSeconds;
        Pacer.Learn(_roundSeconds, lag);
        return Pacer.Asked;
    }

    /// <summary>Writes down what the process keeps for whoever holds the server, and waits for the disk; false where that fails.</summary>
    private bool Write() =>
        HoldsCheckpoints
        || Checkpoints!.Write(CheckpointSeat, _ => ServerCheckpoint.Write(Checkpoints.Shelf, CheckpointSeat, All.Digest, Process.Kept));

    /// <summary>A private round is on disk before anybody sees its model: after a crash, it would be released again.</summary>
    private bool WriteEachRound()
    {
        long rounds = ReplicatedServerState.Counts(Process.Kept.State, All.Federation.Dimension).Rounds;
        if (rounds != _written && Write()) _written = rounds;
        return rounds == _written;
    }

    private protected override ClusterListener Populate(ICluster cluster)
    {
        Inbox inbox = new(Math.Max(1024, 8 * AllNodes));
        Spawn(cluster, [new("clients", OwnNodes, inbox, compute => new FederatedNodes(this, inbox, compute), Rounds.Workers)]);
        Clocks.Set(Actors);
        return new FederatedWatch(this, cluster, Enter);
    }

    private protected override void ReturnNodes()
    {
        Process.Return(Roles.Incarnation, Clock.Now, Clock.Wall.Seconds());
        _hasServer = false;
    }

    private protected override void DisposeNodes()
    {
        Process.Dispose();
        Rounds.Dispose();
    }
}
