using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.State;
using Gossip.Sdp;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Nodes.Tests.Conditions;

/// <summary>A method with its nodes, ready for a cluster.</summary>
internal sealed record Players(Func<double, double, LinearMethod> Method, IReadOnlyList<HostedNode> Nodes)
{
    public bool IsAccelerated { get; init; }

    public bool CorrectsSpeed { get; init; }

    /// <inheritdoc cref="NodeEnvironment.ExpectedSeconds"/>
    public double ExpectedSeconds { get; init; }

    /// <inheritdoc cref="LiveNode.Applied"/>
    public Action<LiveNode, Link?>? Applied { get; init; }
}

/// <summary>
/// Processes with the real nodes, clocks and pacing, on a simulated wall clock: everything follows from one seed. Only threads,
/// sockets and Akka's membership are simulated. A process handles one message at a time, and now and then loses its processor.
/// </summary>
internal sealed class SimulatedCluster : IDisposable
{
    private const double MessageSeconds = 1e-5;

    private readonly PriorityQueue<Action, (double, long)> _agenda = new();
    private readonly Dictionary<(int, int), double> _freeAt = [];
    private readonly Players _players;
    private readonly ViewPlanner _planner;
    private readonly Machine?[] _machines;
    private readonly uint[] _lives;
    private CostTable _table = CostTable.None;
    private Draws _draws;
    private long _order;

    public SimulatedCluster(RatedGraph rated, Players players, int processes, ulong seed, bool isUnattended = false)
    {
        (_players, IsUnattended, Nodes) = (players, isUnattended, rated.Graph.Nodes);
        _draws = new CounterStream(seed, RandomStreamId.Solver, 78).From();
        int dimension = players.Nodes[0].Objective.Dimension;
        _planner = new(
            rated.Graph,
            (graph, costs, _) =>
                graph.Nodes < Nodes ? UniformRates.Smallest(graph)
                : costs.IsDefault && graph.Edges.Length == rated.Graph.Edges.Length ? rated
                : RatePlanner.Solve(new RateProgram(graph, costs: costs)).Rated,
            players.Method,
            dimension
        )
        {
            Seed = seed,
        };
        (_machines, _lives) = (new Machine?[processes], [.. Enumerable.Repeat(1u, processes)]);
        for (int process = 0; process < processes; process++)
            _machines[process] = new(this, process, []);
        Announce();
    }

    public int Nodes { get; }

    /// <summary>The seconds since the start.</summary>
    public double Now { get; private set; }

    /// <summary>The seconds of each node's gradient.</summary>
    public Func<int, double> GradientSeconds { get; set; } = _ => 2e-5;

    /// <summary>The cable between two processes, the lower number first.</summary>
    public Func<int, int, Cable> Cables { get; set; } = (_, _) => new();

    /// <summary>The bytes of all messages by their kind, with 64 for the headers of each.</summary>
    public Dictionary<EdgeMessageKind, long> Bytes { get; } = [];

    public List<string> Notices { get; } = [];

    /// <summary>What <c>--verbose</c> would show.</summary>
    public List<string> Log { get; } = [];

    /// <summary>The method's time at the process that is furthest.</summary>
    public double Time => Running.Max(machine => machine.Pacer.Time);

    public double Unit => Running.Max(machine => machine.Clock.Unit);

    public IEnumerable<LiveNode> Alive => Running.SelectMany(machine => machine.Nodes);

    public IEnumerable<int> Underweighted => Running.SelectMany(machine => machine.Pacer.Underweighted);

    public bool IsWhole => Alive.Count(node => node.Epoch.Members.Length == Nodes) == Nodes;

    private bool IsUnattended { get; }

    private IEnumerable<Machine> Running => _machines.OfType<Machine>();

    public void Run(double seconds)
    {
        double until = Now + seconds;
        while (_agenda.TryPeek(out _, out (double Time, long) next) && next.Time <= until)
        {
            Now = next.Time;
            _agenda.Dequeue()();
        }
        Now = until;
    }

    public void After(double seconds, Action action) => _agenda.Enqueue(action, (Now + seconds, _order++));

    /// <summary>What the nodes say of themselves. Time goes on until all have answered.</summary>
    public NodeReport[] Reports()
    {
        Task<NodesReport>[] answers = Ask();
        while (!answers.All(answer => answer.IsCompleted))
            Run(1e-3);
        return [.. answers.SelectMany(answer => answer.Result.Nodes)];
    }

    /// <summary>From now on, the first process chooses rates four times a second, as a leader does with <c>costs: measured</c>.</summary>
    public void MeasureCosts()
    {
        Machine leader = _machines[0]!;
        PlanChooser chooser = new(_planner, leader.Pacer);
        char[] known = CostTable.Blank(_planner.Graph.Edges.Length);
        Choose([]);

        void Choose(Task<NodesReport>[] answers)
        {
            IEnumerable<NodeReport> reports = answers.Where(answer => answer.IsCompleted).SelectMany(answer => answer.Result.Nodes);
            CostTable.Merge(known, CostTable.LevelsOf(_planner.Graph, reports));
            MembershipView epoch = leader.Nodes[0].Epoch;
            if (chooser.Choose(epoch, _table, RateOrder.Own, new(known), Now) is { } table)
            {
                Notices.Add(chooser.Explain(epoch.Rated.Graph, _table, table, node => $"node {node}"));
                _table = table;
                Announce();
            }
            Task<NodesReport>[] next = Ask();
            After(0.25, () => Choose(next));
        }
    }

    /// <summary>Stops a process for a while, as SIGSTOP does.</summary>
    public void Pause(int process, double seconds) => _machines[process]?.Stall(seconds);

    /// <summary>Kills a process. The others expel it after ten seconds, and it returns with its checkpoints after so many.</summary>
    /// <remarks>It returns sooner once the others have gone <paramref name="mostUnits"/> without it.</remarks>
    public void Kill(int process, double returnsAfter, double mostUnits = double.PositiveInfinity)
    {
        Machine dead = _machines[process]!;
        (double[] X, long Gradients)[] checkpoints = [.. dead.Nodes.Select(node => (EstimateOf(node), node.Gradients))];
        _machines[process] = null;
        dead.Dispose();
        if (returnsAfter > 10)
            After(10, Announce);
        (double dueAt, double dueTime) = (Now + returnsAfter, Time + mostUnits);
        ReturnWhenDue();

        void ReturnWhenDue()
        {
            if (Now < dueAt && Time < dueTime)
            {
                After(1e-3, ReturnWhenDue);
                return;
            }
            _lives[process]++;
            _machines[process] = new(this, process, checkpoints);
            Announce();
        }
    }

    public static double[] EstimateOf(LiveNode node)
    {
        double[] x = new double[Padding.Of(node.Dimension)];
        node.Estimate().CopyTo(x);
        return x;
    }

    public void Dispose()
    {
        foreach (Machine machine in Running)
            machine.Dispose();
    }

    private Task<NodesReport>[] Ask() => [.. Running.SelectMany(machine => machine.Nodes.Select(node => machine.Ask(node.Id)))];

    private int OwnerOf(int node) => node * _machines.Length / Nodes;

    private MembershipView View(Func<int, bool> takesPart) =>
        _planner.Of([.. Enumerable.Range(0, Nodes).Select(OwnerOf).Select(process => takesPart(process) ? _lives[process] : 0)], _table);

    /// <summary>The processes learn, one by one, who is there.</summary>
    private void Announce()
    {
        MembershipView epoch = View(process => _machines[process] is not null);
        Machine[] members = [.. Running];
        foreach (Machine machine in members)
            After(0.01 * _draws.Uniform(), () => machine.Post(() => machine.Enter(epoch, members)));
    }

    private void Carry(int from, int to, bool mayBeLost, Action<Machine> arrive, int numbers = 0)
    {
        Cable cable = Cables(Math.Min(from, to), Math.Max(from, to));
        if (mayBeLost && _draws.Uniform() < cable.Lost)
            return;
        double sent = _freeAt[(from, to)] = Math.Max(Now, _freeAt.GetValueOrDefault((from, to))) + cable.Busy + numbers / cable.Bandwidth;
        Machine? receiver = _machines[to];
        After(sent - Now + cable.Delay * (1 + cable.Jitter * _draws.Uniform()), () => receiver?.Post(() => arrive(receiver)));
    }

    private double Exponential(double mean) => -mean * Math.Log(_draws.Uniform());

    /// <summary>A process: what <see cref="LiveHost"/> puts together, without an actor system.</summary>
    private sealed class Machine : TimeProvider, IMessageSender, IDisposable
    {
        private readonly SimulatedCluster _cluster;
        private readonly int _number;
        private readonly Ticker _ticker;
        private readonly Dictionary<int, Mailbox> _mailboxes = [];
        private readonly Queue<Action> _work = new();
        private double _stalledUntil;
        private long _sleep;
        private bool _isDead;

        public Machine(SimulatedCluster cluster, int number, (double[] X, long Gradients)[] checkpoints)
        {
            (_cluster, _number) = (cluster, number);
            HostedNode[] own = [.. cluster._players.Nodes.Where(node => cluster.OwnerOf(node.Node) == number)];
            HostOptions options = new()
            {
                Name = $"p{number}",
                Nodes = [.. own.Select(node => node.Node)],
                LeastUnit = 0,
                Notice = cluster.Notices.Add,
            };
            Clock = new(options.Unit, this);
            _ticker = new(Clock) { Wake = () => Sleep(0) };
            MembershipView alone = cluster.View(process => process == number);
            Nodes =
            [
                .. own.Select(node => new LiveNode(node.Node, node.Objective, alone, this)
                {
                    Memory = node.Objective as ILiveState,
                    Applied = cluster._players.Applied,
                }),
            ];
            Pacer = new(Clock, _ticker, Nodes, options) { AwaitsGradients = cluster._players.IsAccelerated };
            for (int k = 0; k < own.Length; k++)
                Host(Nodes[k], own[k], checkpoints.ElementAtOrDefault(k));
            Pacer.Beat();
            Hiccup();
        }

        public MethodClock Clock { get; }

        public GraphPacer Pacer { get; }

        public LiveNode[] Nodes { get; }

        public override long TimestampFrequency => 1_000_000_000;

        private UniqueAddress Address => new(new("akka", "gossip", "localhost", _number + 1), (int)_cluster._lives[_number]);

        public override long GetTimestamp() => (long)(1e9 * (1 + _cluster.Now));

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            new Alarm(this, () => callback(state));

        public void Stall(double seconds) => _stalledUntil = Math.Max(_stalledUntil, _cluster.Now + seconds);

        public void Post(Action action)
        {
            _work.Enqueue(action);
            if (_work.Count == 1)
                After(MessageSeconds, Work);
        }

        public void Enter(MembershipView epoch, Machine[] members)
        {
            Pacer.Paces.See([.. members.Except([this]).Select(member => member.Address)], (to, line) =>
                _cluster.Carry(_number, to.Port!.Value - 1, false, other => other.Pacer.Hear(Address.Address, Pace.Parse(line)!))
            );
            foreach (Mailbox mailbox in _mailboxes.Values)
                mailbox.Tell(new SwitchTo(epoch), ActorRefs.NoSender);
            Clock.Run();
            _ticker.Set(_mailboxes.Values);
        }

        public void Send(in EdgeHeader header, ReadOnlySpan<double> vector)
        {
            Arrival arrival = new(header, vector);
            if (_mailboxes.TryGetValue(header.To, out Mailbox? mailbox))
                mailbox.Tell(arrival, ActorRefs.NoSender);
            else
                _cluster.Carry(
                    _number,
                    _cluster.OwnerOf(header.To),
                    true,
                    other => other._mailboxes[arrival.Header.To].Tell(arrival, ActorRefs.NoSender),
                    vector.Length
                );
            _cluster.Bytes[header.Kind] = _cluster.Bytes.GetValueOrDefault(header.Kind) + 64 + 8 * vector.Length;
        }

        public Task<NodesReport> Ask(int node)
        {
            TaskCompletionSource<NodesReport> answer = new();
            _mailboxes[node].Tell(new Look(answer, Detail.Counts), ActorRefs.NoSender);
            return answer.Task;
        }

        public void Round(Span<double> vector) { }

        public void Dispose()
        {
            _isDead = true;
            Pacer.Dispose();
            foreach (LiveNode node in Nodes)
                node.Dispose();
        }

        private void Host(LiveNode node, HostedNode hosted, (double[]? X, long Gradients) checkpoint)
        {
            int id = node.Id;
            if (checkpoint.X is null)
                node.Start(hosted);
            else
                node.Resume(new(node.Id, 0, 0, checkpoint.Gradients, checkpoint.X));
            NodeEnvironment around = new(hosted.Objective, Pacer, at => _ticker.SetAlarm(_mailboxes[id], at))
            {
                Log = _cluster.Log.Add,
                ExpectedSeconds = _cluster._players.ExpectedSeconds,
                CorrectsSpeed = _cluster._players.CorrectsSpeed,
                Watch = _cluster.IsUnattended ? new RowWatch(false, how => _cluster.Notices.Add($"node {id}: {how}")) : null,
            };
            PacedNode paced = new(node, around, Compute);
            _mailboxes[id] = new(message => Post(() => paced.Receive(message)));

            void Compute(Work task)
            {
                double seconds = _cluster.GradientSeconds(id);
                After(seconds, () =>
                {
                    task.Run();
                    _mailboxes[id].Tell(new WorkDone(id, seconds), ActorRefs.NoSender);
                });
            }
        }

        /// <summary>Does something later, or as soon after that as the process runs.</summary>
        private void After(double seconds, Action action) => _cluster.After(seconds, () =>
            {
                if (_cluster.Now < _stalledUntil)
                    After(_stalledUntil - _cluster.Now + 1e-9, action);
                else if (!_isDead)
                    action();
            });

        private void Work()
        {
            _work.Peek()();
            _work.Dequeue();
            if (_work.Count > 0)
                After(MessageSeconds, Work);
        }

        private void Sleep(double seconds)
        {
            long sleep = ++_sleep;
            After(seconds + 6e-5, () =>
            {
                if (sleep != _sleep)
                    return;
                _ticker.TellDue();
                Sleep(_ticker.UntilDue());
            });
        }

        /// <summary>The scheduler, the compiler and the garbage collector take some milliseconds now and then.</summary>
        private void Hiccup() => After(_cluster.Exponential(Math.Clamp(Clock.Unit, 0.03, 1)), () =>
            {
                Stall(_cluster.Exponential(0.003));
                Hiccup();
            });

        private sealed class Mailbox(Action<object> post) : ICanTell
        {
            public void Tell(object message, IActorRef? sender) => post(message);
        }

        /// <summary>A timer that fires once for each change.</summary>
        private sealed class Alarm(Machine machine, Action ring) : ITimer
        {
            private long _changes;

            public bool Change(TimeSpan dueTime, TimeSpan period)
            {
                long change = ++_changes;
                machine.After(dueTime.TotalSeconds, () =>
                {
                    if (change == _changes)
                        ring();
                });
                return true;
            }

            public void Dispose() => _changes++;

            public ValueTask DisposeAsync() => default;
        }
    }
}
