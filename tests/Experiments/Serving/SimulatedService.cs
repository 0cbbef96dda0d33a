using System.Buffers;
using System.Text;
using System.Text.Json.Nodes;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;
using Gossip.Serving;
using Gossip.Topology;

namespace Gossip.Experiments.Tests.Serving;

/// <summary>The real loops and files of a service's processes, each with one node, on a simulated clock and simulated cables.</summary>
internal sealed class SimulatedService : TimeProvider, IDisposable
{
    public const double Tick = 0.05;

    private readonly DirectoryInfo _disks = Directory.CreateTempSubdirectory("gossip-service-");
    private readonly PriorityQueue<Action, (double At, long Order)> _events = new();
    private readonly SortedDictionary<int, ServiceLoop> _loops = [];
    private readonly Dictionary<(int, int), double> _busyUntil = [];
    private readonly Graph? _graph;
    private readonly Random _random;
    private long _order;

    /// <summary>Starts so many nodes: replicas, unless there is a graph.</summary>
    public SimulatedService(int nodes, Graph? graph = null, ulong seed = 1)
    {
        (Replicas, _graph, _random) = (nodes, graph, new((int)seed));
        for (int node = 0; node < nodes; node++)
            Start(node);
        Run(1);
    }

    public double Now { get; private set; }

    /// <summary>The number of nodes that a process is told at its start.</summary>
    public int Replicas { get; set; }

    /// <summary>The cable between two nodes, the lower first.</summary>
    public Func<int, int, Cable> Cables { get; set; } = (_, _) => new();

    /// <summary>Whether a node's process gets no processor at present.</summary>
    public Func<int, bool> IsFrozen { get; set; } = _ => false;

    public long BytesSent { get; private set; }

    public List<string> Notices { get; } = [];

    /// <summary>The nodes that get requests.</summary>
    public int[] Ready => [.. _loops.Keys.Where(node => _loops[node].IsServing && !this[node].Labels.IsClosed)];

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public LearnerService this[int node] => _loops[node].Nodes[0].Service;

    public override long GetTimestamp() => (long)(Now * TimestampFrequency);

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddSeconds(Now);

    public string Disk(int node) => Path.Combine(_disks.FullName, $"{node}");

    /// <summary>Starts a process for the rows y = slope·a + intercept, from its checkpoint if it has one.</summary>
    public void Start(int node, int generation = 0, double[]? start = null)
    {
        SquareRowLoss loss = new();
        LiveModel first = new StartWeights(new(1, 1), hasBias: true, hasTexts: false).AddVector(start).Model;
        SparseLearner learner = new(loss, Labels.Numbers, first, hasBias: true, new SeaOmd()) { Node = node };
        LearnerService service = new(
            learner,
            loss,
            new(1) { Bias = true, TakesIds = true },
            new(100_000, TimeSpan.FromDays(1), this),
            default
        )
        {
            Kind = "a line",
            Generation = generation,
            Export = (_, _) => throw new NotSupportedException(),
        };
        Start(service, new(Replicas, _graph));
    }

    /// <summary>Starts a process of an experiment with a graph: a replica, unless the simulation has a graph.</summary>
    public void Start(int node, Experiment experiment)
    {
        ServiceParts parts = new(experiment, _ => [node], this, new());
        parts.Learners[0].Reader.Notice = Notices.Add;
        Start(parts.Learners[0], parts.TopologyOf(replicas: null, isInvited: false) with { Nodes = Replicas, Graph = _graph });
    }

    /// <summary>Sends lines with labels or without, and returns the answers.</summary>
    public JsonNode[] Request(int node, bool isLabelled, params IEnumerable<string> lines)
    {
        ArrayBufferWriter<byte> answers = new();
        Task answering = new ServiceRequest(this[node], Encoding.UTF8.GetBytes(string.Join('\n', lines)), isLabelled).Answer(answers);
        while (!answering.Wait(1))
            Run(Tick);
        return [.. Encoding.UTF8.GetString(answers.WrittenSpan).Split('\n')[..^1].Select(line => JsonNode.Parse(line)!)];
    }

    public void Pause(int node) => _loops[node].Nodes[0].IsPaused = true;

    public void Stop(int node) => this[node].Labels.Close();

    public void Kill(int node)
    {
        _loops.Remove(node);
        TellMembers();
    }

    public void After(double seconds, Action action) => _events.Enqueue(action, (Now + seconds, _order++));

    public void Run(double seconds)
    {
        for (double end = Now + seconds - Tick / 2; Now < end; Now += Tick)
        {
            while (_events.TryPeek(out _, out (double At, long) next) && next.At <= Now)
                _events.Dequeue()();
            foreach ((int node, ServiceLoop loop) in _loops.Where(each => !IsFrozen(each.Key)).ToArray())
            {
                loop.Step();
                if (!loop.IsOver)
                    continue;
                loop.SaveLast();
                Kill(node);
            }
        }
    }

    public void Teach(int node, double slope, int rows)
    {
        IEnumerable<double> values = Enumerable.Range(0, rows).Select(_ => 2 * _random.NextDouble() - 1);
        this[node]
            .Labels.Accept(
                [.. values.Select(a => new LiveLine([new(0, a)], [slope * a + _random.NextDouble() / 10], 1, null, null))],
                null
            );
    }

    public double Slope(int node) => this[node].Point()[0];

    public double Predict(int node, string? id) => this[node].Predict([new([new(0, 1)], null, 1, id, null)])[0].Value;

    /// <summary>Sends the label of a prediction, as <see cref="LearnerService.Accept"/> does, while time goes on. Null where it is to be sent again.</summary>
    public Acceptance? Label(int node, string id, double y, bool withX = false)
    {
        LearnerService service = this[node];
        LiveLine[] rows = [new(withX ? [new(0, 1)] : null, [y], 1, id, null)];
        Task<FoundIds>? search = service.Labels.IdsToSearch(rows) is [_, ..] ids ? service.Search!(ids) : null;
        while (search is { IsCompleted: false } && !service.Labels.IsClosed)
            Run(Tick);
        try
        {
            return service.Labels.Accept(rows, search is { IsCompleted: true } ? search.Result : null)[0];
        }
        catch (ServiceRefusal refusal) when (refusal.Kind == RefusalKind.Unavailable)
        {
            return null;
        }
    }

    public void Dispose() => _disks.Delete(recursive: true);

    private void Start(LearnerService service, ServiceTopology topology)
    {
        int node = service.Node;
        if (new ServiceFiles(Disk(node), node) is { Exist: true } files)
            files.Load(service);
        _loops[node] = new([service], topology, this)
        {
            Checkpoints = new(Disk(node), Notices.Add, this),
            SaveSeconds = 2,
            Send = Send,
        };
        TellMembers();
    }

    private void TellMembers()
    {
        foreach (ServiceLoop loop in _loops.Values)
            loop.Nodes[0].SetMembers([.. _loops.Keys]);
    }

    private void Send(int from, int to, ReadOnlySpan<byte> message)
    {
        byte[] bytes = message.ToArray();
        BytesSent += bytes.Length;
        Cable cable = Cables(Math.Min(from, to), Math.Max(from, to));
        double free = _busyUntil[(from, to)] = Math.Max(Now, _busyUntil.GetValueOrDefault((from, to))) + cable.Busy;
        if (_random.NextDouble() >= cable.Lost)
            After(free - Now + cable.Delay, () => _loops.GetValueOrDefault(to)?.Nodes[0].Receive(from, bytes));
    }
}
