using System.Collections.Immutable;
using System.Globalization;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Core.Messages;
using Gossip.Methods.Linear;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Terms;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>A process of a gossip run in real time: its nodes, and their Poisson clocks. It takes part in one epoch after another.</summary>
internal sealed class LiveHost : ProcessHost
{
    /// <summary>Numbers that an exchange is taken to carry in a second until one has been measured. Messages that are repeated too early cost a copy each.</summary>
    private const double NumbersPerSecond = 1e7;
    /// <summary>An exchange of so many numbers, and a gradient over so many bytes of data, take some microseconds.</summary>
    private const int SmallModel = 4096, SmallData = 1 << 18;

    private readonly LiveRun _definition;
    private readonly IObjective[] _objectives;
    private readonly LiveNode[] _nodes;
    private MembershipView? _epoch;
    private long _epochs;
    private volatile bool _hasTakenUp;
    private double _expectedSeconds;

    private LiveHost(LiveRun definition, IReadOnlyList<HostedNode> own, HostOptions options, NodeCheckpoint?[] checkpoints)
        : base(options, [.. own.Select(o => o.Node)], definition.Digest, Numbers(definition, own[0].Objective), IncarnationAfter(checkpoints.Max(c => c?.Incarnation ?? 0), options))
    {
        (_definition, _objectives) = (definition, [.. own.Select(o => o.Objective)]);
        Planner = new(definition.Graph, definition.Rate, definition.Method, definition.Dimension) { PoolingOf = definition.PoolingOf, PooledMethod = definition.PooledMethod, SafeMethod = definition.SafeMethod, Seed = definition.Seed };
        MembershipView alone = Alone();
        double patience = Math.Max(Link.LeastDeadline, definition.Dimension / NumbersPerSecond);
        _nodes = [.. own.Select(o => new LiveNode(o.Node, o.Objective, alone, Post, patience)
        {
            Memory = o.Objective as ILiveState,
            Term = (o.Objective as Composite)?.Term,
            Applied = Applied(options),
            Screen = NewScreen(),
            SharesModel = definition.SharesModel,
            NodesMove = options.Ownership.NodesMove,
        })];
        Pacer = new(Clock, Clocks, _nodes, options)
        {
            AwaitsGradients = definition.IsAccelerated,
            Overlap = definition.Overlap,
            Delays = DelaysOf(alone),
        };
        for (int k = 0; k < _nodes.Length; k++)
        {
            if (checkpoints[k] is not { } from)
            {
                _nodes[k].Start(own[k]);
                continue;
            }
            own[k].Objective.Recall(from.X);
            _nodes[k].Resume(from);
            if (!options.Ownership.TellsOfMembers)
                Notice(string.Create(CultureInfo.InvariantCulture, $"node {from.Node} resumes from its checkpoint after {from.Gradients} gradients"));
        }
        if (DeviceRows.NoteOf(own[0].Objective, alone.Kernel.Method) is { } note) Notice(note);
        Attendance = new(this);
        Wire.ExchangeBuffers = _nodes[0].Rows.Store.Messages;
        Wire.BufferReceived = (PeerAddress from, in EdgeHeader header, MessageBuffer numbers) =>
        {
            if (header.Kind == EdgeMessageKind.Model && numbers.Length == definition.Dimension)
            {
                using MessageBuffer mean = numbers.Widened();
                Mean.Take(Wire, from, header, alone.Kernel.Method.Distrust is null ? mean.Doubles : []); // a liar could move a plain mean anywhere
                return;
            }
            Post.Deliver(header, numbers);
        };
        _ = new ReportHandler(Wire, Report, Obey, Lose);
    }

    internal override GraphPacer Pacer { get; }

    internal ViewPlanner Planner { get; }

    internal Attendance Attendance { get; }

    internal bool MeasuresCosts => _definition.MeasuresCosts;

    internal bool HasSingleRows => _nodes[0].Rows.Store.IsSingle;

    internal MembershipView? Epoch => _epoch;

    /// <inheritdoc cref="LiveNode.Stage"/>
    internal AdaptiveStage? Stage => _nodes[0].Stage;

    internal override int AllNodes => _definition.Graph.Nodes;

    private protected override bool IsReady => _epoch is { } epoch && WhyToWait(epoch) is null;

    /// <summary>Starts a process with its nodes. A port that is taken, or a damaged checkpoint, is an <see cref="InputException"/>.</summary>
    public static Task<LiveHost> Start(LiveRun definition, IReadOnlyList<HostedNode> own, HostOptions options)
    {
        NodeCheckpoint?[] checkpoints = CheckpointsOf(definition, own, options);
        LiveHost host = new(definition, own, options.For(definition.Graph.Nodes, own.Count, definition.Dimension / NumbersPerSecond), checkpoints);
        LiveRows first = host._nodes[0].Rows;
        first.AimAt(first.Time);
        host._expectedSeconds = GradientSeconds(Composite.SmoothOf(own[0].Objective), own.Count, options.Platform, () => first.Differentiate(0, Pooling.None));
        foreach ((int place, int node) in host.OwnNodes.Index()) host.Pacer.Learn(node, new(Math.Max(GradientSpans.Cheap, host.ExpectedSeconds(place))));
        return Started(host);
    }

    /// <inheritdoc/>
    internal override async Task<ProcessReport> Report(Detail detail)
    {
        IEnumerable<NodeReport> nodes = (await Ask(detail, _definition.Dimension).ConfigureAwait(false)).SelectMany(answer => answer.Nodes);
        MembershipView? epoch = _epoch;
        NodeReport[] members =
        [
            .. from node in nodes
            where epoch?.Has(node.Node) != false
            // a node that has yet to hear of the epoch has the model of another one
            select node.Epoch == epoch?.Id ? node : node with { IsStarting = true, ExcessLoss = null },
        ];
        IEnumerable<int> coming = OwnNodes
            .Where(node => epoch?.Has(node) != true && Register[node] is not (Presence.Away or Presence.Excluded));
        return Reported(epoch?.Id ?? 0, epoch?.Members.Length ?? 0, members) with
        {
            Reading = ClockReading.OfNodes(members),
            IsStarting = members.Any(node => node.IsStarting) || coming.Any(),
            Underweighted = [.. Pacer.Underweighted],
            Away = (epoch?.Away ?? []).ToDictionary(node => node, Attendance.Since),
            Lacking = epoch?.Lacking,
            HasLostPull = Options.Absence.Mode == AbsenceMode.TrainOn && Array.Exists(_nodes, node => node.IsTicking && !node.KeepsPull),
            Lag = Array.Find(_nodes, node => node.IsMember)?.Stage?.Lag,
            Epochs = Interlocked.Read(ref _epochs),
            Dimension = _definition.Dimension,
            RowNames = _nodes[0].Epoch.Kernel.Method.Rows,
            Rates = RateOrder.Parse(Orders.Rates).Label,
        };
    }

    /// <summary>
    /// Compiles an epoch's method, which would cost a node's actor many short units. Before the first epoch, it also gives the neighbours
    /// a second to connect and to tell their pace, so that all clocks start together.
    /// </summary>
    internal async Task<MembershipView> Prepare(MembershipView epoch, Member?[] owners)
    {
        IEnumerable<int> neighbours = OwnNodes.SelectMany(node => epoch.Rated.Graph.NeighboursOf(node).ToArray()).Select(neighbour => neighbour.Node).Except(OwnNodes);
        Member[] awaited = _epoch is null ? [.. neighbours.Select(node => owners[node]!).Distinct().Where(owner => MemberRoles.LaneOf(owner) != Lane)] : [];
        foreach (Member owner in awaited) Wire.Connect(MemberRoles.LaneOf(owner));
        if (_nodes[0].Rows.Store is HostRows) HostRows.Compile(epoch.Kernel.OfStage(0));
        for (int looks = 0; looks < 200 && !awaited.All(IsThere); looks++) await Task.Delay(TimeSpan.FromMilliseconds(5), Platform).ConfigureAwait(false);
        return epoch;

        bool IsThere(Member owner) => Wire.Connect(MemberRoles.LaneOf(owner)) && Pacer.Paces.HasHeard(owner.Address);
    }

    /// <summary>Only a process that has just begun takes up the run's time. Later, each jump after whoever is ahead would begin an era.</summary>
    internal override void TakeUp(double time)
    {
        if (_hasTakenUp) return;
        _hasTakenUp = Clock.IsRunning;
        // a process is always a little behind the one that is furthest
        if (time > 2 * Pacer.Time) Tell(new ContinueAt(time));
    }

    /// <summary>Whether the run has to go over to its safe constants. The first process whose rows grow tells all.</summary>
    internal bool NeedsSafeMethod()
    {
        if (_definition.SafeMethod is null) return false;
        if (!Orders.IsSafe && Array.Exists(_nodes, node => node.HasGrown)) Adopt(Orders with { IsSafe = true });
        return Orders.IsSafe;
    }

    /// <summary>Goes over to an epoch.</summary>
    internal void Enter(MembershipView epoch, ImmutableArray<Member?> owners)
    {
        if (epoch.IsSafe && _epoch is not { IsSafe: true }) Notice("the nodes' vectors have grown under absences; the run goes on with the certified constants");
        (_epoch, Pacer.Delays) = (epoch, DelaysOf(epoch));
        Interlocked.Increment(ref _epochs);
        Post.Know([.. owners.Select(owner => owner is null ? (PeerAddress?)null : MemberRoles.LaneOf(owner))]);
        Tell(new SwitchTo(epoch));
        Clocks.Set(Actors);
        Options.Log?.Invoke(string.Create(CultureInfo.InvariantCulture, $"members {epoch.Id:x16}: nodes {string.Join(',', epoch.Members)}"));
        Options.Log?.Invoke(string.Create(CultureInfo.InvariantCulture, $"rates: {epoch.Rated.Rates.Count(rate => rate > 0)} edges in use, chi1 {epoch.Chi1:G4}, costs of version {epoch.CostVersion}"));
        int nodes = epoch.Incarnations.Count(i => i != 0);
        Notice(NoticeKind.Membership, string.Create(CultureInfo.InvariantCulture, $"membership: {nodes} of {epoch.Incarnations.Length} nodes, {epoch.Rated.Graph.Edges.Length} edges, {epoch.Rated.TotalRate:G4} exchanges per unit of time"));
        TimeAway.Take(epoch.Incarnations);
        StopIfWaiting();
        Resume();
    }

    /// <summary>Stops the clocks where the nodes are to wait for those that are away.</summary>
    internal void StopIfWaiting()
    {
        if (_epoch is { } epoch && !IsStill && WhyToWait(epoch) is { } why) Pause($"paused: {why}");
    }

    /// <summary>
    /// Null where the nodes of an epoch may train. A minority that keeps no pull waits: it would move far from the model of all.
    /// </summary>
    private string? WhyToWait(MembershipView epoch)
    {
        if (epoch.Away.IsEmpty) return null;
        bool isMinority = epoch.Members.Length < epoch.Away.Length && _definition.SharesModel && _nodes[0].Rows.Method.Rest is null;
        if (isMinority) return "waiting for the nodes that are away";
        bool wouldSpoil = Array.Exists(_nodes, node => node.State == NodeState.Waiting && node.Epoch == epoch);
        return wouldSpoil ? "training on would spoil the model; waiting for the nodes that are away" : null;
    }

    private protected override IEnumerable<string> Troubles() => base.Troubles().Concat(Attendance.Describe().Take(10));

    private protected override void Try(RateOrder rates)
    {
        // what is planned for whoever takes part cannot fail, and may take long
        if (rates.IsPlan) _definition.Rate(rates.LinksOn(_definition.Graph), default, rates);
    }

    private protected override ClusterListener Populate(ICluster cluster)
    {
        Spawn(cluster, _nodes.Select(PlanOf));
        return new GossipListener(this, cluster);
    }

    private ActorPlan PlanOf(LiveNode node, int place)
    {
        NodeEnvironment around = new(_objectives[place], Pacer, at => Clocks.SetAlarm(Actors[place], at))
        {
            Speed = SpeedOf(place),
            IsLight = IsLight(place),
            ExpectedSeconds = ExpectedSeconds(place),
            Checkpoints = Checkpoints is null ? null : (Checkpoints, Roles.Incarnation, _definition.Digest),
            // One machine is lost with all its nodes. For a single node, the copy of a large share is seldom worth its memory.
            SavesShare = Checkpoints is not null && node.Rows.Method.Rest is { Momentum: > 0 }
                && (_nodes.Length > 1 || _definition.Dimension <= SmallModel),
            Log = Options.Log,
            CorrectsSpeed = _definition.CorrectsSpeed,
            Watch = Options.IsUnattended ? new(Options.Float32 || node.Rows.Store.IsSingle, how => Diverge($"the numbers of {Options.NameOf(node.Id)} {how}{Options.DivergenceAdvice}")) : null,
        };
        return new(string.Create(CultureInfo.InvariantCulture, $"node-{node.Id}"), [node.Id], around.Arrivals, compute => new PacedNode(node, around, compute))
        {
            // A node that waits for its device must not hold up the others.
            IsSmall = _definition.Dimension <= SmallModel && node.Rows.Store is HostRows,
            HasLightWork = around.IsLight,
            HasWaitingWork = WorkersFor(Composite.SmoothOf(_objectives[place])) > Environment.ProcessorCount,
        };
    }

    private protected override void ReturnNodes()
    {
        foreach (LiveNode node in _nodes) node.Leave();
        (_epoch, _hasTakenUp) = (null, false);
        Register.Forget();
    }

    private protected override void DisposeNodes()
    {
        foreach (LiveNode node in _nodes) node.Dispose();
    }

    private DelayTolerance DelaysOf(MembershipView epoch) =>
        _definition.IsPrivate ? epoch.Kernel.Method.Delays with { TypicalGradient = DelayTolerance.Usual.TypicalGradient } : epoch.Kernel.Method.Delays;

    /// <summary>How long a node's gradient is taken to last until it has timed one.</summary>
    private double ExpectedSeconds(int place) => IsLight(place) ? 0 : _expectedSeconds / Math.Min(1, SpeedOf(place));

    /// <summary>Whether a node's gradient is one pass over a few rows in memory.</summary>
    private bool IsLight(int place) => _definition.Dimension <= SmallModel && SpeedOf(place) >= 1
        && Composite.SmoothOf(_objectives[place]) is var smooth && ((smooth as Minibatch)?.Full ?? smooth) is IPrefetchable { Data: (_, > 0 and <= SmallData) };

    private double SpeedOf(int place) => Options.Speeds.GetValueOrDefault(OwnNodes[place], 1);

    /// <summary>Who is told of events: nobody, as a rule.</summary>
    private Action<LiveNode, Link?>? Applied(HostOptions options)
    {
        Action<LiveNode, Link?>? told = options.Record is null ? null : Record;
        if (options.Traces is { } traces) told += (node, link) =>
        {
            if (link is not null) traces.Applied(node, link, options.Wall);
        };
        return told;
    }

    /// <summary>An exchange is recorded once, at the end with the higher number.</summary>
    private void Record(LiveNode node, Link? link)
    {
        if (link is null) Options.Record!(RecordedEvent.Gradient(node.Time, node.Id));
        else if (!link.Initiates) Options.Record!(RecordedEvent.Exchange(node.Time, link.Peer, node.Id));
    }

    private MembershipView Alone()
    {
        uint[] incarnations = new uint[_definition.Graph.Nodes];
        foreach (int node in OwnNodes) incarnations[node] = Roles.Incarnation;
        return Planner.Of([.. incarnations]);
    }

    /// <summary>A learner's memory has its place in its own stream, so it takes no other node's checkpoint.</summary>
    private static NodeCheckpoint?[] CheckpointsOf(LiveRun definition, IReadOnlyList<HostedNode> own, HostOptions options)
    {
        if (options.Shelf is not { } shelf) return new NodeCheckpoint?[own.Count];
        int[] nodes = [.. own.Select(hosted => hosted.Node)];
        bool mayInherit = definition.SharesModel || own[0].Objective.MemoryLength() == 0;
        return mayInherit ? shelf.StartsOf(nodes, Find) : [.. nodes.Select(Find)];

        NodeCheckpoint? Find(int node)
        {
            IObjective objective = own[Math.Max(0, Array.IndexOf(nodes, node))].Objective;
            return NodeCheckpoint.Find(shelf, node, definition.Dimension + objective.MemoryLength(), definition.Digest.Span);
        }
    }

    /// <summary>Reports have all rows of a node at once, and what its objective remembers. The code of a single number is longer than that, and so are the means at the start of an era.</summary>
    private static int Numbers(LiveRun definition, IObjective objective)
    {
        LinearMethod method = definition.Method(1, 1);
        long numbers = (long)method.Rows.Length * definition.Dimension + objective.MemoryLength();
        if (numbers >= Array.MaxLength - 1 - TreeMean.Head) throw InputException.At("method", $"{numbers} numbers of state at each node", $"fewer than {Array.MaxLength}: take a smaller model, or plain ad-psgd");
        int ofMeans = Math.Max((int)numbers + 1, CensusEntry.LengthFor(method) * definition.Graph.Nodes) + TreeMean.Head;
        return Math.Max(ofMeans, method.Compression?.Words(definition.Dimension) ?? 0);
    }
}
