using System.Collections.Immutable;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>
/// One process's part in keeping the <see cref="AbsenceRegister"/> of nodes on a graph: it sets nodes aside that hold the run back, gives
/// up those that stay away, and brings its own back. Akka.Cluster says which process has each node, but nobody waits for an expulsion.
/// </summary>
internal sealed class Attendance(LiveHost host)
{
    private readonly NeighbourWatch _neighbours = new(host.Wire);

    /// <summary>The last life that each node has had in the objective; 0 for none.</summary>
    private readonly uint[] _lives = new uint[host.AllNodes];

    /// <summary>Since when no member has had a node whose record says that it is present.</summary>
    private readonly Dictionary<int, double> _unseenSince = [];
    private readonly Dictionary<int, BackOff> _backOffs = host.OwnNodes.ToDictionary(node => node, _ => new BackOff(host.Options.Absence));
    private readonly Dictionary<int, Presence> _told = [];

    /// <summary>Whether the run is under way, as far as this process knows.</summary>
    public bool HasBegun => _lives.Any(life => life != 0) || Records.Nodes.Any();

    private AbsencePolicy Policy => host.Options.Absence;

    private AbsenceRegister Register => host.Register;

    private Absences Records => Register.Records;

    private double Now => host.Platform.Seconds();

    /// <summary>Seconds since 1970, for people.</summary>
    public static string TimeOfDay(long since) => FormattableString.Invariant($"{DateTimeOffset.FromUnixTimeSeconds(since):HH:mm:ss} UTC");

    /// <summary>To be called several times a second. Returns each node's incarnation, 0 where it takes no part, and the nodes that are away.</summary>
    /// <param name="owners">The member that has each node; null for none.</param>
    public (ImmutableArray<uint> Incarnations, ImmutableArray<int> Away) Follow(Member?[] owners)
    {
        uint[] lives = [.. owners.Select(owner => owner is null ? 0 : host.RolesOf(owner)!.Incarnation)];
        int[] nodes = [.. Enumerable.Range(0, lives.Length).Where(IsOfRun)];
        foreach (int node in nodes)
        {
            FollowLife(node, lives[node]);
            FollowWait(node, owners[node]);
        }
        if (Policy.HasSuspicion && host.Epoch is { } epoch)
            Suspect(epoch, owners, lives);
        bool areAllNeeded = 2 * nodes.Count(node => Register.TakesPart(node, lives[node])) <= nodes.Length;
        foreach (int node in host.OwnNodes.Where(IsOfRun))
            BringBack(node, lives[node], areAllNeeded);
        foreach (int node in Records.Nodes.Where(IsOfRun))
            Tell(node, why: "");

        (ImmutableArray<uint> present, ImmutableArray<int> away) = Register.Roll(lives);
        foreach (int node in nodes.Where(node => present[node] != 0))
            _lives[node] = present[node];
        return (present, away);
    }

    /// <summary>Who is away and since when, a sentence each.</summary>
    public IEnumerable<string> Describe() =>
        from node in Records.Nodes
        where IsOfRun(node) && Register[node] == Presence.Away
        select $"{host.Options.NameOf(node)} has been away since {TimeOfDay(Since(node))}";

    /// <summary>When a node went away, in seconds since 1970.</summary>
    public long Since(int node) => Records[node]?.Since ?? 0;

    private bool IsOfRun(int node) => node < _lives.Length && Register[node] != Presence.Excluded;

    /// <summary>
    /// A node is away when its life has ended. One without any life gets a record, which tells it at its arrival that the run has begun.
    /// </summary>
    private void FollowLife(int node, uint life)
    {
        if (life != _lives[node] && Register.TakesPart(node, _lives[node]))
            Write(node, Presence.Away, _lives[node]);
        if (life == 0 && Records[node] is null)
            Write(node, Presence.NeverCame, life);
        if (life != 0 || Register[node] != Presence.Present)
        {
            _unseenSince.Remove(node);
            return;
        }
        // A life that has come back may have ended before this process saw it.
        _unseenSince.TryAdd(node, Now);
        if (Now >= _unseenSince[node] + Timeouts.NewsOfMembers.TotalSeconds)
            Write(node, Presence.Away, Records[node]!.Life);
    }

    /// <summary>
    /// A node is given up when the wait for it is over and its process is expelled, or when the launcher knows that it is lost.
    /// </summary>
    private void FollowWait(int node, Member? owner)
    {
        if (Register.Reaches(owner))
            Register.See(node);
        else if (Register[node] != Presence.NeverCame)
            Register.Miss(node);
        bool isOver = Register.Lost.Contains(node) || (owner is null && Register.SecondsLeft(node, Policy.WaitForReturn) <= 0);
        if (!isOver || Register[node] is not (Presence.Away or Presence.NeverCame))
            return;
        Write(node, Presence.GivenUp, Records[node]!.Life);
        _lives[node] = 0;
    }

    private void Suspect(MembershipView epoch, Member?[] owners, uint[] lives)
    {
        int[] present = [.. epoch.Members.Where(node => epoch.Incarnations[node] == lives[node] && Register.TakesPart(node, lives[node]))];
        IEnumerable<int> neighbours = host
            .OwnNodes.SelectMany(node => epoch.Admitted.NeighboursOf(node).ToArray())
            .Select(neighbour => neighbour.Node)
            .Intersect(present)
            .Except(host.OwnNodes);
        Dictionary<PeerAddress, bool> suspects = _neighbours.Look(neighbours.Select(node => (LaneOf(node), lives[node])));
        foreach (int node in present)
        {
            // The last node has nobody to hold back.
            string? why =
                suspects.TryGetValue(LaneOf(node), out bool isClosed) ? (isClosed ? "its connection is closed" : "its process is silent")
                : host.Pacer.IsHung(node) && present.Any(other => other != node && Register.TakesPart(other, lives[other]))
                    ? "its gradient hangs"
                : null;
            if (why is null)
                continue;
            Write(node, Presence.Away, lives[node]);
            Tell(node, $": {why}");
        }

        PeerAddress LaneOf(int node) => MemberRoles.LaneOf(owners[node]!);
    }

    /// <summary>A node that was often away may wait before it returns, unless the others are no more than half.</summary>
    private void BringBack(int node, uint life, bool isNeeded)
    {
        BackOff backOff = _backOffs[node];
        if (life == 0 || Register.TakesPart(node, life) || Records[node] is not { } record)
            return;
        if (!backOff.IsAway)
            backOff.SetAside(Now, isOwnFault: record.Life == life && !IsAccusedByOutsider(record.By));
        // A member that is kept still would hold back the others, which train on.
        bool isKeptStill = Policy.HasSuspicion && record.State != Presence.NeverCame && host.Options.Member?.Pause is not null;
        if ((Now < backOff.ReturnsAt && !isNeeded) || host.Pacer.IsHung(node) || isKeptStill)
            return;
        backOff.Return(Now);
        Write(node, Presence.Present, life);
    }

    /// <summary>A process that was cut off has suspected all others. That is no fault of theirs.</summary>
    private bool IsAccusedByOutsider(int accuser) =>
        host.Epoch is { } epoch && epoch.Away.Contains(accuser) && epoch.Members.Length >= epoch.Away.Length;

    private void Write(int node, Presence state, uint life)
    {
        long since = Records[node] is { State: not Presence.Present } record ? record.Since : host.Platform.GetUtcNow().ToUnixTimeSeconds();
        Register.Write(node, new(0, state, life, host.OwnNodes[0], since));
    }

    /// <summary>A run that waits for nobody only says who its members are.</summary>
    private void Tell(int node, string why)
    {
        Presence state = Register[node];
        Presence before = _told.GetValueOrDefault(node, Presence.Present);
        _told[node] = state;
        if (state == before || state == Presence.NeverCame || before == Presence.NeverCame)
            return;
        if (Policy is { HasSuspicion: false, WaitForReturn: 0 })
            return;
        string news = state switch
        {
            Presence.Away when !Policy.HasSuspicion && host.Options.HasLauncher => $"is away{why}; the others wait for it",
            Presence.Away => $"is away{why}; the others go on, and keep its place",
            Presence.GivenUp => "is given up; the others go on with their own rows alone",
            _ => "is back",
        };
        host.Notice(NoticeKind.Membership, $"{host.Options.NameOf(node)} {news}");
    }

    /// <summary>How long an own node waits to return, by how often it has been set aside lately. Times are in seconds.</summary>
    private sealed class BackOff(AbsencePolicy policy)
    {
        /// <summary>The waiting is forgotten when the node has taken part for so many times its last wait, and for a minute.</summary>
        private const double Probation = 4;

        private double _wait;
        private double _returnedAt = double.NegativeInfinity;

        public bool IsAway { get; private set; }

        public double ReturnsAt { get; private set; }

        public void SetAside(double now, bool isOwnFault)
        {
            if (now > _returnedAt + Math.Max(60, Probation * _wait))
                _wait = 0;
            else if (isOwnFault)
                _wait = Math.Min(Math.Max(2 * _wait, AbsencePolicy.FirstBackOff), policy.LongestBackOff);
            IsAway = true;
            ReturnsAt = isOwnFault ? now + _wait : now;
        }

        public void Return(double now)
        {
            IsAway = false;
            _returnedAt = now;
        }
    }
}
