using System.Collections.Immutable;
using Akka.Cluster;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Churn;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// Decides when the nodes of a pool are dealt anew. Of the <see cref="Moves"/>, the urgent ones happen at once. Those that only even
/// the assignments out wait, so that one restart of the method serves several. All times are in seconds.
/// </summary>
/// <param name="nodes">The number of all nodes.</param>
/// <param name="cluster">The incarnation of the member that deals.</param>
/// <param name="platform">Its clock.</param>
/// <param name="record">The failures of the machines so far.</param>
internal sealed class Dealer(int nodes, ICluster cluster, Platform platform, TrackRecord record)
{
    /// <summary>How long machines are awaited that start together.</summary>
    private const double Gathering = 2;

    /// <summary>A move that can wait does so for this many times the cost of the last change, within limits.</summary>
    private const double Thrift = 2,
        LongestWait = 30;

    /// <summary>Work hangs when it has taken so much longer than usual. A spare that loads holds nobody up.</summary>
    private const double Grace = 15,
        GraceOfSpare = 600;

    private const int KeptChanges = 100;

    private readonly Dictionary<long, Claim> _claims = [];
    private readonly SpeedJudge _speeds = new(nodes);
    private long[] _members = [];
    private double _changedAt;

    /// <summary>Since when other assignments have been wanted, and since when some have been possible; null while they are not.</summary>
    private double? _wantedAt,
        _possibleAt;

    private double Now => platform.GetElapsedTime(0).TotalSeconds;

    public static long IdOf(Member member) => member.UniqueAddress.Uid;

    public void Hear(long member, Claim claim) => _claims[member] = claim;

    /// <summary>To be called several times a second. Returns the next deal; null while the present one holds.</summary>
    public Deal? Consider(Deal deal, AbsenceRegister register)
    {
        Member[] present = [.. register.Reached.Where(MemberRoles.IsOfPool)];
        long[] ids = [.. present.Select(IdOf)];
        if (!ids.SequenceEqual(_members))
            _changedAt = Now;
        _members = ids;
        // A member that cannot be reached is about to be expelled, or else this one is cut off.
        if (register.Unreached.Count > 0 || !ids.All(_claims.ContainsKey))
            return null;
        if (ids.Select(id => _claims[id].Change).FirstOrDefault(seen => seen?.Incarnation > deal.Recorded) is var (incarnation, change))
            return After(deal) with { Changes = [.. deal.Changes.TakeLast(KeptChanges - 1), change], Recorded = incarnation };
        ImmutableArray<long> finished = [.. ids.Where(id => _claims[id].HasResult)];
        bool isOver = finished.Length == ids.Length && !register.HasApplicant;
        bool isStored = deal.IsStored || ids.Any(id => _claims[id].HasStored);
        if (!finished.SequenceEqual(deal.Finished) || (isOver, isStored) != (deal.IsOver, deal.IsStored))
            return After(deal) with { Finished = finished, IsOver = isOver, IsStored = isStored };
        return finished.IsEmpty ? Redeal(deal, present) : null;
    }

    /// <summary>The same deal in its next version, which is later than any from before this second.</summary>
    private Deal After(Deal deal) =>
        deal with
        {
            Version = Math.Max(deal.Version + 1, (uint)platform.GetUtcNow().ToUnixTimeSeconds()),
            Dealer = cluster.SelfUniqueAddress.Uid,
        };

    private Deal? Redeal(Deal deal, Member[] present)
    {
        if (deal.Assignments.IsEmpty && Now < _changedAt + Gathering)
            return null;
        Assignment[] before = [.. _members.Select(id => deal.Assignments.GetValueOrDefault(id, Assignment.None))];
        Dictionary<long, string> hung = HungMembers(deal);
        record.KeepOnly(_members.Except(hung.Keys), Now);
        Deal next = After(deal) with
        {
            Ratings = _speeds.Rate(deal, _members.Except(hung.Keys).ToDictionary(id => id, id => _claims[id]), Now),
        };
        Moves moves = Moves.Of(nodes, [.. _members.Zip(before, ApplicantOf)]);
        // New weights have waited for their evidence already.
        bool hasNewWeights = next.Ratings.Keys.Any(id => next.WeightOf(id) != deal.WeightOf(id));
        int[][] shares =
            IsDue(moves, deal, [.. before.Select(assignment => assignment.Nodes.ToArray())]) || hasNewWeights ? moves.Even : moves.Urgent;
        Dictionary<long, Offer> offers = [];
        foreach ((int k, long id) in _members.Index())
        {
            if (moves.Wanted[k].Length > 0 && shares[k].Length == 0)
                offers[id] = new([.. moves.Wanted[k]], record.ProbationOf(_claims[id].Machine));
        }
        next = next with
        {
            Assignments = _members.Zip(shares.Select(AssignmentOf)).ToImmutableSortedDictionary(pair => pair.First, pair => pair.Second),
            Offers = offers.ToImmutableSortedDictionary(),
            Hung = hung.ToImmutableSortedDictionary(),
        };
        bool hasSameNodes = next.Assignments.SequenceEqual(deal.Assignments) && next.Offers.SequenceEqual(deal.Offers);
        return hasSameNodes && next.Hung.SequenceEqual(deal.Hung) && next.Ratings.SequenceEqual(deal.Ratings) ? null : next;

        Applicant ApplicantOf(long id, Assignment assignment) =>
            new(_claims[id] with { Speed = next.WeightOf(id) }, assignment.Nodes)
            {
                IsHung = hung.ContainsKey(id),
                HasFailed = record.HasFailed(_claims[id].Machine),
                IsOnProbation = record.IsOnProbation(id, _claims[id].Machine, Now),
            };

        Assignment AssignmentOf(int[] share, int k) =>
            before[k].Incarnation > 0 && share.SequenceEqual(before[k].Nodes)
                ? before[k]
                : new(MemberRoles.Of(present[k])!.Process, [.. share], next.Version) { Machine = _claims[_members[k]].Machine };
    }

    /// <summary>Whether the moves that even the load out happen now. While further spares load, these are awaited for a while.</summary>
    private bool IsDue(Moves moves, Deal deal, int[][] assignments)
    {
        _wantedAt = Moves.AreSame(moves.Wanted, assignments) ? null : _wantedAt ?? Now;
        _possibleAt = Moves.AreSame(moves.Even, assignments) ? null : _possibleAt ?? Now;
        double wait = Math.Clamp(Thrift * (deal.Changes.LastOrDefault()?.Seconds ?? 0), Gathering, LongestWait);
        bool standsStill = !Moves.AreSame(moves.Urgent, assignments) || deal.Hung.Keys.Any(id => !deal.Assignments[id].Nodes.IsEmpty);
        bool isDue = standsStill || Now >= (Moves.AreSame(moves.Even, moves.Wanted) ? _wantedAt : _possibleAt) + wait;
        if (isDue)
            (_wantedAt, _possibleAt) = (null, null);
        return isDue;
    }

    private Dictionary<long, string> HungMembers(Deal deal)
    {
        Dictionary<long, string> hung = [];
        foreach (long id in _members)
        {
            bool isSpare = deal.Assignments.GetValueOrDefault(id, Assignment.None).Nodes.IsEmpty && !deal.Hung.ContainsKey(id);
            double grace = isSpare ? GraceOfSpare : Grace;
            if (_claims[id].Running.FirstOrDefault(work => work.Seconds > grace && work.Seconds > grace + Usual(id, work)) is { } overdue)
                hung[id] = overdue.Kind.Name;
        }
        return hung;
    }

    /// <summary>
    /// The seconds that a member's work should take: by its own record, or else by the slowest other member. It is +∞ where none tells.
    /// </summary>
    private double Usual(long member, Underway work)
    {
        if (!work.Kind.Varies && _claims[member].Usual.TryGetValue(work.Kind.Name, out double own))
            return work.Size * own;
        IEnumerable<double> known =
            from id in _members
            where id != member && _claims[id].Usual.ContainsKey(work.Kind.Name)
            select _claims[id].Usual[work.Kind.Name];
        return work.Size * known.DefaultIfEmpty(double.PositiveInfinity).Max();
    }
}
