using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Nodes.Engines.Timing;
using Gossip.Topology;
using static System.FormattableString;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>
/// Chooses rates for measured links by the time of the run. All plans have the same χ₁χ₂, so they need about equally many units, and the
/// plan with the shortest unit wins. <see cref="OrderedTiming"/> predicts that unit. A slow exchange also holds up the events behind it,
/// which no sum of costs expresses. So the candidates leave out the links beyond some limit, and the SDP rates the others.
/// It owns no thread and no clock.
/// </summary>
/// <param name="planner">Rates the candidates.</param>
/// <param name="pacer">Knows the gradients of all nodes.</param>
internal sealed class PlanChooser(ViewPlanner planner, GraphPacer pacer)
{
    /// <summary>A plan must be so many times as fast as the one in force. Two measurements of one link may be a letter apart.</summary>
    private const double ClearGain = 1.25;

    /// <summary>Plans whose units differ by less than this factor are equally fast.</summary>
    private const double Equal = 1.1;

    /// <summary>A gain from this factor on must last <see cref="Soon"/> seconds, and any other reason <see cref="Later"/> seconds.</summary>
    private const double LargeGain = 1.5;
    private const double Soon = 1;
    private const double Later = 5;

    /// <summary>The first plan holds at once if it gains so much. Less may come from a process that is still compiling.</summary>
    private const double GainAtOnce = 2;

    /// <summary>Up to so many seconds, the times of links differ by how soon a busy machine wakes a thread.</summary>
    private const double Jitter = 0.02;

    private (ulong Epoch, string Levels, double Least) _searched = (0, "", 0);
    private (Candidate Plan, double Since)? _proposal;
    private double? _firstLook;
    private bool _hasChosen;

    /// <summary>The table that is to replace the one in force; null where the rates stay. It may solve several SDPs.</summary>
    /// <param name="epoch">The epoch in force.</param>
    /// <param name="inForce">The latest table.</param>
    /// <param name="order">The rates that were ordered.</param>
    /// <param name="levels">What is measured now, as <see cref="CostTable.Levels"/>.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public CostTable? Choose(MembershipView epoch, CostTable inForce, RateOrder order, string levels, double now)
    {
        if (epoch.CostVersion != inForce.Version || epoch.Members.Length < 2 || !ViewPlanner.FollowsCosts(order))
            return null;
        _firstLook ??= now;
        bool isFirst = !_hasChosen;
        if (
            !levels.Any(CostTable.IsKnown)
            || (isFirst && !levels.All(CostTable.IsKnown) && now < _firstLook + Timeouts.FirstPlan.TotalSeconds)
        )
            return null;
        _hasChosen = true;
        Situation links = new(planner, pacer, epoch, order, new(inForce.Version + 1, levels));
        Candidate present = new(inForce, epoch.Rated, planner.Admitted(epoch.Rated.Graph, inForce).Length);
        double before = links.UnitOf(present);
        if (_proposal is { } earlier && (epoch.Id != _searched.Epoch || !IsBetter(earlier.Plan)))
            (_proposal, _searched) = (null, (0, "", 0));
        bool isPlain = present.Edges == epoch.Rated.Graph.Edges.Length && !inForce.IsWeighted;
        if ((!isPlain || before >= ClearGain * links.Least) && IsNew(epoch, levels, links.Least))
        {
            _searched = (epoch.Id, levels, links.Least);
            _proposal = links.Best() is var best && IsBetter(best) ? (best, _proposal?.Since ?? now) : null;
        }
        if (_proposal is not (var plan, var since))
            return null;
        double after = links.UnitOf(plan);
        bool isUrgent = isFirst && before >= GainAtOnce * after;
        if (!isUrgent && now < since + (before < LargeGain * after ? Later : Soon))
            return null;
        _proposal = null;
        return plan.Table with { Units = (before, after) };

        // Links that have healed come back if that costs nothing: a run on more links needs fewer exchanges, and bears more failures.
        bool IsBetter(Candidate other) =>
            links.UnitOf(other) is var unit && (ClearGain * unit <= before || (other.IsPlainerThan(present) && unit <= Equal * before));
    }

    /// <summary>The notice of a new table: its reason and its gain.</summary>
    /// <param name="graph">The edges between the members.</param>
    /// <param name="before">The table that was in force.</param>
    /// <param name="table">The new table.</param>
    /// <param name="nameOf">What people call a node.</param>
    public string Explain(Graph graph, CostTable before, CostTable table, Func<int, string> nameOf)
    {
        char[] levels = planner.LevelsOf(graph, table);
        (int[] earlier, int[] present) = (planner.Admitted(graph, before), planner.Admitted(graph, table));
        string reason = Slowest([.. earlier.Except(present)], "is left out")
            ?? Slowest([.. present.Except(earlier)], "is used again")
            ?? $"exchanges take {Milliseconds(CostTable.Seconds(levels.Min()))} to {Milliseconds(CostTable.Seconds(levels.Max()))}";
        (double old, double unit) = table.Units;
        string gain =
            old > Equal * unit
                ? Invariant($" instead of {Milliseconds(old)}, so the run goes {old / unit:0.#} times as fast")
                : ", as before";
        return $"new rates: {reason}; a unit of time should take {Milliseconds(unit)}{gain}";

        string? Slowest(int[] edges, string fate)
        {
            if (edges.Length == 0)
                return null;
            int e = edges.MaxBy(each => levels[each]);
            string link = $"the link between {nameOf(graph.Edges[e].I)} and {nameOf(graph.Edges[e].J)}";
            string others = edges.Length == 1 ? "" : Invariant($" with {edges.Length - 1} more");
            return $"{link} takes about {Milliseconds(CostTable.Seconds(levels[e]))}, and {fate}{others}";
        }

        static string Milliseconds(double seconds) =>
            seconds < 0.01 ? Invariant($"{1e3 * seconds:0.#} ms") : Invariant($"{1e3 * seconds:0} ms");
    }

    /// <summary>Whether so much has changed that another search may find something else.</summary>
    private bool IsNew(MembershipView epoch, string levels, double least) =>
        epoch.Id != _searched.Epoch
        || Math.Max(least, _searched.Least) > LargeGain * Math.Min(least, _searched.Least)
        || !CostTable.AreNear(levels, _searched.Levels, CostTable.Level(least / 8));

    /// <summary>A table with its rates, and the number of edges that it admits.</summary>
    private sealed record Candidate(CostTable Table, RatedGraph Rated, int Edges)
    {
        public bool IsPlainerThan(Candidate other) =>
            Edges > other.Edges || (Edges == other.Edges && other.Table.IsWeighted && !Table.IsWeighted);
    }

    /// <summary>The links between the members as they are measured now.</summary>
    private sealed class Situation
    {
        private readonly ViewPlanner _planner;
        private readonly ClusterPace _pace;
        private readonly MembershipView _epoch;
        private readonly RateOrder _order;
        private readonly CostTable _table;
        private readonly char[] _levels;
        private readonly char _bottleneck;

        public Situation(ViewPlanner planner, GraphPacer pacer, MembershipView epoch, RateOrder order, CostTable table)
        {
            (_planner, _epoch, _order) = (planner, epoch, order);
            _pace = pacer.PaceOf(Enumerable.Range(0, Graph.Nodes).Select(node => pacer.Paces.All.Gradients.GetValueOrDefault(node)));
            _bottleneck = ViewPlanner.Bottleneck(Graph, planner.LevelsOf(Graph, table));
            _table = table with { Levels = string.Concat(table.Levels.Select(WithoutJitter)) };
            _levels = planner.LevelsOf(Graph, _table);
            Least = new OrderedTiming(epoch.Rated, _levels.Select(_ => 0.0), _pace).Unit();
        }

        /// <summary>The seconds of a unit if links took no time.</summary>
        public double Least { get; }

        private Graph Graph => _epoch.Rated.Graph;

        /// <summary>The predicted seconds of a unit.</summary>
        public double UnitOf(Candidate plan) =>
            new OrderedTiming(plan.Rated, _levels.Select(level => CostTable.Seconds(level) / 2), _pace).Unit();

        /// <summary>The fastest of some plans. Of equally fast ones, it is the first that was tried.</summary>
        public Candidate Best()
        {
            // The first limit admits all links that cost nothing beside the gradients, or beside the slowest link that is needed.
            int needed = _bottleneck + 1;
            int free = Math.Max(needed, CostTable.Level(Math.Max(Jitter, Least / 2)));
            int[] limits = [free, needed, free + CostTable.Doubling, free + 2 * CostTable.Doubling, CostTable.Highest];
            (Candidate? best, double shortest) = (null, double.PositiveInfinity);
            foreach (char limit in limits.Select(limit => _levels.Where(level => level <= limit).Max()).Distinct())
            {
                foreach (bool isWeighted in (bool[])[false, true])
                {
                    Candidate plan = Plan(limit, isWeighted);
                    if (UnitOf(plan) is var unit && Equal * unit < shortest)
                        (best, shortest) = (plan, unit);
                    if (shortest <= Equal * Least)
                        return best!;
                }
            }
            return best!;
        }

        /// <summary>A short time counts as that of the slowest link that is needed, unless it is more than four times as long.</summary>
        private char WithoutJitter(char level) =>
            level > _bottleneck && level <= Math.Min(CostTable.Level(Jitter), _bottleneck + 2 * CostTable.Doubling) ? _bottleneck : level;

        private Candidate Plan(char limit, bool isWeighted)
        {
            CostTable table = _table with { Limit = limit, IsWeighted = isWeighted };
            RatedGraph rated = _planner.Rate(Graph, _epoch.Members, table, _order).Rated;
            return new(table, rated, _planner.Admitted(Graph, table).Length);
        }
    }
}
