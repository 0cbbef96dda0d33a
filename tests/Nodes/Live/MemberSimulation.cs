using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Nodes.Tests;

/// <summary>
/// Processes that look for a cluster, in simulated time: everything follows from one seed. Clusters behave as Akka's do: whoever is among the
/// members becomes one when all others are reached, the majority gives up the dead five seconds after they were missed, and a minority itself.
/// A life that was expelled and those who expelled it never hear each other again.
/// </summary>
internal sealed class MemberSimulation
{
    private const double Missed = 4.5, Stable = 5, Period = 0.3;
    private readonly PriorityQueue<Action, (double, long)> _agenda = new();
    private readonly List<Life> _lives = [];
    private Draws _draws;
    private long _order;

    public MemberSimulation(ulong seed)
    {
        _draws = new CounterStream(seed, RandomStreamId.Solver, 79).From();
        Every(Period, Resolve);
    }

    public double Now { get; private set; }

    /// <summary>The chance that a process is so starved when it is admitted that it is expelled before it hears of either.</summary>
    public double Starving { get; set; }

    /// <summary>The chance that the member whom a life asks answers all its greetings, and never its requests to join.</summary>
    public double Ignoring { get; set; }

    /// <summary>Addresses at which a process listens that answers no life.</summary>
    public HashSet<string> Hanging { get; } = [];

    public int LivesBegun => _lives.Count;

    /// <summary>For how long there has been more than one cluster, at most.</summary>
    public double LongestApart { get; private set; }

    /// <summary>Clusters with a member that lives.</summary>
    public IEnumerable<IGrouping<Group, Life>> Clusters => _lives.Where(l => l is { IsAlive: true, Group: not null, IsUp: true }).GroupBy(l => l.Group!);

    public static string Address(int process) => $"gossip://127.0.0.1:{4100 + process}";

    public double Uniform() => _draws.Uniform();

    public int Below(int count) => _draws.Below(count);

    /// <summary>Starts a process that knows these seeds, or starts it again; it listens after a while.</summary>
    public void Start(int process, params string[] seeds) => At(Now + 1 + 4 * _draws.Uniform(), () =>
    {
        if (!Lives(Address(process))) Begin(Address(process), seeds, [.. seeds], wasMember: false);
    });

    public void Kill(int process)
    {
        foreach (Life life in _lives.Where(l => l.IsAlive && l.Self == Address(process))) End(life);
    }

    /// <summary>A process hears that it is given up, and never that it is removed: the others have put it in quarantine by then.</summary>
    public void GiveUp(int process)
    {
        Life life = _lives.Single(l => l.IsAlive && l.Self == Address(process));
        life.Group!.Members.Remove(life);
        Expel(life.Group, life);
        (life.Group, life.IsUp) = (null, false);
    }

    /// <summary>A process starts again, and nobody who lives now ever answers its new life.</summary>
    public void RestartUnheard(int process, string[] seeds)
    {
        Kill(process);
        Begin(Address(process), seeds, [.. seeds], wasMember: false);
        _lives[^1].Shuns.UnionWith(_lives);
    }

    /// <summary>The first members of the one cluster and the others expel each other, and both parts go on.</summary>
    public void Part(int first)
    {
        Group rest = Clusters.Single().Key, part = new();
        part.Members.AddRange(rest.Members[..first]);
        rest.Members.RemoveRange(0, first);
        foreach (Life life in part.Members) life.Group = part;
        foreach (Life life in part.Members) Expel(rest, life);
        foreach (Life life in rest.Members) Expel(part, life);
    }

    public void Run(double until)
    {
        while (_agenda.TryPeek(out _, out (double Time, long) at) && at.Time <= until)
        {
            Now = at.Time;
            _agenda.Dequeue()();
        }
        Now = until;
    }

    private void Begin(string self, string[] seeds, HashSet<string> known, bool wasMember, int unanswered = 0)
    {
        Life life = new(this, self, seeds, known, wasMember) { UnansweredLives = unanswered };
        _lives.Add(life);
        Every(0.25, () =>
        {
            if (life.IsAlive && life.Admission.Beat(Now))
                foreach (string address in known.Where(life.Admission.Asks).ToArray()) Carry(life, address, isQuestion: true);
            return life.IsAlive;
        });
    }

    /// <summary>A greeting on its way to whoever listens at an address.</summary>
    private void Carry(Life from, string address, bool isQuestion)
    {
        JoinProbe greeting = from.Admission.Introduce(isQuestion);
        At(Now + 0.1 * _draws.Uniform(), () =>
        {
            if (Hanging.Contains(address)) from.Admission.Sees(address, Now);
            if (_lives.Find(l => l.IsAlive && l.Self == address) is not { } to) return;
            if (isQuestion) from.Admission.Sees(address, Now);
            if (Shun(from, to)) return;
            to.Known.Add(from.Self);
            if (isQuestion) Carry(to, from.Self, isQuestion: false);
            to.Admission.Hear(greeting, Now);
        });
    }

    private static bool Shun(Life one, Life other) => one.Shuns.Contains(other) || other.Shuns.Contains(one);

    private static void Expel(Group group, Life life)
    {
        foreach (Life member in group.Members) member.Shuns.Add(life);
    }

    private bool Lives(string address) => _lives.Exists(l => l.IsAlive && l.Self == address);

    private void End(Life life) => (life.IsAlive, life.EndedAt) = (false, Now);

    private void Rejoin(Life life)
    {
        if (!life.IsAlive) return;
        End(life);
        At(Now + 0.5, () =>
        {
            // unless it was killed meanwhile
            if (!Lives(life.Self)) Begin(life.Self, life.Seeds, life.Known, wasMember: true, life.UnansweredLives);
        });
    }

    private void Join(Life life, string address, int attempt)
    {
        if (!life.IsAlive || life.Group is not null || life.Attempt != attempt) return;
        At(Now + 3, () => Join(life, address, attempt));
        if (_lives.Find(l => l.IsAlive && l.Self == address) is not { Group: { } group } door || Shun(life, door)) return;
        if (group.Members.Find(m => m.Self == life.Self) is { } former) former.IsDown = true;
        else if (Starving > 0 && Uniform() < Starving) Expel(group, life);
        else
        {
            group.Members.Add(life);
            life.Group = group;
        }
    }

    /// <summary>What the members of each cluster do about those that come and those that are gone.</summary>
    private bool Resolve()
    {
        foreach (Group group in _lives.Where(l => l.IsAlive).Select(l => l.Group).OfType<Group>().Distinct().ToArray())
        {
            Life[] up = [.. group.Members.Where(m => m.IsUp)], living = [.. up.Where(m => m.IsAlive)];
            if (living.Length == 0 && up.Length > 0) continue; // nobody is left who could do anything
            if (group.Members.All(m => m.IsAlive || m.IsDown))
            {
                foreach (Life member in group.Members.Where(m => m.IsDown)) Expel(group, member);
                group.Members.RemoveAll(m => m.IsDown);
                foreach (Life member in group.Members) member.IsUp = true;
            }
            Life[] missed = [.. group.Members.Where(m => !m.IsAlive && !m.IsDown && Now > m.EndedAt + Missed)];
            if (missed.Length == 0 || Now < missed.Max(m => m.EndedAt) + Missed + Stable) continue;
            bool isMajority = 2 * living.Length > up.Length || (2 * living.Length == up.Length && living.Contains(up.MinBy(m => m.Self, StringComparer.Ordinal)));
            if (isMajority) foreach (Life member in missed) member.IsDown = true;
            else foreach (Life member in group.Members.Where(m => m.IsAlive).ToArray()) Rejoin(member);
        }
        _apart = Clusters.Count() > 1 ? _apart + Period : 0;
        LongestApart = Math.Max(LongestApart, _apart);
        return true;
    }

    private double _apart;

    private void Every(double span, Func<bool> action) => At(Now + span, () =>
    {
        if (action()) Every(span, action);
    });

    private void At(double time, Action action) => _agenda.Enqueue(action, (time, _order++));

    public sealed class Group
    {
        public List<Life> Members { get; } = [];
    }

    /// <summary>A process from one entry to the next.</summary>
    public sealed class Life : IMembership
    {
        private readonly MemberSimulation _all;

        public Life(MemberSimulation all, string self, string[] seeds, HashSet<string> known, bool wasMember)
        {
            (_all, Self, Seeds, Known) = (all, self, seeds, known);
            Admission = new(self, "digest", seeds, [.. known], wasMember, this);
        }

        public string Self { get; }
        public string[] Seeds { get; }
        public HashSet<string> Known { get; }
        public HashSet<Life> Shuns { get; } = [];
        public Admission Admission { get; }
        public bool IsAlive { get; set; } = true;
        public double EndedAt { get; set; }
        public Group? Group { get; set; }
        public bool IsUp { get; set; }
        public bool IsDown { get; set; }
        public int UnansweredLives { get; set; }
        public int Attempt { get; private set; }

        bool IMembership.IsMember => IsUp;
        bool IMembership.IsJoining => Group is not null && !IsUp;
        int IMembership.Members => Group?.Members.Count ?? 0;
        string IMembership.Leader => Group?.Members.Where(m => m.IsUp).Select(m => m.Self).Order(StringComparer.Ordinal).FirstOrDefault() ?? "";
        bool IMembership.Knows(string address) => Group?.Members.Exists(m => m.Self == address) == true;
        bool IMembership.Reaches(string address) => Group?.Members.Exists(m => m.Self == address && (m.IsAlive || _all.Now < m.EndedAt + Missed)) == true;
        void IMembership.Join(string address)
        {
            if (_all.Ignoring == 0 || _all.Uniform() >= _all.Ignoring) _all.Join(this, address, ++Attempt);
        }

        void IMembership.Rejoin(string why) => _all.Rejoin(this);

        void IMembership.Begin()
        {
            Attempt++;
            if (Group is not null) return;
            Group = new();
            Group.Members.Add(this);
        }
    }
}
