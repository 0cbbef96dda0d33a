using Gossip.Core;
using Gossip.Peers;

namespace Gossip.Experiments.Tests.Peers;

/// <summary>Training loops with their nodes in simulated time, on links that keep the order of messages but delay and lose them.</summary>
internal sealed class SimulatedPeers(ulong seed)
{
    public const int Weights = 2500;
    public const int Statistics = 7;

    private readonly PriorityQueue<Action, (double Time, long Number)> _events = new();
    private readonly Dictionary<(string, string), double> _arrivals = [];
    private readonly CounterStream _random = new(seed, RandomStreamId.Test);
    private long _draws;

    public double Now { get; private set; }

    public double Latency { get; init; } = 0.001;

    /// <summary>The bytes of fragments in float32 that each peer's link sends in a second.</summary>
    public double Rate { get; init; } = double.PositiveInfinity;

    /// <summary>The share of messages that are lost.</summary>
    public double Losses { get; init; }

    /// <summary>Whether a message from one peer reaches another now.</summary>
    public Func<Loop, Loop, bool> Reaches { get; set; } = (_, _) => true;

    public List<Loop> Loops { get; } = [];

    public double Uniform() => _random.Uniform(_draws++);

    /// <summary>Starts a peer whose numbers all begin as <paramref name="start"/>.</summary>
    public Loop Add(float start, int peers, int steps, double seconds = 0.01, double every = 6, double? lead = null, long before = 0)
    {
        Loop loop = new(
            this,
            new($"p{Loops.Count}", 1 + (long)(1000 * Now) + Loops.Count)
            {
                Peers = peers,
                Every = every,
                Lead = lead,
                Steps = before,
            },
            start,
            steps,
            seconds
        );
        Loops.Add(loop);
        After(0, loop.Beat);
        return loop;
    }

    /// <summary>Starts a peer of a pool, which trains until the job has so many steps.</summary>
    public Loop AddToPool(float start, int end, double seconds = 0.01, long before = 0)
    {
        PeerSettings settings = new($"p{Loops.Count}", 1 + (long)(1000 * Now) + Loops.Count)
        {
            Counts = JobCounts.Of(before),
            Key = 1000 * (1 + Loops.Count),
        };
        Loop loop = new(this, settings, start, steps: 0, seconds);
        loop.GoesOn = () => loop.Node.Clock < end;
        Loops.Add(loop);
        After(0, loop.Beat);
        return loop;
    }

    public void After(double seconds, Action happen) => _events.Enqueue(happen, (Now + seconds, _draws++));

    /// <summary>Runs until a condition holds, which must be within a simulated hour.</summary>
    public void RunUntil(Func<bool> holds)
    {
        while (!holds() && _events.TryDequeue(out Action? happen, out (double Time, long) at))
        {
            Now = at.Time;
            Now.ShouldBeLessThan(3600, string.Join(", ", Loops.Select(loop => loop.Node.Phase)));
            happen();
        }
    }

    public void RunToEnd() => RunUntil(() => Loops.All(loop => loop.HasEnded || loop.IsDead));

    internal sealed class Loop : IPeerDriver, IPeerLinks
    {
        private const double Waking = 0.05;

        private readonly SimulatedPeers _world;
        private readonly float[] _mirror = new float[Weights + Statistics];
        private readonly Queue<Action> _orders = [];
        private readonly int _steps;
        private readonly double _seconds;
        private double _allowed = double.PositiveInfinity;
        private double _busyUntil;
        private bool _isTraining;

        public Loop(SimulatedPeers world, PeerSettings settings, float start, int steps, double seconds)
        {
            (_world, Name, _steps, _seconds) = (world, settings.Name, steps, seconds);
            X = [.. Enumerable.Repeat(start, _mirror.Length)];
            Node = new(Name, settings, new(Weights, Statistics), this, this) { IsAdmitted = true };
        }

        public string Name { get; }

        public PeerNode Node { get; }

        /// <summary>The weights, then the statistics.</summary>
        public float[] X { get; }

        /// <summary>One step of the optimizer.</summary>
        public Action<float[]> Train { get; set; } = _ => { };

        /// <summary>Whether the loop goes on; by default for its own count of steps.</summary>
        public Func<bool>? GoesOn { get; set; }

        /// <summary>The loop evaluates until this time.</summary>
        public double PausedUntil { get; set; }

        /// <summary>Its process stands still until this time. The loop then wakes first, and the messages follow in their order.</summary>
        public double FrozenUntil { get; set; } = double.NegativeInfinity;

        /// <summary>Its numbers when the training began.</summary>
        public float[] AtStart { get; private set; } = [];

        /// <summary>Its numbers when it was frozen for the final mean.</summary>
        public float[]? Frozen { get; private set; }

        /// <summary>What it says at its end of the weights that never travel.</summary>
        public string Unshared { get; set; } = "";

        public List<string> Notices { get; } = [];

        /// <summary>The bytes of the fragments that it has sent in float32.</summary>
        public long Uploaded { get; private set; }

        public bool IsDead { get; set; }

        public bool HasEnded { get; private set; }

        public string? Failure { get; private set; }

        public void Beat()
        {
            foreach (
                Loop other in _world.Loops.Where(other => other != this && !other.IsDead && !other.HasEnded && _world.Reaches(other, this))
            )
                Call(node => node.Meet(other.Name));
            Call(node => node.Beat());
            if (!IsDead && !HasEnded)
                _world.After(0.25, Beat);
        }

        public Span<float> Mirror(long offset, int count) => _mirror.AsSpan((int)offset, count);

        public void Order(DriverOrder order, int fragment, long offset, int count)
        {
            _orders.Enqueue(() =>
            {
                for (long k = offset; k < offset + count; k++)
                    (_mirror[k], X[k]) = order switch
                    {
                        DriverOrder.Copy => (X[k], X[k]),
                        DriverOrder.Add => (_mirror[k], X[k] + _mirror[k]),
                        _ => (_mirror[k], _mirror[k]),
                    };
                Call(node => node.Done(fragment));
            });
            if (!_isTraining)
                _world.After(1e-4, Obey);
        }

        public void Start()
        {
            (_isTraining, AtStart) = (true, [.. X]);
            _world.After(_seconds, Step);
        }

        public void Allow(double steps) => _allowed = steps;

        public void End(string? failure) => (HasEnded, Failure) = (true, failure);

        public void Notice(string line) => Notices.Add(line);

        public bool TrySend(string to, in PeerMessage message, ReadOnlySpan<byte> bytes = default)
        {
            (Loop receiver, PeerMessage sent, byte[] copy) = (_world.Loops.Single(loop => loop.Name == to), message, bytes.ToArray());
            (bytes.Length % 8).ShouldBe(0);
            if (_world.Uniform() < _world.Losses || !_world.Reaches(this, receiver))
                return true;
            double arrival = Math.Max(
                _world._arrivals.GetValueOrDefault((Name, to)) + 1e-9,
                _world.Now + _world.Latency * 2 * _world.Uniform()
            );
            _world._arrivals[(Name, to)] = arrival;
            if (message.Kind == PeerMessageKind.Weights)
                arrival = Upload(bytes.Length, arrival);
            if (arrival < receiver.FrozenUntil + Waking)
                arrival = Math.Max(arrival, receiver.FrozenUntil + Waking + 1e-6 * _world.Now);
            _world.After(arrival - _world.Now, () => receiver.Call(node => node.Receive(Name, sent, copy)));
            return true;
        }

        /// <summary>The fragments here are tiny, and stand for some that are a thousand times as long.</summary>
        public long BytesFrom(string from) => (long)(1000 * _world.Loops.Single(loop => loop.Name == from).SentByNow());

        private double SentByNow() => Uploaded - (_busyUntil > _world.Now ? (_busyUntil - _world.Now) * _world.Rate : 0);

        /// <summary>Queues a fragment on the link, and returns when it arrives.</summary>
        private double Upload(int bytes, double earliest)
        {
            Uploaded += bytes;
            return double.IsFinite(_world.Rate) ? _busyUntil = Math.Max(_busyUntil, earliest) + bytes / _world.Rate : earliest;
        }

        private void Step()
        {
            if (IsDead)
                return;
            if (_world.Now >= Math.Max(PausedUntil, FrozenUntil))
            {
                Train(X);
                Action[] waiting = [.. _orders];
                _orders.Clear();
                Call(node => node.Step());
                Array.ForEach(waiting, order => order());
            }
            _isTraining = GoesOn?.Invoke() ?? Node.Steps < _steps;
            if (_isTraining)
            {
                Wait();
                return;
            }
            Call(node => node.Finish(Unshared));
            Obey();
        }

        /// <summary>Carries out orders while the loop leads too far, and then begins the next step.</summary>
        private void Wait()
        {
            if (Node.Steps < _allowed || _world.Now < PausedUntil || IsDead)
            {
                _world.After(_seconds * (0.9 + 0.2 * _world.Uniform()), Step);
                return;
            }
            while (_orders.TryDequeue(out Action? order))
                order();
            _world.After(_seconds / 4, Wait);
        }

        private void Obey()
        {
            while (!_isTraining && !IsDead && _orders.TryDequeue(out Action? order))
                order();
        }

        public void Call(Action<PeerNode> call)
        {
            if (IsDead || HasEnded || _world.Now < FrozenUntil)
                return;
            Node.Now = _world.Now;
            call(Node);
            if (Node.Phase == PeerPhase.Frozen)
                Frozen ??= [.. X];
        }
    }
}
