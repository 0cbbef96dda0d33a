using System.Collections.Immutable;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>What a deal holds of a member's speed.</summary>
/// <param name="Measured">Its gradients a second, when they were last told to all.</param>
/// <param name="Weight">Its speed over that of the usual member. Nodes are dealt in proportion to these.</param>
internal sealed record Rating(double Measured, double Weight);

/// <summary>
/// Decides when the deal of a pool follows the speeds that its members measure. Weights change only together, and only where that
/// shortens the work of the fullest member, so noise and a passing load move no node. All times are in seconds.
/// </summary>
/// <param name="nodes">The number of all nodes.</param>
internal sealed class SpeedJudge(int nodes)
{
    /// <summary>The part of the time that a move must gain, for how long it must do so, and what a first measurement must gain.</summary>
    private const double Gain = 0.1,
        Lasting = 30,
        ClearGain = 1 / 3.0;

    /// <summary>
    /// Within so long, each further move needs twice the evidence. A node with more rows than others makes each of its machines look slow.
    /// </summary>
    private const double Memory = 3600;

    /// <summary>A member that is too slow for any node measures nothing. After so long, it is tried with one.</summary>
    private const double Retrial = 600;

    private readonly List<double> _moves = [];
    private readonly Dictionary<long, double> _workedAt = [];
    private double? _gainsSince;

    /// <summary>The ratings of some members for the next deal. A member without one has the weight 1.</summary>
    /// <param name="deal">The present deal.</param>
    /// <param name="claims">What the members that do not hang say of themselves.</param>
    /// <param name="now">The time.</param>
    public ImmutableSortedDictionary<long, Rating> Rate(Deal deal, IReadOnlyDictionary<long, Claim> claims, double now)
    {
        ImmutableSortedDictionary<long, Rating> ratings = deal.Ratings.RemoveRange(deal.Ratings.Keys.Except(claims.Keys));
        long[] holders = [.. claims.Keys.Where(id => !NodesOf(id).IsEmpty)];
        if (holders.Sum(id => NodesOf(id).Length) < nodes || holders.Any(id => claims[id].Speed is null))
            return ratings;

        double gain = GainOf([.. holders.Select(id => (claims[id], NodesOf(id)))]);
        _gainsSince = gain >= Gain ? _gainsSince ?? now : null;
        _moves.RemoveAll(at => at < now - Memory);
        bool hasLasted = now >= _gainsSince + Math.ScaleB(Lasting, _moves.Count);
        bool isFirst = holders.Any(id => ratings.GetValueOrDefault(id) is not { Measured: > 0 });
        bool moves = hasLasted || (isFirst && gain >= ClearGain);
        if (hasLasted)
            _moves.Add(now);
        if (moves)
            _gainsSince = null;

        double usual = holders.Select(id => claims[id].Speed!.Value).Order().ElementAt(holders.Length / 2);
        foreach (long id in holders)
        {
            double speed = claims[id].Speed!.Value;
            if (moves || isFirst)
                ratings = ratings.SetItem(id, new(speed, moves ? WeightOf(speed / usual) : deal.WeightOf(id)));
            _workedAt[id] = now;
        }
        double ofOneNode = holders.Max(id => deal.WeightOf(id) / (NodesOf(id).Length - 0.5));
        foreach (long id in ratings.Keys.Except(holders))
        {
            if (!_workedAt.TryAdd(id, now) && now > _workedAt[id] + Retrial && ratings[id].Measured > 0)
                ratings = ratings.SetItem(id, new(Measured: 0, Math.Max(ofOneNode, ratings[id].Weight)));
        }
        return ratings;

        ImmutableArray<int> NodesOf(long id) => deal.Assignments.GetValueOrDefault(id, Assignment.None).Nodes;
    }

    /// <summary>Members that differ by less than a move could gain count as equal.</summary>
    private static double WeightOf(double ratio) => Math.Abs(ratio - 1) < Gain / 2 ? 1 : ratio;

    /// <summary>The part of the fullest member's work that a deal by the measured speeds would save.</summary>
    private double GainOf((Claim Claim, ImmutableArray<int> Nodes)[] holders)
    {
        return 1
            - Longest(Deal.Share(nodes, holders).Select(assignment => assignment.Length))
                / Longest(holders.Select(each => each.Nodes.Length));

        double Longest(IEnumerable<int> counts) => counts.Zip(holders, (count, holder) => count / holder.Claim.Speed!.Value).Max();
    }
}
