using System.Collections.Immutable;
using Akka.Cluster;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// Decides when the nodes of a pool are dealt anew. Nodes without a member move at once. Moves that only even the hands out wait, so that
/// one restart of the method serves several. All times are in seconds.
/// </summary>
/// <param name="nodes">The number of all nodes.</param>
/// <param name="cluster">The life of the member that deals.</param>
/// <param name="platform">Its clock.</param>
internal sealed class Dealer(int nodes, ICluster cluster, Wire.Platform platform)
{
    /// <summary>How long machines are awaited that start together, are being admitted, or may replace one that has crashed.</summary>
    private const double Gathering = 2;

    /// <summary>A move that can wait does so for this many times the cost of the last change, within limits.</summary>
    private const double Thrift = 2,
        LongestWait = 30;

    /// <summary>For so long, a member must be unreachable while the dealer is awake.</summary>
    private const double Doubt = 0.5;

    /// <summary>A dealer that has not looked for so long was stopped itself, and cannot judge the others' silence.</summary>
    private const double Asleep = 2;

    private readonly Dictionary<long, Claim> _claims = [];
    private readonly HashSet<long> _leavers = [];
    private Dictionary<long, double> _missedAt = [];
    private long[] _members = [];
    private double _changedAt;
    private double _lookedAt;
    private double _wokeAt = double.NegativeInfinity;

    private double Now => platform.GetElapsedTime(0).TotalSeconds;

    public static long IdOf(Member member) => member.UniqueAddress.Uid;

    public void Hear(long member, Claim claim) => _claims[member] = claim;

    /// <summary>To be called several times a second. Returns the next deal; null while the present one holds.</summary>
    public Deal? Consider(Deal deal)
    {
        Member[] present = [.. MemberRoles.Present(cluster).Where(MemberRoles.IsOfPool)];
        long[] ids = [.. present.Select(IdOf)];
        // Whoever comes ends no wait for nodes that have no member.
        if (!ids.SequenceEqual(_members) && (deal.Hands.IsEmpty || deal.Hands.Keys.All(_members.Contains)))
            _changedAt = Now;
        _members = ids;
        _leavers.UnionWith(
            cluster.State.Members.Where(member => member.Status is MemberStatus.Leaving or MemberStatus.Exiting).Select(IdOf)
        );
        if (!HasExpelledUnreachable() || !ids.All(_claims.ContainsKey))
            return null;
        ImmutableArray<long> finished = [.. ids.Where(id => _claims[id].HasResult)];
        bool isOver = finished.Length == ids.Length && !IsAnyJoining();
        if (!finished.SequenceEqual(deal.Finished) || isOver != deal.IsOver)
            return After(deal) with { Finished = finished, IsOver = isOver };
        return finished.IsEmpty ? Redeal(deal, present) : null;
    }

    /// <summary>The same deal in its next version, which is later than any from before this second.</summary>
    public Deal After(Deal deal) =>
        deal with
        {
            Version = Math.Max(deal.Version + 1, (uint)platform.GetUtcNow().ToUnixTimeSeconds()),
            Dealer = cluster.SelfUniqueAddress.Uid,
        };

    private Deal? Redeal(Deal deal, Member[] present)
    {
        Deal next = After(deal);
        Hand[] before = [.. _members.Select(id => deal.Hands.GetValueOrDefault(id, Hand.None))];
        int[][] shares = Deal.Share(nodes, [.. _members.Zip(before, (id, hand) => (_claims[id], hand.Nodes))]);
        Hand[] after = [.. shares.Select(HandOf)];
        bool moves = shares.Zip(before).Any(pair => !pair.First.SequenceEqual(pair.Second.Nodes));
        if (!moves && _members.Order().SequenceEqual(deal.Hands.Keys))
            return null;
        int held = _members.Zip(before, (id, hand) => Math.Min(hand.Nodes.Length, _claims[id].Most)).Sum();
        double thrifty = Math.Clamp(Thrift * (deal.Changes.LastOrDefault()?.Seconds ?? 0), Gathering, LongestWait);
        double wait =
            moves && held == nodes ? thrifty
            : deal.Hands.IsEmpty || IsAnyJoining() || (moves && !deal.Hands.Keys.Except(_members).All(_leavers.Contains)) ? Gathering
            : 0;
        return Now < _changedAt + wait
            ? null
            : next with
            {
                Hands = _members.Zip(after).ToImmutableSortedDictionary(p => p.First, p => p.Second),
            };

        Hand HandOf(int[] share, int k) =>
            before[k].Life > 0 && share.SequenceEqual(before[k].Nodes)
                ? before[k]
                : new(MemberRoles.Of(present[k])!.Process, [.. share], next.Version);
    }

    private bool IsAnyJoining() =>
        cluster
            .State.Members.Except(cluster.State.Unreachable)
            .Any(member => member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp);

    /// <summary>
    /// Nobody is admitted while a member is unreachable, so at least half of the members expel it at once. Fewer may be the ones who are
    /// cut off. They wait until Akka ends their cluster, and then look for the others, or begin a new one.
    /// </summary>
    /// <returns>Whether no unreachable member is left.</returns>
    private bool HasExpelledUnreachable()
    {
        if (_lookedAt > 0 && Now > _lookedAt + Asleep)
            _wokeAt = Now;
        _lookedAt = Now;
        Member[] living = [.. cluster.State.Members.Where(member => member.Status is not (MemberStatus.Down or MemberStatus.Exiting))];
        Member[] missed = [.. living.Where(cluster.State.Unreachable.Contains)];
        _missedAt = missed.ToDictionary(IdOf, member => _missedAt.GetValueOrDefault(IdOf(member), Now));
        if (2 * missed.Length <= living.Length && Now > _wokeAt + Asleep)
            foreach (Member member in missed.Where(member => Now >= _missedAt[IdOf(member)] + Doubt))
                cluster.Expel(member.Address);
        return missed.Length == 0;
    }
}
