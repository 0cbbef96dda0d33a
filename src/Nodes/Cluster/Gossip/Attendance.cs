using System.Collections.Immutable;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>
/// One process's part in keeping the <see cref="Absences"/>: it sets nodes aside that hold the run back, gives up those that stay away,
/// and brings its own back. Akka.Cluster says which process has each node, but nobody waits for an expulsion.
/// </summary>
internal sealed class Attendance(LiveHost host)
{
    /// <summary>A node that is set aside again waits so many seconds, and twice as long each further time.</summary>
    private const double FirstWait = 2;

    private const double LongestWait = 300;

    /// <summary>A node that has taken part for so many times its last wait, and for a minute, has a clean record.</summary>
    private const double Probation = 4;

    /// <summary>The seconds after which a process has surely heard of a new member.</summary>
    private const double NewsOfMembers = 15;

    private readonly NeighbourWatch _neighbours = new(host.Wire);

    /// <summary>The last life that each node has had in the objective; 0 for none.</summary>
    private readonly uint[] _lives = new uint[host.AllNodes];
    private readonly Dictionary<int, double> _ownerlessSince = [];
    private readonly Dictionary<int, Record> _records = host.OwnNodes.ToDictionary(node => node, _ => new Record());
    private readonly Dictionary<int, Presence> _told = [];

    /// <summary>Whether the run is under way, as far as this process knows.</summary>
    public bool HasBegun => _lives.Any(life => life != 0) || Register.Nodes.Any();

    /// <summary>The nodes that are away, in order.</summary>
    public IEnumerable<int> Away => Register.Nodes.Where(node => IsOfRun(node) && Register[node]?.State == Presence.Away);

    private Absences Register => host.Orders.Absences;

    private double Now => host.Platform.Seconds();

    /// <summary>To be called several times a second. Returns each node's incarnation, 0 where it takes no part, and the nodes that are away.</summary>
    public (ImmutableArray<uint> Incarnations, ImmutableArray<int> Away) Follow(Member?[] owners)
    {
        uint[] lives = [.. owners.Select(owner => owner is null ? 0 : MemberRoles.Of(owner)!.Incarnation)];
        int[] nodes = [.. Enumerable.Range(0, lives.Length).Where(IsOfRun)];
        foreach (int node in nodes)
            FollowOwner(node, lives[node]);
        if (!host.Options.NeedsMajority && host.Epoch is { } epoch)
            Suspect(epoch, owners, lives);
        foreach (int node in nodes.Intersect(host.News.Lost).Where(node => Register[node]?.State == Presence.Away))
            GiveUp(node);
        bool areAllNeeded = host.Options.WaitsForAbsent || 2 * nodes.Count(node => TakesPart(node, lives[node])) <= nodes.Length;
        foreach (int node in host.OwnNodes.Where(IsOfRun))
            BringBack(node, lives[node], areAllNeeded);
        Tell();
        ImmutableArray<uint> present = [.. lives.Select((life, node) => IsOfRun(node) && TakesPart(node, life) ? life : 0)];
        foreach (int node in nodes.Where(node => present[node] != 0))
            _lives[node] = present[node];
        return (present, [.. nodes.Where(node => present[node] == 0 && Register[node] is { State: not Presence.Gone })]);
    }

    /// <summary>Who is away and since when, a sentence each.</summary>
    public IEnumerable<string> Describe() =>
        Away.Select(node => $"{host.Options.NameOf(node)} has been away since {TimeOfDay(Since(node))}");

    /// <summary>When a node went away, in seconds since 1970.</summary>
    public long Since(int node) => Register[node]?.Since ?? 0;

    /// <summary>Such seconds for people.</summary>
    public static string TimeOfDay(long since) => FormattableString.Invariant($"{DateTimeOffset.FromUnixTimeSeconds(since):HH:mm:ss} UTC");

    private bool IsOfRun(int node) => node < _lives.Length && !host.Orders.Excluded.Contains(node);

    private bool TakesPart(int node, uint life) =>
        life != 0 && (Register[node] is not { } word || (word.State, word.Life) == (Presence.Back, life));

    /// <summary>A node is away when its life has ended, and is given up when no process has had it for long.</summary>
    private void FollowOwner(int node, uint life)
    {
        if (life != _lives[node] && TakesPart(node, _lives[node]))
            Say(node, Presence.Away, _lives[node]);
        if (life != 0 || Register[node] is not { State: not Presence.Gone } word)
        {
            _ownerlessSince.Remove(node);
            return;
        }
        _ownerlessSince.TryAdd(node, Now);
        // A life that has come back may have ended before this process saw it.
        if (word.State == Presence.Back && Now >= _ownerlessSince[node] + NewsOfMembers)
            Say(node, Presence.Away, word.Life);
        if (word.State == Presence.Away && Now >= _ownerlessSince[node] + host.Options.WaitForReturn)
            GiveUp(node);
    }

    private void GiveUp(int node)
    {
        Say(node, Presence.Gone, Register[node]!.Life);
        _lives[node] = 0;
    }

    private void Suspect(MembershipView epoch, Member?[] owners, uint[] lives)
    {
        int[] present = [.. epoch.Members.Where(node => epoch.Incarnations[node] == lives[node] && TakesPart(node, lives[node]))];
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
                : host.Pacer.IsHung(node) && present.Any(other => other != node && TakesPart(other, lives[other])) ? "its gradient hangs"
                : null;
            if (why is null)
                continue;
            Say(node, Presence.Away, lives[node]);
            Tell(node, $": {why}");
        }

        PeerAddress LaneOf(int node) => MemberRoles.LaneOf(owners[node]!);
    }

    /// <summary>A node that was often away waits before it returns, unless the others wait for it, or are no more than half.</summary>
    private void BringBack(int node, uint life, bool isNeeded)
    {
        Record record = _records[node];
        if (life == 0 || TakesPart(node, life) || Register[node] is not { } word)
            return;
        if (!record.IsAway)
            record.SetAside(Now, isOwnFault: word.Life == life && !IsAccusedByOutsider(word.By));
        // A member that is kept still would hold the others back.
        bool isKeptStill = !host.Options.NeedsMajority && host.Options.Member?.Pause is not null;
        if ((Now < record.ReturnsAt && !isNeeded) || host.Pacer.IsHung(node) || isKeptStill)
            return;
        record.Return(Now);
        Say(node, Presence.Back, life);
    }

    /// <summary>A process that was cut off has suspected all others. That is no fault of theirs.</summary>
    private bool IsAccusedByOutsider(int accuser) =>
        host.Epoch is { } epoch && epoch.Away.Contains(accuser) && epoch.Members.Length >= epoch.Away.Length;

    private void Say(int node, Presence state, uint life)
    {
        long since = Register[node] is { State: not Presence.Back } word ? word.Since : host.Platform.GetUtcNow().ToUnixTimeSeconds();
        host.Adopt(host.Orders with { Absences = Register.After(node, new(0, state, life, host.OwnNodes[0], since)) });
    }

    private void Tell()
    {
        foreach (int node in Register.Nodes.Where(IsOfRun))
            Tell(node, "");
    }

    /// <summary>A run that waits for nobody only says who its members are.</summary>
    private void Tell(int node, string why)
    {
        (Presence state, Presence before) = (Register[node]!.State, _told.GetValueOrDefault(node, Presence.Back));
        _told[node] = state;
        if (state == before || host.Options is { NeedsMajority: true, WaitForReturn: 0 })
            return;
        string news = state switch
        {
            Presence.Away when host.Options.WaitsForAbsent => $"is away{why}; the others wait for it",
            Presence.Away => $"is away{why}; the others go on, and keep its place",
            Presence.Gone => "is given up; the others go on with their own rows alone",
            _ => "is back",
        };
        host.Notice(NoticeKind.Membership, $"{host.Options.NameOf(node)} {news}");
    }

    /// <summary>How often an own node has been set aside lately. Times are in seconds.</summary>
    private sealed class Record
    {
        private double _wait;
        private double _returnedAt = double.NegativeInfinity;

        public bool IsAway { get; private set; }

        public double ReturnsAt { get; private set; }

        public void SetAside(double now, bool isOwnFault)
        {
            if (now > _returnedAt + Math.Max(60, Probation * _wait))
                _wait = 0;
            else if (isOwnFault)
                _wait = Math.Clamp(2 * _wait, FirstWait, LongestWait);
            (IsAway, ReturnsAt) = (true, isOwnFault ? now + _wait : now);
        }

        public void Return(double now) => (IsAway, _returnedAt) = (false, now);
    }
}
