using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// A node that has no model of its own yet. It takes no part until a neighbour has given it the model that the cluster has learned, or has
/// said that the start still holds. That word spreads from the founder, the oldest member, once none of its neighbours knows better.
/// </summary>
/// <param name="firstPatience">Seconds after which the first question is repeated. The pause doubles, since an answer may be long.</param>
internal sealed class Adoption(double firstPatience)
{
    /// <summary>Seconds after which a node keeps its start.</summary>
    private const double Longest = 60;

    private const int MostDoublings = 4;

    private readonly HashSet<int> _without = [];
    private double _askAt = double.NegativeInfinity;
    private double _firstAskedAt = double.NaN;
    private int _questions;

    /// <summary>The neighbours that have asked, and wait for this node to know.</summary>
    public HashSet<int> Askers { get; } = [];

    /// <summary>Whether the neighbours are to be asked now.</summary>
    public bool IsDue(double now)
    {
        if (now < _askAt)
            return false;
        if (double.IsNaN(_firstAskedAt))
            _firstAskedAt = now;
        _askAt = now + Math.ScaleB(firstPatience, Math.Min(_questions++, MostDoublings));
        return true;
    }

    /// <summary>A neighbour has no model either.</summary>
    public void HearNone(int neighbour) => _without.Add(neighbour);

    /// <summary>Whether a node is to go on from its own start.</summary>
    public bool KeepsStart(int node, MembershipView epoch, IEnumerable<int> neighbours, double now)
    {
        int founder = epoch.Members.MinBy(member => epoch.Incarnations[member]);
        return (node == founder && _without.IsSupersetOf(neighbours)) || now > _firstAskedAt + Longest + 100 * firstPatience;
    }
}
