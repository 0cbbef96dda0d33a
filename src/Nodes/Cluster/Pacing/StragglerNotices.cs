using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Machines;
using static System.FormattableString;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>Names slow nodes and slow links once, when they have lengthened the unit of time for some seconds.</summary>
internal sealed class StragglerNotices(Func<int, string> nameOf, Action<string> notice)
{
    /// <summary>Seconds for which a node or a link must have been so slow.</summary>
    private const double Lasting = 3;

    /// <summary>A link is slow if the unit is so many times as long for its sake.</summary>
    private const double SlowLinkFactor = 4;

    /// <summary>A node that takes a smaller share of its ticks shortens the others' steps noticeably.</summary>
    private const double FairShare = 0.8;

    private readonly Condition _nodes = new();
    private readonly Condition _steps = new();
    private readonly Condition _links = new();
    private bool _isWaiting;

    /// <summary>The delays that the method bears.</summary>
    public DelayTolerance Delays { get; set; } = DelayTolerance.Usual;

    /// <summary>The slow link that holds the run back now, in words; null where none does.</summary>
    public string? Trouble { get; private set; }

    /// <summary>Looks at the seconds of all nodes' gradients.</summary>
    /// <param name="gradients">The seconds, by node.</param>
    /// <param name="unit">The unit in force, in seconds.</param>
    /// <param name="shortensSteps">Whether all steps are shortened to the slowest node's share of its ticks.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public void Look(IReadOnlyDictionary<int, double> gradients, double unit, bool shortensSteps, double now)
    {
        if (gradients.Count == 0)
            return;
        if (shortensSteps && _steps.News(gradients, unit / FairShare, now) is { } slow)
            notice(
                Invariant($"{nameOf(slow)} has time for only {100 * unit / gradients[slow]:0} % of its gradients; ")
                    + Invariant(
                        $"the others take shorter steps to keep its weight, so the run needs {gradients[slow] / unit:0.#} times the units"
                    )
            );
        double typical = UnitRule.Typical(gradients.Values);
        double tooSlow = Delays.LongestGradient * Math.Max(1.1 * UnitRule.TypicalGradients * typical, 0.9 * unit);
        if (_nodes.News(gradients, tooSlow, now) is not { } node)
            return;
        string share = Delays.LongestGradient == 4 ? "a quarter" : Invariant($"1/{Delays.LongestGradient}");
        notice(
            Invariant($"{nameOf(node)} is {gradients[node] / typical:0} times slower than a typical node, and slows all: ")
                + Invariant($"its gradient takes {1e3 * gradients[node]:0.#} ms, and a unit of time at least {share} of that")
        );
    }

    /// <summary>Looks at the links of this process's nodes.</summary>
    /// <param name="links">The figures, by node.</param>
    /// <param name="otherwise">The unit that all else would ask for, in seconds.</param>
    /// <param name="awaited">The node whose process the clock waits for, with the seconds so far; null for none.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public void Look(IReadOnlyDictionary<int, LinkFigures> links, double otherwise, (int Node, double Seconds)? awaited, double now)
    {
        bool wasWaiting = _isWaiting;
        _isWaiting = awaited?.Seconds >= Lasting;
        if (_isWaiting)
        {
            Trouble = Invariant(
                $"the clocks wait for {nameOf(awaited!.Value.Node)}: it has held them back for {awaited.Value.Seconds:0} s"
            );
            if (!wasWaiting)
                notice(Trouble);
            return;
        }
        Dictionary<int, double> needs = links.Where(node => node.Value.Slowest is not null).ToDictionary(n => n.Key, n => n.Value.Need);
        if (_links.News(needs, SlowLinkFactor * otherwise, now) is { } node)
            notice(Describe(node, links[node]));
        int[] slow = [.. _links.Holding(now).OrderByDescending(each => needs[each])];
        Trouble = slow is [var slowest, ..] ? Describe(slowest, links[slowest]) : null;
    }

    private string Describe(int node, LinkFigures links)
    {
        (int peer, double seconds) = links.Slowest!;
        string link = $"the link between {nameOf(Math.Min(node, peer))} and {nameOf(Math.Max(node, peer))}";
        return Invariant($"{link} slows all: an exchange takes {1e3 * seconds:0.#} ms, and a unit of time {1e3 * links.Need:0} ms");
    }

    /// <summary>Follows for how long a figure of each node has been above a limit.</summary>
    private sealed class Condition
    {
        /// <summary>A node is named again when its figure has been below the limit for so many seconds in between.</summary>
        private const double Forgotten = 60;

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
