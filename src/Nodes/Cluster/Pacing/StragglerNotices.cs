using System.Collections.Immutable;
using Gossip.Nodes.Engines.Machines;
using Gossip.Nodes.Live;
using static System.FormattableString;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>Names slow nodes once, when they have lengthened the unit of time or biased the model for some seconds.</summary>
internal sealed class StragglerNotices(Func<int, string> nameOf, Action<string> notice)
{
    /// <summary>Seconds for which a node must have been so slow.</summary>
    private const double Lasting = 3;

    /// <summary>A node that takes a smaller share of its ticks weighs noticeably less.</summary>
    private const double FairShare = 0.8;

    private readonly Condition _lengthens = new();
    private readonly Condition _weighsLess = new();

    /// <summary>The nodes that were named for weighing less.</summary>
    public ImmutableHashSet<int> Underweighted => _weighsLess.Named;

    /// <summary>Looks at the seconds of all nodes' gradients.</summary>
    /// <param name="gradients">The seconds, by node.</param>
    /// <param name="unit">The unit in force, in seconds.</param>
    /// <param name="weighsByGradients">Whether a node counts for more in the model if it takes more gradients.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public void Look(IReadOnlyDictionary<int, double> gradients, double unit, bool weighsByGradients, double now)
    {
        if (gradients.Count == 0)
            return;
        double typical = UnitRule.Typical(gradients.Values);
        double tooSlow = UnitRule.LongestGradient * Math.Max(1.1 * UnitRule.TypicalGradients * typical, 0.9 * unit);
        if (_lengthens.News(gradients, tooSlow, now) is var (node, seconds))
            notice(
                Invariant($"{nameOf(node)} is {seconds / typical:0} times slower than a typical node, and slows all: ")
                    + Invariant($"its gradient takes {1e3 * seconds:0.#} ms, and a unit of time at least a quarter of that")
            );
        if (weighsByGradients && _weighsLess.News(gradients, unit / FairShare, now) is var (light, its))
            notice(
                Invariant(
                    $"{nameOf(light)} has time for only {100 * unit / its:0} % of its gradients, so its data weigh less in the model; "
                )
                    + Invariant(
                        $"with 'cluster.min-time-scale: {UnitRule.TypicalGradients * gradients.Values.Max():G2}', all nodes keep the slowest pace"
                    )
            );
    }

    /// <summary>Follows for how long each node's gradients have been above a limit.</summary>
    private sealed class Condition
    {
        private Dictionary<int, double> _since = [];

        /// <summary>The nodes of which that has lasted, at any time.</summary>
        public ImmutableHashSet<int> Named { get; private set; } = [];

        /// <summary>The slowest of the nodes that have just joined <see cref="Named"/>; null if none has.</summary>
        public (int Node, double Seconds)? News(IReadOnlyDictionary<int, double> gradients, double limit, double now)
        {
            _since = gradients
                .Where(node => node.Value > limit)
                .ToDictionary(node => node.Key, node => _since.GetValueOrDefault(node.Key, now));
            int[] news = [.. _since.Keys.Where(node => now >= _since[node] + Lasting && !Named.Contains(node))];
            if (news.Length == 0)
                return null;
            Named = Named.Union(news);
            int slowest = news.MaxBy(node => gradients[node]);
            return (slowest, gradients[slowest]);
        }
    }
}
