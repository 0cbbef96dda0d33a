using System.Collections.Immutable;
using Gossip.Nodes.Simulated;
using static System.FormattableString;

namespace Gossip.Nodes.Live;

/// <summary>Names the slowest node once, when it has lengthened the unit of time or biased the model for some seconds.</summary>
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
        (int node, double slowest) = gradients.MaxBy(one => one.Value);
        double typical = UnitRule.Typical(gradients.Values);
        double asked = slowest / UnitRule.LongestGradient;
        bool lengthens = asked > 1.1 * UnitRule.TypicalGradients * typical && asked > 0.9 * unit;
        if (_lengthens.IsNews(lengthens ? node : null, now))
            notice(
                Invariant($"{nameOf(node)} is {slowest / typical:0} times slower than a typical node, and slows all: ")
                    + Invariant($"its gradient takes {1e3 * slowest:0.#} ms, so a unit of time lasts {1e3 * asked:0.#} ms")
            );
        if (_weighsLess.IsNews(weighsByGradients && unit < FairShare * slowest ? node : null, now))
            notice(
                Invariant(
                    $"{nameOf(node)} has time for only {100 * unit / slowest:0} % of its gradients, so its data weigh less in the model; "
                ) + Invariant($"with 'cluster.min-time-scale: {UnitRule.TypicalGradients * slowest:G2}', all nodes keep its pace")
            );
    }

    private sealed class Condition
    {
        private int? _node;
        private double _since;

        public ImmutableHashSet<int> Named { get; private set; } = [];

        /// <summary>Takes the node of which the condition holds now, if any. True once for each node, when it has lasted.</summary>
        public bool IsNews(int? node, double now)
        {
            if (node != _node)
                (_node, _since) = (node, now);
            if (node is not { } slow || now < _since + Lasting || Named.Contains(slow))
                return false;
            Named = Named.Add(slow);
            return true;
        }
    }
}
