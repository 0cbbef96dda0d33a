using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Cluster;
using Akka.Util;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Roll = System.Collections.Generic.Dictionary<Gossip.Cluster.Tests.Simulated.Life, Akka.Cluster.Member>;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>
/// A model of Akka.Cluster with the settings of <see cref="ClusterConfig"/>. Members come and go only while all reach each other. One that
/// stays unreachable is expelled by the majority, and a minority expels itself. An expelled life and those who expelled it never talk again.
/// </summary>
internal sealed class Membership(World world)
{
    private const double Period = 0.3;

    /// <summary>The seconds of silence after which a member is unreachable at the latest.</summary>
    public const double Silence = 4.5;

    private readonly Dictionary<Life, Standing> _lives = [];
    private readonly HashSet<(Life By, Life Whom)> _expelled = [];
    private readonly List<(Life By, Life Whom)> _downed = [];

    public static Member MemberOf(Life life, MemberStatus status, int age = int.MaxValue) =>
        Create(null, life.SelfUniqueAddress, age, status, life.Roles, AppVersion.Zero);

    /// <summary>Processes that start at the same moment may do so on threads of their own.</summary>
    public void Add(Life life)
    {
        lock (_lives)
            _lives.Add(life, new());
    }

    /// <summary>The present life at an address.</summary>
    public Life? At(Address address) => _lives.Keys.FirstOrDefault(life => !life.HasEnded && life.SelfUniqueAddress.Address == address);

    public bool Talk(Life one, Life other) =>
        world.Connects(one.Machine.Name, other.Machine.Name) && !_expelled.Contains((one, other)) && !_expelled.Contains((other, one));

    /// <summary>Whether the processes at some hosts are up in one cluster, and reach each other.</summary>
    public bool AreUnited(IEnumerable<string> hosts)
    {
        Life?[] lives = [.. hosts.Select(host => _lives.Keys.LastOrDefault(life => life.Machine.Name == host))];
        return lives.All(life => life is { IsRunning: true, SelfMember.Status: MemberStatus.Up })
            && lives.All(one => lives.All(other => Hears(one!, other!) && !_lives[one!].Unreachable.Contains(other)));
    }

    /// <summary>One life marks another as down. Only its own side hears of that, so the other keeps the members that it knew.</summary>
    public void Down(Life by, Address member)
    {
        if (_lives[by].Roll is { } roll && roll.Keys.FirstOrDefault(life => life.SelfUniqueAddress.Address == member) is { } other)
            _downed.Add((by, other));
    }

    /// <summary>One round of gossip, and another after each period.</summary>
    public void Gossip()
    {
        List<Life> running = [.. _lives.Keys.Where(life => life.IsRunning && !_lives[life].IsRemoved)];
        foreach (Life life in running.Where(life => _lives[life].Roll is null && life.Door is not null))
            Admit(life);
        running.RemoveAll(life => _lives[life].Roll is null);
        while (running is [var first, ..])
        {
            List<Life> side = [first];
            for (int k = 0; k < side.Count; k++)
                side.AddRange([.. running.Except(side).Where(other => Hears(side[k], other))]);
            running.RemoveAll(side.Contains);
            Decide(_lives[first].Roll!, side);
        }
        world.Agenda.After(Period, Gossip);
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern Member Create(
        Member? type,
        UniqueAddress address,
        int upNumber,
        MemberStatus status,
        ImmutableHashSet<string> roles,
        AppVersion version
    );

    private bool Hears(Life one, Life other) =>
        other.IsRunning && !_lives[other].IsRemoved && _lives[one].Roll == _lives[other].Roll && Talk(one, other);

    /// <summary>An earlier life at the same address is given up first.</summary>
    private void Admit(Life life)
    {
        Life? door = At(life.Door!);
        Roll? roll =
            door == life ? []
            : door is { IsRunning: true } && Talk(life, door) && !_lives[door].IsRemoved ? _lives[door].Roll
            : null;
        if (roll?.Keys.FirstOrDefault(other => other.SelfUniqueAddress.Address == life.SelfUniqueAddress.Address) is { } earlier)
            roll[earlier] = roll[earlier].Copy(MemberStatus.Down);
        else
            (_lives[life].Roll = roll)?.Add(life, MemberOf(life, MemberStatus.Joining));
    }

    /// <summary>What some members do that hear each other, directly or through others.</summary>
    private void Decide(Roll roll, List<Life> side)
    {
        if (_downed.Where(down => side.Contains(down.By)).Select(down => down.Whom).Intersect(roll.Keys).ToArray() is [_, ..] downed)
            Expel(roll, side, downed);
        _downed.RemoveAll(down => side.Contains(down.By));
        Life[] unreachable = Unreachable(roll, side);
        Life[] missed = [.. unreachable.Where(life => roll[life].Status != MemberStatus.Down)];
        double calm = ClusterConfig.CalmOf(side[0].Expels, ClusterConfig.StableAfter(roll.Count));
        if (missed.Length == 0 && roll.All(seat => side.Contains(seat.Key) || seat.Value.Status == MemberStatus.Down))
            Advance(roll, side);
        else if (missed.Length > 0 && world.Now > side.Max(life => _lives[life].StableSince) + calm)
            Resolve(roll, side, missed);
        foreach (Life life in side)
            Tell(life, roll, unreachable);
    }

    private Life[] Unreachable(Roll roll, List<Life> side)
    {
        foreach (Life life in side)
        foreach (Life other in roll.Keys)
        {
            if (Hears(life, other) || !_lives[life].HeardAt.ContainsKey(other))
                _lives[life].HeardAt[other] = world.Now;
        }
        double silence = Silence + ClusterConfig.SilenceOf(side[0].Expels) - ClusterConfig.SilenceOf(Expelling.WhenCalm);
        Life[] unreachable = [.. roll.Keys.Where(other => side.Any(life => world.Now > _lives[life].HeardAt[other] + silence))];
        foreach (Standing standing in side.Select(life => _lives[life]).Where(standing => !standing.Unreachable.SequenceEqual(unreachable)))
            (standing.Unreachable, standing.StableSince) = (unreachable, world.Now);
        return unreachable;
    }

    private void Advance(Roll roll, List<Life> side)
    {
        Expel(roll, side, [.. roll.Keys.Where(life => roll[life].Status is MemberStatus.Down or MemberStatus.Exiting)]);
        foreach ((Life life, Member member) in roll.ToArray())
        {
            if (member.Status == MemberStatus.Joining)
                roll[life] = MemberOf(life, MemberStatus.Up, world.NextNumber());
            else if (life.IsLeaving)
                roll[life] = member.Copy(member.Status == MemberStatus.Up ? MemberStatus.Leaving : MemberStatus.Exiting);
        }
    }

    /// <summary>Akka's keep-majority. Both ends of a cut link go, and of two halves the one with the lowest address stays.</summary>
    private void Resolve(Roll roll, List<Life> side, Life[] missed)
    {
        Life[] voters =
        [
            .. roll
                .Keys.Where(life => roll[life].Status != MemberStatus.Joining)
                .OrderBy(life => roll[life].Address, Member.AddressOrdering),
        ];
        int lead = 2 * voters.Count(side.Contains) - voters.Length;
        if (lead > 0 || (lead == 0 && side.Contains(voters[0])))
            Expel(roll, side, missed);
        else
            side.ForEach(life => _lives[life].IsRemoved = true);
    }

    /// <summary>Those that are out of reach do not hear of it, and keep the members that they knew.</summary>
    private void Expel(Roll roll, List<Life> side, Life[] lives)
    {
        Roll outdated = new(roll);
        foreach (Life life in lives)
        {
            roll.Remove(life);
            _expelled.UnionWith(roll.Keys.Except(lives).Select(member => (member, life)));
            if (_lives[life].Roll == roll)
                (_lives[life].Roll, _lives[life].IsRemoved) = (outdated, _lives[life].IsRemoved || side.Contains(life));
        }
    }

    private void Tell(Life life, Roll roll, Life[] unreachable)
    {
        Standing standing = _lives[life];
        Member[] members = standing.IsRemoved ? [] : [.. roll.Values];
        Member[] missed =
        [
            .. members.Intersect(unreachable.Where(other => other != life && roll.ContainsKey(other)).Select(other => roll[other])),
        ];
        Member[] news = [.. members, .. missed];
        if (news.SequenceEqual(standing.News, ReferenceEqualityComparer.Instance))
            return;
        standing.News = news;
        Member? leader = members
            .Except(missed)
            .OrderBy(member => member.Status == MemberStatus.Joining)
            .ThenBy(member => member.Address, Member.AddressOrdering)
            .FirstOrDefault();
        ClusterEvent.CurrentClusterState state = new(
            [.. members],
            [.. missed],
            [],
            leader?.Address,
            ImmutableDictionary<string, Address>.Empty
        );
        life.Learn(state, 0.9 * Period * world.RandomFor($"news for {life.Machine.Name}").NextDouble());
    }

    private sealed class Standing
    {
        /// <summary>The members of its cluster; null until it has joined one.</summary>
        public Roll? Roll { get; set; }

        public bool IsRemoved { get; set; }

        public Dictionary<Life, double> HeardAt { get; } = [];

        public Life[] Unreachable { get; set; } = [];

        public double StableSince { get; set; }

        /// <summary>The members and the unreachable ones, as it was told last.</summary>
        public Member[] News { get; set; } = [];
    }
}
