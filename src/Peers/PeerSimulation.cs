using Gossip.Topology;

namespace Gossip.Peers;

/// <summary>
/// The <see cref="PeerNode"/>s of a graph in virtual time, in which a step at speed 1 lasts 1. Nothing is lost and nobody leaves, so the
/// nodes' own seconds stand still, and none of their patience ever ends. The start takes no time, and its bytes do not count.
/// </summary>
internal sealed class PeerSimulation
{
    /// <summary>Of the events at one time, messages come before steps.</summary>
    private readonly PriorityQueue<(Action? Message, Loop? Stepping), (double Time, bool IsStep, long Number)> _events = new();
    private readonly Dictionary<(int From, int To), double> _busyUntil = [];
    private readonly Graph _graph;
    private readonly Loop[] _loops;
    private long _number;

    /// <param name="models">The model of each node.</param>
    /// <param name="rated">The exchanges of the whole model in a unit of time, for each edge.</param>
    /// <param name="speeds">The steps of each node in a unit of time.</param>
    /// <param name="seed">The seed of the edges' clocks and of the rounding.</param>
    public PeerSimulation(IReadOnlyList<IPeerModel> models, RatedGraph rated, IReadOnlyList<double> speeds, ulong seed)
    {
        _graph = rated.Graph;
        _loops = [.. models.Select((model, node) => new Loop(this, node, model, speeds[node], SettingsOf(node)))];
        foreach (Loop loop in _loops)
        {
            foreach (Loop other in _loops.Where(other => other != loop))
                loop.Node.Meet(PeerSettings.AddressOf(other.Number));
            Post(0, loop.Node.Beat);
        }
        Advance(0);

        PeerSettings SettingsOf(int node) => PeerSettings.OnGraph(rated, node, $"node {node}", (long)seed) with { Peers = models.Count };
    }

    /// <summary>The time that a message spends on each edge, beside the time of its bytes; empty for none.</summary>
    public IReadOnlyList<double> Latencies { get; init; } = [];

    /// <summary>The time that a link needs for a byte. Messages in one direction queue.</summary>
    public double TimeOfByte { get; init; }

    /// <summary>The further time of a byte on each edge; empty for none.</summary>
    public IReadOnlyList<double> TimesOfByte { get; init; } = [];

    /// <summary>How many steps of the same moment are computed at once. The results do not depend on it.</summary>
    public int Threads { get; init; } = 1;

    public double Time { get; private set; }

    public PeerCounts Counts => PeerCounts.Sum(_loops.Select(loop => loop.Counts));

    /// <summary>Runs all events up to a time, and at it.</summary>
    public void Advance(double until)
    {
        while (_events.TryPeek(out (Action? Message, Loop?) next, out (double Time, bool, long) at) && at.Time <= until)
        {
            Time = at.Time;
            if (next.Message is null)
                StepAll();
            else
                _events.Dequeue().Message!();
        }
        Time = until;
    }

    private void StepAll()
    {
        List<Loop> due = [];
        while (_events.TryPeek(out _, out (double Time, bool, long) at) && at.Time == Time)
            due.Add(_events.Dequeue().Stepping!);
        try
        {
            Parallel.ForEach(due, new() { MaxDegreeOfParallelism = Threads }, loop => loop.Train());
        }
        catch (AggregateException failed)
        {
            System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(failed.InnerExceptions[0]);
        }
        due.ForEach(loop => loop.Tell());
    }

    private void Post(double time, Action message) => _events.Enqueue((message, null), (time, false, _number++));

    private double Arrival(int from, int to, int bytes)
    {
        int edge = _graph.IndexOf(from, to);
        if (edge < 0 || Time == 0)
            return Time;
        double sent = _busyUntil[(from, to)] =
            Math.Max(Time, _busyUntil.GetValueOrDefault((from, to))) + bytes * (TimeOfByte + TimesOfByte.ElementAtOrDefault(edge));
        return sent + Latencies.ElementAtOrDefault(edge);
    }

    private sealed class Loop : IPeerDriver, IPeerLinks
    {
        private readonly PeerSimulation _world;
        private readonly IPeerModel _model;
        private readonly double _speed;
        private readonly List<Action> _orders = [];
        private bool _isTraining;
        private double _bytes;
        private double _loss;

        public Loop(PeerSimulation world, int number, IPeerModel model, double speed, PeerSettings settings)
        {
            (_world, Number, _model, _speed) = (world, number, model, speed);
            Node = new(PeerSettings.AddressOf(number), settings, model.Fragments, this, this) { IsAdmitted = true };
        }

        public int Number { get; }

        public PeerNode Node { get; }

        public PeerCounts Counts => new(Node.Steps, Node.Exchanges / 2, _bytes, _loss);

        public void Train() => _loss += _model.Step(Node.Steps / _speed, 1 / _speed);

        /// <summary>Tells the node of the step, and carries out the orders that had arrived by then.</summary>
        public void Tell()
        {
            Action[] waiting = [.. _orders];
            _orders.Clear();
            Node.Step();
            Array.ForEach(waiting, order => order());
            PlanStep();
        }

        public Span<float> Mirror(long offset, int count) => _model.Mirror(offset, count);

        public void Order(DriverOrder order, int fragment, long offset, int count)
        {
            if (_isTraining && _world.Time > 0)
                _orders.Add(CarryOut);
            else
                _world.Post(_world.Time, CarryOut);

            void CarryOut()
            {
                _model.CarryOut(order, offset);
                Node.Done(fragment);
            }
        }

        public void Start()
        {
            _isTraining = true;
            PlanStep();
        }

        public void End(string? failure) => throw new InvalidOperationException("a simulated loop never finishes");

        /// <summary>Nobody comes or goes, and the measurements show weights that are not finite.</summary>
        public void Notice(string line) { }

        public bool TrySend(string to, in PeerMessage message, ReadOnlySpan<byte> bytes = default)
        {
            (Loop receiver, PeerMessage sent, byte[] copy) = (_world._loops[PeerSettings.NodeOf(to)], message, bytes.ToArray());
            int payload = message.Kind is PeerMessageKind.Offer or PeerMessageKind.Answer ? bytes.Length : 0;
            _bytes += payload;
            _world.Post(_world.Arrival(Number, receiver.Number, payload), () =>
                receiver.Node.Receive(PeerSettings.AddressOf(Number), sent, copy)
            );
            return true;
        }

        private void PlanStep() => _world._events.Enqueue((null, this), ((Node.Steps + 1) / _speed, true, Number));
    }
}
