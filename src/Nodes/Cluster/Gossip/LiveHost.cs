using System.Collections.Immutable;
using System.ComponentModel;
using System.Globalization;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Clocks;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Wire;
using Gossip.Objectives;

namespace Gossip.Nodes.Live;

/// <summary>A process of a gossip run in real time: its nodes, and their Poisson clocks. It takes part in one epoch after another.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LiveHost : ProcessHost
{
    /// <summary>Numbers that an exchange is taken to carry in a second until one has been measured. Offers that are repeated too early cost a copy each.</summary>
    private const double NumbersPerSecond = 1e7;
    private readonly LiveRun _definition;
    private readonly IObjective[] _objectives;
    private readonly LiveNode[] _nodes;
    private readonly ClockWindow _window;
    private MembershipView? _epoch;
    private long _epochs;
    private volatile bool _hasTakenUp;
    private double _expectedSeconds;

    private LiveHost(LiveRun definition, IReadOnlyList<HostedNode> own, HostOptions options, NodeCheckpoint?[] checkpoints)
        : base(options, [.. own.Select(o => o.Node)], definition.Digest, Numbers(definition, own[0].Objective), IncarnationAfter(checkpoints.Max(c => c?.Incarnation ?? 0)))
    {
        (_definition, _objectives) = (definition, [.. own.Select(o => o.Objective)]);
        (Units.Overlap, Units.IsAccelerated) = (definition.Overlap, definition.IsAccelerated);
        Planner = new(definition.Graph, definition.Rate, definition.Method, definition.Dimension) { PoolingOf = definition.PoolingOf, PooledMethod = definition.PooledMethod };
        Clock.KeepWithin(0, options.EndsAt);
        MembershipView alone = Alone();
        Units.Delays = alone.Kernel.Method.Delays;
        LiveOptions patience = new(Math.Max(0.02, definition.Dimension / NumbersPerSecond), SharesRoundTrips: !definition.Overlap || definition.IsAccelerated) { LongestGradient = Units.Delays.LongestGradient, IsExclusive = definition.IsExclusive };
        _nodes = [.. own.Select(o => new LiveNode(o.Node, alone, Post, patience) { Memory = o.Objective as ILiveState, Term = (o.Objective as Composite)?.Term, Applied = Applied(options), Screen = NewScreen() })];
        Units.Window = _window = new(Clock, _nodes, Post);
        Clocks.Looked = next => _window.Look(next, Units.Asked);
        for (int k = 0; k < _nodes.Length; k++)
        {
            if (checkpoints[k] is not { } from)
            {
                _nodes[k].Start(own[k].Start, 0);
                if (definition.NewcomersAdopt) _nodes[k].AwaitModel();
                continue;
            }
            own[k].Objective.Recall(from.X);
            _nodes[k].Resume(from.X, 0, from.Gradients);
            Notice(string.Create(CultureInfo.InvariantCulture, $"node {from.Node} resumes from its checkpoint after {from.Gradients} gradients"));
        }
        Wire.Received = (PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> vector) =>
        {
            if (header.Kind == EdgeMessageKind.Model && vector.Length == definition.Dimension)
            {
                Mean.Take(Wire, from, header, alone.Kernel.Method.Distrust is null ? vector : []); // a liar could move a plain mean anywhere
                return;
            }
            Units.Hear(header.Unit);
            _window.Hear(header);
            if (header.Kind != EdgeMessageKind.Clock) Post.Deliver(header, vector);
        };
        _ = new ReportHandler(Wire, Report, Stop, Obey) { Reached = TakeUp };
    }

    internal ViewPlanner Planner { get; }

    internal bool MeasuresCosts => _definition.MeasuresCosts;

    internal MembershipView? Epoch => _epoch;

    internal override int AllNodes => _definition.Graph.Nodes;

    private protected override bool IsReady => _epoch is not null;

    /// <summary>Starts a process with its nodes. A port that is taken, or a damaged checkpoint, is an <see cref="InputException"/>.</summary>
    public static Task<LiveHost> Start(LiveRun definition, IReadOnlyList<HostedNode> own, HostOptions options)
    {
        NodeCheckpoint?[] checkpoints = [.. own.Select(o => options.CheckpointFolder is { } folder ? NodeCheckpoint.Find(folder, o.Node, definition.Dimension + o.Objective.MemoryLength(), definition.Digest.Span) : null)];
        LiveHost host = new(definition, own, options.For(definition.Graph.Nodes, own.Count, definition.Dimension / NumbersPerSecond), checkpoints)
        {
            _expectedSeconds = GradientSeconds(Composite.SmoothOf(own[0].Objective), own.Count),
        };
        foreach (int node in host.OwnNodes) host.Units.Learn(node, new NodeFigures(host.ExpectedSeconds(node), LinkFigures.Unmeasured));
        host.Units.Announce();
        return Started(host);
    }

    /// <inheritdoc/>
    internal override async Task<ProcessReport> Report(Detail detail)
    {
        IEnumerable<NodeReport> nodes = (await Ask(detail, _definition.Dimension).ConfigureAwait(false)).SelectMany(answer => answer.Nodes);
        return Reported(_epoch?.Id ?? 0, _epoch is null ? 0 : _epoch.Incarnations.Count(i => i != 0), nodes.Where(node => _epoch?.Has(node.Node) != false)) with
        {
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
        epoch.Kernel.OfStage(0).Compile();
        for (int looks = 0; looks < 200 && !awaited.All(IsThere); looks++) await Task.Delay(5).ConfigureAwait(false);
        return epoch;

        bool IsThere(Member owner) => Wire.Connect(MemberRoles.LaneOf(owner)) && Units.Paces.HasHeard(owner.Address);
    }

    /// <summary>Only a process that has just begun takes up the run's time. Later, it would lose its ticks by jumping after whoever is ahead.</summary>
    internal override void TakeUp(double time)
    {
        if (_hasTakenUp || !Clock.IsRunning) return;
        _hasTakenUp = true;
        base.TakeUp(time);
    }

    /// <summary>Goes over to an epoch.</summary>
    internal void Enter(MembershipView epoch, ImmutableArray<Member?> owners)
    {
        if (_epoch is { } before && (epoch.Incarnations.SequenceEqual(before.Incarnations) ? epoch.Rated.Graph.Edges.Except(before.Rated.Graph.Edges).Any()
            : epoch.Incarnations.Where((life, node) => life != 0 && life != before.Incarnations[node]).Any())) Units.BeginAnew();
        _epoch = epoch;
        Interlocked.Increment(ref _epochs);
        Post.Know([.. owners.Select(owner => owner is null ? (PeerAddress?)null : MemberRoles.LaneOf(owner))]);
        PeerAddress[] lanes = [.. owners.Select(owner => owner is null ? default : MemberRoles.LaneOf(owner))];
        _window.Enter(epoch, lanes, lanes[OwnNodes[0]]);
        Tell(new SwitchTo(epoch));
        Clocks.Set(_nodes.Zip(Actors, (node, actor) => PoissonClock.Of(node.Id, actor, epoch, _definition.Seed)).SelectMany(clocks => clocks), Actors);
        int nodes = epoch.Incarnations.Count(i => i != 0);
        Notice(NoticeKind.Membership, string.Create(CultureInfo.InvariantCulture, $"membership: {nodes} of {epoch.Incarnations.Length} nodes, {epoch.Rated.Graph.Edges.Length} edges, {epoch.Rated.TotalRate:G4} exchanges per unit of time"));
        Resume();
    }

    private protected override void Try(RateOrder rates)
    {
        // what is planned for whoever takes part cannot fail, and may take long
        if (rates.IsPlan) _definition.Rate(rates.LinksOn(_definition.Graph), default, rates);
    }

    private protected override Props Populate(ActorSystem system)
    {
        Spawn(system, _nodes.Zip(_objectives, PlanOf));
        return Props.Create(() => new MemberActor(this));
    }

    private ActorPlan PlanOf(LiveNode node, IObjective objective)
    {
        NodeEnvironment around = new(objective, Clock, new(1024), Options.Speeds.GetValueOrDefault(node.Id, 1), Roles.Incarnation, _definition.Digest, Checkpoints, Units, ExpectedSeconds(node.Id))
        {
            CorrectsSpeed = _definition.CorrectsSpeed,
            Float32 = Options.Float32,
            Watch = Options.IsUnattended ? new(Options.Float32, how => Diverge($"the numbers of {Options.NameOf(node.Id)} {how}{Options.DivergenceAdvice}")) : null,
        };
        return new(string.Create(CultureInfo.InvariantCulture, $"node-{node.Id}"), [node.Id], around.Arrivals, compute => new PacedNode(node, around, compute));
    }

    private protected override void ReturnNodes()
    {
        MembershipView alone = Alone();
        foreach (LiveNode node in _nodes) node.Switch(alone, Clock.Now);
        (_epoch, _hasTakenUp) = (null, false);
    }

    private protected override void DisposeNodes()
    {
        foreach (LiveNode node in _nodes) node.Dispose();
    }

    /// <summary>How long a node's gradient is taken to last until it has timed one.</summary>
    private double ExpectedSeconds(int node) => _expectedSeconds / Math.Min(1, Options.Speeds.GetValueOrDefault(node, 1));

    /// <summary>Who is told of events: nobody, as a rule.</summary>
    private Action<LiveNode, Link?>? Applied(HostOptions options)
    {
        Action<LiveNode, Link?>? told = options.Record is null ? null : Record;
        if (options.Traces is { } traces) told += (node, link) =>
        {
            if (link is not null) traces.Applied(node, link);
        };
        return told;
    }

    /// <summary>An exchange is recorded once, where it is accepted.</summary>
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

    /// <summary>Reports have all rows of a node at once, and what its objective remembers. The code of a single number is longer than that, and so is its sum at the start of an era.</summary>
    private static int Numbers(LiveRun definition, IObjective objective)
    {
        Methods.Linear.LinearMethod method = definition.Method(1, 1);
        long numbers = (long)method.Rows.Length * definition.Dimension + objective.MemoryLength();
        if (numbers >= Array.MaxLength) throw InputException.At("method", $"{numbers} numbers of state at each node", $"fewer than {Array.MaxLength}: take a smaller model, or plain ad-psgd");
        return Math.Max(Math.Max((int)numbers, definition.Dimension + TreeMean.Head), method.Compression?.Words(definition.Dimension) ?? 0);
    }
}
