using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Server;
using Gossip.Nodes.Engines.Federated;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Objectives;
using Gossip.Wire;

namespace Gossip.Federated.Tests;

/// <summary>
/// Processes of a federated run on a network that loses, doubles, delays and reorders (a share of all messages each), in simulated
/// time: everything follows from one seed. Processes die, are found out at different moments, come back, freeze, are cut off, and are suspected for nothing.
/// </summary>
internal sealed class LiveSimulation : IDisposable
{
    public const double Unit = 0.5;
    private const double MeanDelay = 0.008, MostDelay = 0.15;
    private readonly double _trouble;
    private readonly LiveFederation _all;
    private readonly PriorityQueue<Action, (double, long)> _agenda = new();
    private readonly List<Life> _lives = [];
    private readonly List<TermRecord> _terms = [];
    private readonly List<(UpdateRecord Record, double[] Difference)> _counted = [];
    private readonly HashSet<(int, long)> _settled = [];
    private readonly Dictionary<int, double> _roundSeconds = [];
    private double _unit = Unit, _unitSince, _timeThen;
    private Draws _draws;
    private long _order;
    private uint _incarnation;

    public LiveSimulation(FederatedMethod method, ClientDurations times, int processes, ulong seed, double trouble = 0.1, bool isMeasured = false, int? bits = null, bool isSecure = false, Quadratic[]? objectives = null)
    {
        Federation = Federation.ForHorizon(method, objectives ?? Toy.Different.Objectives, times, 1000, seed) with { Compression = bits is null ? null : new(new Methods.Messages.RotatedCoder(bits.Value), seed) };
        _all = new() { Federation = Federation, Digest = new byte[32], IsMeasured = isMeasured, IsSecure = isSecure };
        _trouble = trouble;
        _draws = new CounterStream(seed, RandomStreamId.Solver, 78).From();
        for (int p = 0; p < processes; p++) Start([.. Enumerable.Range(0, Federation.Clients).Where(i => i * processes / Federation.Clients == p)], 0);
        Run(0);
        foreach (Life life in _lives) Look(life);
    }

    public Federation Federation { get; }

    /// <summary>How many models and updates were sent, by the number of their doubles.</summary>
    public int[] Lengths { get; } = new int[4];

    /// <summary>How many numbers went from one process to another.</summary>
    public long Numbers { get; private set; }

    /// <summary>Whether all messages take equally long, and so arrive in order, as on a connection.</summary>
    public bool IsOrdered { get; set; }

    /// <summary>Told of each message as it leaves, with its sender.</summary>
    public Action<FederationProcess, EdgeHeader, double[]>? Sending { get; set; }

    public double Now { get; private set; }

    /// <summary>The time of the run, in units.</summary>
    public double Time => _timeThen + (Now - _unitSince) / _unit;

    /// <summary>How long a client computes for a local round, in seconds; null for a random time below 20 ms.</summary>
    public Func<int, double>? RoundSeconds { get; set; }

    /// <summary>The links of some processes to all others, by seat.</summary>
    public Dictionary<int, Uplink> Uplinks { get; } = [];

    public int Processes => _lives.Count(l => l.IsAlive);

    /// <summary>The clients whose updates a server has found suspiciously long.</summary>
    public List<int> Accused { get; } = [];

    public List<string> Notices { get; } = [];

    /// <summary>Every term in which somebody has held the server.</summary>
    public IEnumerable<ulong> Terms => _terms.Select(t => t.Term);

    public int Below(int count) => _draws.Below(count);

    /// <summary>Who holds the server, in the greatest term; null while nobody does.</summary>
    public LeadingServer? Server => Holder?.Process.Server.Held;

    private Life? Holder => _lives.Where(l => l.IsAlive && l.Process.Server.Held is not null).MaxBy(l => l.Process.Server.Term);

    public void Run(double until)
    {
        while (_agenda.TryPeek(out _, out (double Time, long) at) && at.Time <= until)
        {
            Now = at.Time;
            _agenda.Dequeue()();
        }
        Now = until;
    }

    /// <summary>From now on, the unit of time follows what the processes need, as on a real cluster.</summary>
    public void FollowNeeds() => At(Now + 0.1, () =>
    {
        Life[] living = [.. _lives.Where(l => l.IsAlive)];
        double need = UnitRule.TypicalGradients * living.Max(l => l.Process.Need(_roundSeconds));
        (_timeThen, _unitSince) = (Time, Now);
        _unit = Math.Clamp(need, _unit / 2, 4 * _unit);
        foreach (Life life in living) life.Process.Pace = _unit;
        FollowNeeds();
    });

    /// <summary>Does something after so many seconds.</summary>
    public void After(double seconds, Action action) => At(Now + seconds, action);

    public void Kill(int seat) => Kill(Living(seat));

    public void KillHolder() => Kill(Holder ?? _lives.First(l => l.IsAlive));

    public void KillAny() => Kill(_lives.Where(l => l.IsAlive).ElementAt(_draws.Below(Processes)));

    /// <summary>All that died come back as new, with nothing in their hands, and with what they had written down if they kept that.</summary>
    public void Restart(bool remember = false)
    {
        foreach (Life dead in _lives.Where(l => !l.IsAlive && !l.IsReplaced).ToArray())
        {
            dead.IsReplaced = true;
            Start(dead.Clients, Now + 3, remember ? dead : null);
            foreach (Life life in _lives.Where(l => l.IsAlive)) At(Now + 3 + 2 * _draws.Uniform(), () => Look(life));
        }
    }

    /// <summary>A process stands still for a while, and then takes all that has come for it.</summary>
    public void Freeze() => Freeze(_lives.Where(l => l.IsAlive).ElementAt(_draws.Below(Processes)), 6 * _draws.Uniform());

    public void Freeze(int seat, double seconds) => Freeze(Living(seat), seconds);

    /// <summary>The network falls into two parts for a while, and each gives the other up.</summary>
    public void Split()
    {
        Life[] living = [.. _lives.Where(l => l.IsAlive)];
        foreach (Life life in living) life.Side = _draws.Below(2);
        double heals = Now + 8 * _draws.Uniform();
        foreach (Life life in living)
        {
            Life[] lost = [.. living.Where(l => l.Side != life.Side)];
            At(Now + 2 * _draws.Uniform(), () =>
            {
                if (Now < heals) life.Removed.UnionWith(lost);
                Look(life);
            });
            At(heals + _draws.Uniform(), () =>
            {
                life.Side = 0;
                life.Removed.ExceptWith(lost.Where(l => l.IsAlive));
                Look(life);
            });
        }
    }

    /// <summary>A process takes another for dead, for nothing, for a while.</summary>
    public void Suspect()
    {
        Life[] living = [.. _lives.Where(l => l.IsAlive)];
        (Life who, Life whom) = (living[_draws.Below(living.Length)], living[_draws.Below(living.Length)]);
        if (who == whom) return;
        Notices.Add(string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{Now:F2} {who.Process.Seat}: suspects {whom.Process.Seat}"));
        who.Suspected.Add(whom);
        Look(who);
        At(Now + 3 * _draws.Uniform(), () =>
        {
            who.Suspected.Remove(whom);
            Look(who);
        });
    }

    /// <summary>The updates that have lasted, in order; and what the book of the present server says.</summary>
    public IReadOnlyList<(UpdateRecord Record, double[] Difference)> History()
    {
        List<(UpdateRecord, double[])> lasting = [];
        (ulong term, long version) = (Holder!.Process.Server.Term, long.MaxValue);
        while (term > 0)
        {
            lasting.AddRange(_counted.Where(c => c.Record.Term == term && c.Record.Version <= version).Reverse());
            TermRecord began = _terms.Single(t => t.Term == term);
            (term, version) = (began.FromTerm, began.FromVersion);
        }
        lasting.Reverse();
        return lasting;
    }

    public IEnumerable<(int Client, long Round)> Settled => _settled;

    public void Dispose()
    {
        foreach (Life life in _lives) life.Process.Dispose();
    }

    private Life Living(int seat) => _lives.Single(l => l.IsAlive && l.Process.Seat == seat);

    private void Freeze(Life life, double seconds)
    {
        life.FrozenUntil = Now + seconds;
        At(life.FrozenUntil, () => Look(life));
    }

    private void Kill(Life life)
    {
        life.IsAlive = false;
        Notices.Add(string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{Now:F2} {life.Process.Seat}: dies"));
        foreach (Life other in _lives.Where(l => l.IsAlive))
        {
            At(Now + 0.2 + _draws.Uniform(), () =>
            {
                other.Suspected.Add(life);
                Look(other);
            });
            At(Now + 1.5 + 1.5 * _draws.Uniform(), () =>
            {
                other.Removed.Add(life);
                Look(other);
            });
        }
    }

    private void Start(ImmutableArray<int> clients, double at, Life? former = null)
    {
        uint incarnation = ++_incarnation;
        LeaderCallbacks calls = new()
        {
            Notice = line => Notices.Add(string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{Now:F2} {clients[0]}: {line}")),
            Screen = new(new(), (client, _) => Accused.Add(client)),
            Began = _terms.Add,
            Counted = (in UpdateRecord record, ReadOnlySpan<double> difference) => _counted.Add((record, difference.ToArray())),
        };
        Life life = null!;
        void Compute(int client, long round, double[] slot)
        {
            double seconds = RoundSeconds?.Invoke(client) ?? 0.02 * _draws.Uniform();
            At(Now + seconds, life, () =>
            {
                _roundSeconds[client] = seconds;
                using LocalRound work = new(Federation);
                int length = Padding.Of(Federation.Dimension);
                work.Run(client, round, 0, slot.AsSpan(0, length), slot.AsSpan(length));
                life.Process.Computed(client, Time, Now);
            });
        }
        life = new(clients, incarnation, new FederationProcess(_all, clients, incarnation, new Post(this, () => life), Compute, calls, (client, round) => _settled.Add((client, round))) { Pace = Unit });
        Replica kept = life.Process.Kept;
        if (former is not null) kept.Recall(former.Promised, former.PromisedTo);
        kept.Write = () =>
        {
            (life.Promised, life.PromisedTo) = (kept.Promised, kept.PromisedTo);
            return true;
        };
        At(at, () =>
        {
            foreach (Life other in _lives) if (!other.IsAlive) life.Removed.Add(other);
            _lives.Add(life);
            Look(life);
            Every(life);
        });
    }

    private void Every(Life life) => At(Now + 0.01, life, () =>
    {
        life.Process.Beat(Time, Now);
        Every(life);
    });

    private void Look(Life life)
    {
        if (!life.IsAlive || Now < life.FrozenUntil) return;
        MemberList roll = new([.. _lives.Where(l => !life.Removed.Contains(l)).Select(l => new MemberEntry(l.Process.Seat, l.Incarnation, l.Clients, l == life || !life.Suspected.Contains(l), false))]);
        life.Process.See(roll, Time, Now);
    }

    private void Carry(Life from, EdgeHeader header, double[] vector)
    {
        if (header.Kind is EdgeMessageKind.Model or EdgeMessageKind.Update) Lengths[Math.Min(vector.Length, Lengths.Length - 1)]++;
        if (!from.Clients.Contains(header.To)) Numbers += vector.Length;
        Sending?.Invoke(from.Process, header, vector);
        if (header.Kind == EdgeMessageKind.Update && _all.IsSecure) vector.ShouldBeEmpty();
        if (_draws.Uniform() < _trouble) return;
        double leaves = Now;
        foreach (int seat in from.Clients.Contains(header.To) ? [] : (int[])[from.Process.Seat, header.To])
        {
            if (!Uplinks.TryGetValue(seat, out Uplink? link)) continue;
            if (_draws.Uniform() < link.Loss) return;
            leaves = link.Pass(leaves, isOutgoing: seat == from.Process.Seat);
        }
        int copies = _draws.Uniform() < _trouble ? 2 : 1;
        for (int k = 0; k < copies; k++)
        {
            double delay = IsOrdered ? MeanDelay : Math.Min(MostDelay, -MeanDelay * Math.Log(_draws.Uniform()));
            if (_draws.Uniform() < _trouble) delay = MostDelay * _draws.Uniform();
            At(leaves + delay, () =>
            {
                foreach (Life life in _lives.Where(l => l.IsAlive && l.Side == from.Side && l.Clients.Contains(header.To)).ToArray())
                    At(Now, life, () => life.Process.Receive(header, vector, Time, Now));
            });
        }
    }

    private void At(double time, Action action) => _agenda.Enqueue(action, (time, _order++));

    /// <summary>Something that a process does: when it stands still then, afterwards, and never when it has died.</summary>
    private void At(double time, Life life, Action action) => At(time, () =>
    {
        if (!life.IsAlive) return;
        if (Now < life.FrozenUntil) At(life.FrozenUntil, life, action);
        else action();
    });

    /// <summary>A process's link to all others.</summary>
    internal sealed class Uplink
    {
        private readonly double[] _freeAt = new double[2];

        /// <summary>Seconds that a message travels.</summary>
        public double Delay { get; set; }

        /// <summary>Seconds for which a message fills its direction of the link, while later ones queue.</summary>
        public double Occupation { get; set; }

        /// <summary>The share of messages that are lost.</summary>
        public double Loss { get; set; }

        /// <summary>When a message arrives that enters the link at a time.</summary>
        public double Pass(double time, bool isOutgoing)
        {
            ref double freeAt = ref _freeAt[isOutgoing ? 0 : 1];
            freeAt = Math.Max(freeAt, time) + Occupation;
            return freeAt + Delay;
        }
    }

    private sealed class Life(ImmutableArray<int> clients, uint incarnation, FederationProcess process)
    {
        public ImmutableArray<int> Clients => clients;
        public uint Incarnation => incarnation;
        public FederationProcess Process => process;
        public bool IsAlive { get; set; } = true;
        public bool IsReplaced { get; set; }
        public double FrozenUntil { get; set; }
        public int Side { get; set; }

        /// <summary>What it has written down of its promises.</summary>
        public ulong Promised { get; set; }
        public int PromisedTo { get; set; } = -1;
        public HashSet<Life> Suspected { get; } = [];
        public HashSet<Life> Removed { get; } = [];
    }

    private sealed class Post(LiveSimulation simulation, Func<Life> from) : IMessageSender
    {
        public void Send(in EdgeHeader header, ReadOnlySpan<double> vector) => simulation.Carry(from(), header, vector.ToArray());

        public void Round(Span<double> vector)
        {
        }
    }
}
