using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.State;
using Gossip.Nodes.Live;
using Gossip.Objectives;
using Gossip.Objectives.Terms;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

/// <summary>What the simulated network does to messages, and how slow gradients are, in units of time.</summary>
internal sealed record Weather
{
    public double Lost { get; init; }
    public double Doubled { get; init; }
    public double Reordered { get; init; }
    public double MeanDelay { get; init; } = 0.01;
    public double MostDelay { get; init; } = 0.3;
    public double GradientTime { get; init; }
    public bool Float32 { get; init; }

    /// <summary>The share of the seconds in which an edge has no connection, and loses all.</summary>
    public double Disconnected { get; init; }

    /// <summary>The share by which each node's own plan of the first rates lies above that of the node before.</summary>
    public double RateError { get; init; }

    /// <summary>Gives other accidents with the same seed.</summary>
    public int Variant { get; init; }
}

/// <summary>
/// Live nodes on a network that loses, doubles, delays and reorders, in simulated time: everything follows from one seed.
/// A checker sees both ends of every edge and throws when an exchange is applied twice, or out of order.
/// Gradients have fixed spans, and a unit of time lasts at least a second.
/// </summary>
internal sealed class Simulation : TimeProvider, IDisposable
{
    private readonly Weather _weather;
    private readonly ViewPlanner _planner;
    private readonly IObjective[] _objectives;
    private readonly double[][] _starts;
    private readonly Dictionary<LiveNode, PacedNode> _behaviours = [];
    private readonly MethodClock _clock;
    private readonly PriorityQueue<Action, (double, long)> _agenda = new();
    private readonly Dictionary<(int Node, uint Life, int Peer, ulong Era), long> _applied = [];
    private readonly SortedSet<int> _away = [];
    private Draws _draws;
    private RateOrder _ordered = RateOrder.Own;
    private long _order;
    private uint _lives = 100;

    public Simulation(string graph, Weather weather, ulong seed, int d = 3, bool warm = false)
        : this(GraphSpec.Parse(graph, seed), chi1 => Methods.Linear.Dadao.Create(0.5, 6, chi1), [.. Swarms.Dadao(graph, d, seed).Objectives], [], weather, seed)
    {
    }

    /// <summary>Nodes of any method, each from its own rows where they are given.</summary>
    public Simulation(Graph graph, Func<double, Methods.Linear.LinearMethod> method, IObjective[] objectives, double[][] starts, Weather weather, ulong seed)
    {
        (Graph, _weather, _objectives, _starts) = (graph, weather, objectives, starts);
        _planner = new(Graph, (g, _, order) => order.On(g) ?? UniformRates.Smallest(g), (chi1, _) => method(chi1), objectives[0].Dimension) { Seed = seed, SafeMethod = (_, chi1, _) => SafeMethod!(chi1) };
        _clock = new(1, this);
        _clock.Run();
        _draws = new CounterStream(seed, RandomStreamId.Solver, 77 + weather.Variant).From();
        Incarnations = [.. Enumerable.Repeat(1u, Graph.Nodes)];
        MembershipView epoch = View();
        Nodes = [.. Enumerable.Range(0, Graph.Nodes).Select(i => Make(i, epoch))];
        foreach (LiveNode node in Alive) At(0, () => Tell(node, new SwitchTo(AsPlannedAt(node.Id, epoch))));
        Every(0.05);
    }

    public Graph Graph { get; }

    public LiveNode?[] Nodes { get; }

    public ImmutableArray<uint> Incarnations { get; private set; }

    public double Now { get; private set; }

    /// <summary>The rules by which nodes that join from now on screen vectors.</summary>
    public Screening? Screening { get; set; }

    /// <summary>The method to which the nodes go over when their rows grow; null for none.</summary>
    public Func<double, Methods.Linear.LinearMethod>? SafeMethod { get; init; }

    /// <summary>Whether they have.</summary>
    public bool IsSafe { get; private set; }

    /// <summary>The logical time of the node that is furthest.</summary>
    public double Time => Alive.Max(node => node.Time);

    public int Dimension => _objectives[0].Dimension;

    public long Exchanges { get; private set; }

    /// <summary>How many gradients the starts of eras have asked for.</summary>
    public long GradientsAtStarts { get; private set; }

    /// <summary>The span of a gradient, by its node and its number; null for the weather's time of a gradient.</summary>
    public Func<int, long, double>? Spans { get; set; }

    /// <summary>Whether nothing passes between two nodes.</summary>
    public Func<int, int, bool> IsCut { get; set; } = (_, _) => false;

    public override long TimestampFrequency => 1_000_000_000;

    public override long GetTimestamp() => (long)(1e9 * (1 + Now));

    public void Run(double until)
    {
        while (_agenda.TryPeek(out _, out (double Time, long) at) && at.Time <= until)
        {
            Now = at.Time;
            _agenda.Dequeue()();
        }
        Now = until;
    }

    /// <summary>Lets all nodes take their events up to a logical time. It fails where they deadlock.</summary>
    public void RunTo(double time)
    {
        _clock.KeepWithin(0, time);
        for (double movedAt = Now; Alive.Any(node => node.Time < time || !node.IsTicking);)
        {
            double before = Alive.Sum(node => node.Time);
            Run(Now + 1);
            if (Alive.Sum(node => node.Time) > before) movedAt = Now;
            (Now - movedAt).ShouldBeLessThan(300, $"no node goes on at {Time}; the longest deadline is {Alive.SelectMany(node => node.Links).Max(link => (double?)link.Deadline)}");
        }
        // methods that wait for no gradient may still have some under way
        Run(Now + 10 * _weather.GradientTime);
        _clock.KeepWithin(0, double.PositiveInfinity);
    }

    /// <summary>Brings the rows of all nodes to one time.</summary>
    public void Settle()
    {
        RunTo(Time + 3);
        foreach (LiveNode node in Alive) node.Rows.MessageAt(node.Time, isSingle: false).Dispose();
    }

    /// <summary>A process dies: its node is gone with all it knew; the others learn of it one by one.</summary>
    public void Kill(int node)
    {
        Nodes[node]!.Dispose();
        Nodes[node] = null;
        Incarnations = Incarnations.SetItem(node, 0);
        Announce();
    }

    /// <summary>The others go on without some nodes, and keep their shares. The nodes die, or else keep their rows.</summary>
    public void SetAside(IEnumerable<int> nodes, bool die)
    {
        foreach (int node in nodes)
        {
            _away.Add(node);
            if (die) Kill(node);
        }
        Announce();
    }

    /// <summary>Nodes that were set aside take part again, and those that have died in a new life.</summary>
    public void TakeBack(IEnumerable<int> nodes, double[]? checkpoint = null)
    {
        _away.ExceptWith(nodes);
        foreach (int node in nodes.Where(node => Nodes[node] is null)) Join(node, ++_lives, checkpoint);
        Announce();
    }

    /// <summary>A node comes, or comes back, with its objective, and with an estimate as its checkpoint or none. It begins alone, as in a process.</summary>
    public void Join(int node, uint incarnation, double[]? checkpoint = null)
    {
        Incarnations = Incarnations.SetItem(node, incarnation);
        LiveNode life = Nodes[node] = Make(node, _planner.Of([.. Incarnations.Select((each, other) => other == node ? each : 0)]));
        if (checkpoint is not null) life.Resume(new(node, incarnation, 0, 1, checkpoint));
        Tell(life, new SwitchTo(View()));
        Announce();
    }

    /// <summary>Other links are ordered; the nodes learn of them one by one.</summary>
    public void Relink(RatedGraph links)
    {
        _ordered = RateOrder.OfLinks(links, "links");
        Announce();
    }

    /// <summary>The largest |xᵢ − x*| over the nodes that are there, x* being the optimum of theirs.</summary>
    public double Error() => DistanceTo(Optimum(Alive.Select(n => n.Id)));

    /// <summary>The largest |xᵢ − x| over the nodes that are there.</summary>
    public double DistanceTo(double[] optimum)
    {
        double error = 0;
        double[] x = new double[Padding.Of(Dimension)];
        foreach (LiveNode node in Alive)
        {
            node.Estimate().CopyTo(x);
            error = Math.Max(error, Math.Sqrt(Enumerable.Range(0, Dimension).Sum(c => Math.Pow(x[c] - optimum[c], 2))));
        }
        return error;
    }

    /// <summary>The largest |xᵢ*|, xᵢ* being the optimum of node i alone: how far apart they are, and from the start.</summary>
    public double Spread() => Enumerable.Range(0, Nodes.Length).Max(i => Math.Sqrt(Optimum([i]).Sum(x => x * x)));

    /// <summary>|Σ z| / max |z| at one common time.</summary>
    public double Imbalance()
    {
        double worst = 0;
        for (int c = 0; c < Dimension; c++)
        {
            double sum = Alive.Sum(n => n.Rows[4][c]), largest = Alive.Max(n => Math.Abs(n.Rows[4][c]));
            if (largest > 0) worst = Math.Max(worst, Math.Abs(sum) / largest);
        }
        return worst;
    }

    /// <summary>Both ends of every link that both have must have applied the same exchanges.</summary>
    public void BothEndsAgree()
    {
        foreach (LiveNode node in Alive)
            foreach (Link link in node.Links)
                _applied.GetValueOrDefault((node.Id, Incarnations[node.Id], link.Peer, node.Era)).ShouldBe(_applied.GetValueOrDefault((link.Peer, Incarnations[link.Peer], node.Id, node.Era)), $"exchanges of {node.Id} with {link.Peer}");
    }

    public void Dispose()
    {
        foreach (LiveNode? node in Nodes) node?.Dispose();
    }

    public IEnumerable<LiveNode> Alive => Nodes.OfType<LiveNode>();

    /// <summary>The nodes that take part, and have rows.</summary>
    public IEnumerable<LiveNode> Present => Alive.Where(node => node.IsTicking && !_away.Contains(node.Id));

    private MembershipView View() => _planner.Of([.. Incarnations.Select((life, node) => _away.Contains(node) ? 0 : life)], order: _ordered, away: [.. _away], isSafe: IsSafe);

    private MembershipView AsPlannedAt(int node, MembershipView epoch) => _weather.RateError == 0 ? epoch
        : new(epoch.Id, epoch.Incarnations, epoch.Rated.Scale(1 + node * _weather.RateError), epoch.Kernel.Method, Dimension) { Seed = epoch.Seed };

    private LiveNode Make(int id, MembershipView epoch)
    {
        LiveNode node = new(id, _objectives[id], epoch, new Post(this), 0.05) { Memory = _objectives[id] as ILiveState, Term = (_objectives[id] as Composite)?.Term, Screen = Screening is null ? null : new(Screening, (_, _) => { }), Applied = (_, link) => Check(id, link) };
        node.Rows.Start(_starts.Length > 0 ? _starts[id] : new double[6 * Dimension]);
        HostOptions options = new() { Name = "simulated", Nodes = [id], LeastUnit = 1 };
        bool awaits = epoch.Kernel.Method.Name is "dadao" or "a2cid2";
        GraphPacer pacer = new(_clock, new(_clock), [node], options) { AwaitsGradients = awaits };
        pacer.Hear(Akka.Actor.Address.AllSystems, Pace.None);
        NodeEnvironment around = new(_objectives[id], pacer, at => At(at - 1 + 1e-8, () => Tell(node, Alarm.Ring)))
        {
            FixedSpans = number => Spans?.Invoke(id, number) ?? Math.Min(_weather.GradientTime, IsSafe ? 0.8 : double.PositiveInfinity),
            ExpectedSeconds = _weather.GradientTime,
        };
        _behaviours[node] = new(node, around, work =>
        {
            work.Run();
            if (node.IsStarting) GradientsAtStarts++;
            At(Now + 2 * _draws.Uniform() * _weather.GradientTime, () => Tell(node, new WorkDone(id, _weather.GradientTime)));
        });
        return node;
    }

    private void Check(int node, Link? link)
    {
        if (link is null) return;
        long number = link.Sequence;
        long before = _applied.GetValueOrDefault((node, Incarnations[node], link.Peer, Nodes[node]!.Era));
        if (number != before + 1) throw new InvalidOperationException($"node {node} applied exchange {number} with {link.Peer} after {before}");
        _applied[(node, Incarnations[node], link.Peer, Nodes[node]!.Era)] = number;
        Exchanges++;
    }

    private void Announce()
    {
        MembershipView epoch = View();
        for (int i = 0; i < Nodes.Length; i++)
        {
            int node = i;
            LiveNode? life = Nodes[i];
            At(Now + 0.5 * _draws.Uniform(), () =>
            {
                // news may come late: an older epoch after a newer one is not news
                if (Nodes[node] != life || life is null || epoch.Id != View().Id || life.Epoch.Id == epoch.Id) return;
                Tell(life, new SwitchTo(epoch));
            });
        }
    }

    private void Tell(LiveNode? life, object message)
    {
        if (life is not null && Nodes[life.Id] == life) _behaviours[life].Receive(message);
    }

    private void Every(double span) => At(Now + span, () =>
    {
        foreach (LiveNode node in Alive)
        {
            node.Check(this.Seconds());
            Tell(node, Alarm.Ring);
        }
        if (SafeMethod is not null && !IsSafe && Alive.Any(node => node.HasGrown))
        {
            IsSafe = true;
            Announce();
        }
        Every(span);
    });

    private void Carry(EdgeHeader header, double[] vector)
    {
        double luck = new CounterStream((ulong)Now, RandomStreamId.Solver, header.From + header.To).From().Uniform();
        if (_draws.Uniform() < _weather.Lost || luck < _weather.Disconnected || IsCut(header.From, header.To)) return;
        int copies = _draws.Uniform() < _weather.Doubled ? 2 : 1;
        for (int k = 0; k < copies; k++)
        {
            double delay = Math.Min(_weather.MostDelay, Exponential(_weather.MeanDelay));
            if (_draws.Uniform() < _weather.Reordered) delay = _weather.MostDelay * _draws.Uniform();
            At(Now + delay, () => Tell(Nodes[header.To], new Arrival(header, vector)));
        }
    }

    private double Exponential(double mean) => -mean * Math.Log(_draws.Uniform());

    private void At(double time, Action action) => _agenda.Enqueue(action, (time, _order++));

    public double[] Optimum(IEnumerable<int> nodes)
    {
        // Newton's method on a quadratic: one step from the origin, with the Hessian by differences of gradients
        int d = Dimension;
        double[] zero = new double[d], g0 = new double[d], g = new double[d];
        double[,] hessian = new double[d, d];
        foreach (int node in nodes)
        {
            double[] v = new double[d];
            _objectives[node].Gradient(zero, 0, v);
            for (int r = 0; r < d; r++) g0[r] += v[r];
            for (int c = 0; c < d; c++)
            {
                double[] e = new double[d];
                e[c] = 1;
                _objectives[node].Gradient(e, 0, g);
                for (int r = 0; r < d; r++) hessian[r, c] += g[r] - v[r];
            }
        }
        MathNet.Numerics.LinearAlgebra.Double.DenseMatrix h = MathNet.Numerics.LinearAlgebra.Double.DenseMatrix.OfArray(hessian);
        return [.. h.Solve(MathNet.Numerics.LinearAlgebra.Double.DenseVector.OfArray(g0)).Select(v => -v)];
    }

    private sealed class Post(Simulation simulation) : IMessageSender
    {
        public bool IsSingle => simulation._weather.Float32;

        public void Send(in EdgeHeader header, ReadOnlySpan<double> vector)
        {
            double[] copy = vector.ToArray();
            Round(copy);
            simulation.Carry(header, copy);
        }

        public void Round(Span<double> vector)
        {
            if (simulation._weather.Float32) Gossip.Methods.Messages.SinglePrecision.Round(vector);
        }
    }
}
