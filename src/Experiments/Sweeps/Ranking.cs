using Gossip.Experiments.Running;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Sweeps;

/// <summary>
/// The combinations of a sweep, the best first. With a target, the best reached it most often, and of those with the least effort.
/// Where nobody reached a target, the best ended with the best value. Different problems are ranked apart, or the easiest would win.
/// </summary>
internal sealed class Ranking
{
    /// <summary>Costs are unequal where they differ by more than this factor.</summary>
    private const double Unequal = 1.5;

    private static readonly Quantity s_duration = Quantity.Named("simulated_time");
    private static readonly Quantity[] s_costs = [s_duration, Quantity.Named("exchanges"), Quantity.Named("bytes")];

    private readonly Column _measure;
    private readonly Quantity? _effort;
    private readonly double _confidence;

    private Ranking(Sweep sweep, IReadOnlyList<SweepGroup> groups, Column measure, Quantity effort)
    {
        (_measure, _confidence) = (measure, sweep.Confidence);
        _effort = groups.Any(group => group.Reached > 0) ? effort : null;
        double sign = measure.Kind == MeasureKind.Quality ? -1 : 1;
        int[] ofProblem = Comparability.AxesOfProblem(sweep);
        Within = [.. ofProblem.Select(axis => sweep.Axes[axis].Name)];
        SweepGroup[][] orders = [.. groups.GroupBy(group => group.NameBy(sweep.Axes, ofProblem)).Select(BestFirst)];
        Order = [.. orders.SelectMany(order => order)];
        Leaders = [.. orders.SelectMany(order => order.TakeWhile(group => group == order[0] || Ties(group, order[0])))];
        UnequalCosts = _effort is null ? UnequalCostsOf(orders) : null;
        StoppedEarly =
        [
            .. orders.SelectMany(order => order.Skip(1).Select(rival => EarlyStop.Of(sweep, rival, order[0], _effort))).OfType<EarlyStop>(),
        ];

        SweepGroup[] BestFirst(IEnumerable<SweepGroup> comparable) =>
            TiesFirst([
                .. comparable
                    .OrderByDescending(ShareReached)
                    .ThenBy(ShareDiverged)
                    .ThenBy(group => _effort is null ? 0 : Finite(ValueOf(group).Center))
                    .ThenBy(group => Finite(sign * group.Final.Center))
                    .ThenBy(group => _effort is null ? Finite(Spent(group, s_duration)) : 0),
            ]);

        // A slow combination within the noise must not cut off the fast ones behind it.
        SweepGroup[] TiesFirst(SweepGroup[] order)
        {
            SweepGroup[] alike = [.. order.TakeWhile(group => group == order[0] || IsWithinNoise(group, order[0]))];
            return [.. alike.OrderBy(group => group != order[0] && !Ties(group, order[0])), .. order[alike.Length..]];
        }

        static double Finite(double value) => double.IsFinite(value) ? value : double.PositiveInfinity;
    }

    /// <summary>The axes that change the problem. Only combinations with the same values there are compared.</summary>
    public IReadOnlyList<string> Within { get; }

    /// <summary>All combinations, the best first among those of the same problem.</summary>
    public IReadOnlyList<SweepGroup> Order { get; }

    /// <summary>The first combination of each problem, and the next ones as long as the seeds cannot tell them from it.</summary>
    public IReadOnlyList<SweepGroup> Leaders { get; }

    /// <summary>The first cost that differs among combinations that are ranked by their last values, in words; else null.</summary>
    public string? UnequalCosts { get; }

    /// <summary>The combinations that a higher limit could put first. While there are any, none is the best.</summary>
    public IReadOnlyList<EarlyStop> StoppedEarly { get; }

    /// <summary>What decides the order, such as "exchanges to the target".</summary>
    public string Criterion => _effort is null ? $"{_measure.Title} at the end" : $"{_effort.Title} to the target";

    /// <summary>Null where there is nothing to compare, or the combinations have different measures.</summary>
    public static Ranking? Of(Sweep sweep, IReadOnlyList<SweepGroup> groups, Quantity effort)
    {
        if (groups.Count < 2 || groups.Select(group => group.Measure).OfType<Column>().Distinct().ToArray() is not [var measure])
            return null;
        return groups.Any(group => group.Reached > 0 || double.IsFinite(group.Final.Center)) ? new(sweep, groups, measure, effort) : null;
    }

    /// <summary>The number that ranks a combination, with its band.</summary>
    public Estimate ValueOf(SweepGroup group) => _effort is null ? group.Final : group.Needed[_effort.Name];

    /// <summary>What a combination achieved, in words.</summary>
    public string Why(SweepGroup group)
    {
        string value = Display.Number(ValueOf(group).Center);
        if (_effort is null)
            return $"{_measure.Title} {value} at the end{(UnequalCosts is null ? "" : $", but runs took {UnequalCosts}")}";
        string share = group.Reached < group.Rows.Count ? $", reached by {group.Reached} of {group.Rows.Count} runs" : "";
        return $"{value} {_effort.Title} to {_measure.Title} {Display.Number(group.Target)}{share}";
    }

    /// <summary>Last values favour whoever has spent more: a poor graph gets more exchanges, and rounds wait for absent nodes.</summary>
    private static string? UnequalCostsOf(SweepGroup[][] problems)
    {
        foreach (Quantity cost in s_costs)
        foreach (SweepGroup[] rivals in problems)
        {
            double[] spent = [.. rivals.Select(group => Spent(group, cost)).Where(amount => amount > 0)];
            if (spent.Length > 0 && spent.Max() > Unequal * spent.Min())
                return $"unequal {cost.Title}, from {Display.Number(spent.Min())} to {Display.Number(spent.Max())}";
        }
        return null;
    }

    /// <summary>The mean cost of the runs of a combination that did not diverge; NaN where it is not known.</summary>
    private static double Spent(SweepGroup group, Quantity cost) =>
        group.Runs.Where(run => !HasDiverged(run)).Select(run => cost.Of(run.Last)).DefaultIfEmpty(double.NaN).Average();

    private static bool HasDiverged(CellResult run) => run.Summary.StopReason == StopReason.Diverged;

    private static double ShareReached(SweepGroup group) => (double)group.Reached / group.Rows.Count;

    /// <summary>The accuracy of a model does not show that its coefficients have grown without bound.</summary>
    private static double ShareDiverged(SweepGroup group) => (double)group.Runs.Count(HasDiverged) / group.Rows.Count;

    /// <summary>The same last value after a much longer time is worse.</summary>
    private bool Ties(SweepGroup group, SweepGroup first) =>
        IsWithinNoise(group, first) && !(_effort is null && Spent(group, s_duration) > Unequal * Spent(first, s_duration));

    /// <summary>Whether the t-interval of the differences, seed by seed, holds zero. One seed shows no noise, so only equal numbers tie then.</summary>
    private bool IsWithinNoise(SweepGroup group, SweepGroup first)
    {
        if (ShareReached(group) != ShareReached(first) || ShareDiverged(group) != ShareDiverged(first))
            return false;
        (double A, double B)[] pairs =
        [
            .. group.Rows.Select(ValueOf).Zip(first.Rows.Select(ValueOf)).Where(pair => double.IsFinite(pair.First - pair.Second)),
        ];
        bool isRatio = (_effort is not null || _measure.IsLog) && pairs.All(pair => pair is { A: > 0, B: > 0 });
        Estimate difference = Estimate.OfMean(
            pairs.Select(pair => isRatio ? Math.Log(pair.A / pair.B) : pair.A - pair.B),
            _confidence,
            false
        );
        return difference is { Center: 0 } or { Low: <= 0, High: >= 0 };
    }

    private double ValueOf(SweepRow row) => row.Result is { } run ? _effort?.Needed(run) ?? run.Last.Value : double.NaN;
}
