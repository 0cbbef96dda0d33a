using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Simulated;
using static System.FormattableString;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>Names slow nodes, slow links and the roots of waits once, when they have held the run back for some seconds.</summary>
internal sealed class StragglerNotices(Func<int, string> nameOf, Action<string> notice)
{
    /// <summary>Seconds for which a node or a link must have been so slow.</summary>
    private const double Lasting = 3;

    /// <summary>A link is slow if its round trips in a unit take so many times as long as all else.</summary>
    private const double SlowLinkFactor = 2;

    /// <summary>A node that takes a smaller share of its ticks shortens the others' steps noticeably.</summary>
    private const double FairShare = 0.8;

    /// <summary>A cause is named again when it has been gone for so many seconds in between.</summary>
    private const double Forgotten = 60;

    private readonly Condition _nodes = new();
    private readonly Condition _steps = new();
    private readonly Condition _links = new();
    private readonly Dictionary<WaitCause, double> _namedAt = [];

    /// <summary>Whether it names slow gradients. The nodes of a pool take turns on their machines, whose speeds the deal follows.</summary>
    public bool NamesGradients { get; init; } = true;

    /// <summary>What holds the run back now, in words; null where nothing does.</summary>
    public string? Trouble { get; private set; }

    /// <summary>Names the nodes whose gradients slow the others.</summary>
    /// <param name="gradients">The seconds, by node.</param>
    /// <param name="unit">The unit in force, in seconds.</param>
    /// <param name="delays">The spans that the method bears.</param>
    /// <param name="shortensSteps">Whether all steps are shortened to the slowest node's share of its ticks.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public void NameNodes(IReadOnlyDictionary<int, double> gradients, double unit, DelayTolerance delays, bool shortensSteps, double now)
    {
        if (gradients.Count == 0 || !NamesGradients)
            return;
        if (shortensSteps && _steps.News(gradients, unit / FairShare, now) is { } slow)
            notice(
                Invariant($"{nameOf(slow)} has time for only {100 * unit / gradients[slow]:0} % of its gradients; ")
                    + Invariant(
                        $"the others take shorter steps to keep its weight, so the run needs {gradients[slow] / unit:0.#} times the units"
                    )
            );
        double typical = UnitRule.Typical(gradients.Values);
        double tooSlow = delays.LongestGradient * Math.Max(1.1 * typical / delays.TypicalGradient, 0.9 * unit);
        if (_nodes.News(gradients, tooSlow, now) is not { } node)
            return;
        string share = delays.LongestGradient == 4 ? "a quarter" : Invariant($"1/{delays.LongestGradient}");
        notice(
            Invariant($"{nameOf(node)} is {gradients[node] / typical:0} times slower than a typical node, and slows all: ")
                + Invariant($"its gradient takes {1e3 * gradients[node]:0.#} ms, and a unit of time at least {share} of that")
        );
    }

    /// <summary>Names the root of the longest wait of this process's nodes, or else their slowest link.</summary>
    /// <param name="nodes">The figures, by node.</param>
    /// <param name="unit">The observed unit, in seconds.</param>
    /// <param name="otherwise">The unit that all but the links would ask for, in seconds.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public void NameWaits(IReadOnlyDictionary<int, NodeFigures> nodes, double unit, double otherwise, double now)
    {
        IEnumerable<NodeFigures> waiting = nodes.Values.Where(node => NamesGradients || node.Wait?.Cause.Kind != WaitKind.Gradient);
        if (waiting.MaxBy(node => node.Wait?.Seconds)?.Wait is (var cause, >= Lasting and var seconds))
        {
            Trouble = Invariant($"the clocks wait for {Describe(cause)}, and has held them back for {seconds:0} s");
            if (!(now < _namedAt.GetValueOrDefault(cause, double.NaN) + Forgotten))
                notice(Trouble);
            _namedAt[cause] = now;
            return;
        }
        Dictionary<int, double> loads = nodes
            .Where(n => n.Value.Slowest?.Peer > n.Key)
            .ToDictionary(n => n.Key, n => n.Value.Slowest!.Load);
        if (_links.News(loads, SlowLinkFactor * otherwise, now) is { } node)
            notice(Describe(node, nodes[node].Slowest!, unit));
        int[] slow = [.. _links.Holding(now).OrderByDescending(each => loads[each])];
        Trouble = slow is [var slowest, ..] ? Describe(slowest, nodes[slowest].Slowest!, unit) : null;
    }

    private string Describe(WaitCause cause) =>
        cause.Kind switch
        {
            WaitKind.Gradient => $"{nameOf(cause.Node)}: its gradient is late",
            WaitKind.Pause => $"{nameOf(cause.Node)}: its process is paused",
            _ => $"{nameOf(cause.Peer)}: {LinkBetween(cause.Node, cause.Peer)} is silent",
        };

    private string Describe(int node, TimedLink link, double unit) =>
        Invariant(
            $"{LinkBetween(node, link.Peer)} slows all: an exchange takes {1e3 * link.Seconds:0.#} ms, and a unit of time {1e3 * unit:0} ms"
        );

    private string LinkBetween(int one, int other) => $"the link between {nameOf(Math.Min(one, other))} and {nameOf(Math.Max(one, other))}";

    /// <summary>Follows for how long a figure of each node has been above a limit.</summary>
    private sealed class Condition
    {
        private readonly Dictionary<int, double> _namedUntil = [];
        private Dictionary<int, double> _since = [];

        /// <summary>The nodes whose figure has been above the limit for long.</summary>
        public IEnumerable<int> Holding(double now) => _since.Keys.Where(node => now >= _since[node] + Lasting);

        /// <summary>The slowest of the nodes that have just begun to be <see cref="Holding"/>; null if none has.</summary>
        public int? News(IReadOnlyDictionary<int, double> figures, double limit, double now)
        {
            _since = figures
                .Where(node => node.Value > limit)
                .ToDictionary(node => node.Key, node => _since.GetValueOrDefault(node.Key, now));
            int[] news = [.. Holding(now).Where(node => !(now < _namedUntil.GetValueOrDefault(node, double.NaN)))];
            foreach (int node in Holding(now))
                _namedUntil[node] = now + Forgotten;
            return news.Length == 0 ? null : news.MaxBy(node => figures[node]);
        }
    }
}
