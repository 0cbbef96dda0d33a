using System.Numerics;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Settings;
using Gossip.Methods.Messages;
using Gossip.Objectives;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Running;

/// <summary>
/// Tells that a run in float32 will not reach its goals. No goal is refused beforehand, since the floor is known only roughly. Instead,
/// the measure of every goal must be small enough for rounding to explain it, and must have stopped falling.
/// </summary>
internal sealed class RoundingFloor
{
    /// <summary>The relative rounding error of float32.</summary>
    private const double Epsilon = 6e-8;

    /// <summary>How many rounding errors of a model may add up, however well its problem is conditioned.</summary>
    private const double Margin = 1000;

    /// <summary>Rounding explains no distance beyond this share of the model's size, however badly its problem is conditioned.</summary>
    private const double MostShare = 0.01;

    /// <summary>A measurement so many times above the median is no noise. The run has begun anew, as after a change of members.</summary>
    private const double Jump = 100;

    /// <summary>The condition number that stands for a larger or an unknown one.</summary>
    private const double MostCondition = 1e7;

    /// <summary>The fewest measurements whose median counts.</summary>
    private const int LeastRows = 8;

    private const string Error = "relative_squared_distance";
    private const string Distance = "mean_squared_distance";
    private const string Gradient = "gradient_norm";
    private const string Suboptimality = "suboptimality";
    private const string Consensus = "consensus_distance";

    private readonly StopSettings _stop;
    private readonly double _l;
    private readonly double _κ;

    private RoundingFloor(StopSettings stop, double mu, double l) =>
        (_stop, _l, _κ) = (stop, l, l / mu < MostCondition ? l / mu : MostCondition);

    /// <summary>
    /// Whether a run ends at its floor. A run that only rounds its messages keeps an end that it has. A schedule of step sizes may
    /// lower any plateau.
    /// </summary>
    public static bool Applies(Experiment experiment)
    {
        bool isEndless = experiment is { Stop: { Time: null, Goals: null }, Clocks: null };
        bool isOnDevice = (experiment.Problem.Network?.Device ?? experiment.Problem.Device) is not (null or "cpu");
        bool isSingle = experiment.Problem.IsSingle || (experiment.Problem.Network is { Type: "float32" } && isOnDevice);
        bool isRounded = (isSingle && isOnDevice) || (experiment.Messages is SinglePrecision && (isSingle || isEndless));
        return isRounded && experiment is { Privacy: null, StepSchedule: null };
    }

    /// <summary>The floor of a run; null where it has none to end at.</summary>
    public static RoundingFloor? Of(Experiment experiment, Problem? problem) =>
        problem is not null && Applies(experiment) ? new(experiment.Stop, problem.Mu, problem.L) : null;

    /// <summary>Names the floor at which a run has ended, and the cure.</summary>
    public static string Explain(StopSettings stop, Row last)
    {
        (string key, double goal, string column) = Goals(stop, last).First();
        string title = column == StopRule.ErrorBound ? "bound on the error" : Column.Of(column).Title;
        return $"the {title} has levelled off at {NumberFormat.Number(last[column])}, the rounding floor of float32, "
            + $"and will not reach {NumberFormat.Number(goal)}; raise stop.{key} above the floor, or use float64";
    }

    /// <summary>Whether the run has come to the floor of all its goals.</summary>
    /// <param name="rows">All measurements so far.</param>
    /// <param name="largest">The model's largest entry.</param>
    public bool Holds(IReadOnlyList<Row> rows, Func<double> largest)
    {
        // Medians read all rows, so they are taken only some dozen times while the run doubles its length.
        if (rows.Count % Math.Max(1, BitOperations.RoundUpToPowerOf2((uint)rows.Count) / 64) != 0)
            return false;
        (Row start, Row now) = (rows[0], rows[^1]);
        // The bound on the error may be infinite, and follows the gradient.
        string[] columns =
        [
            .. Goals(_stop, now)
                .Select(goal =>
                    goal.Column switch
                    {
                        Error => Distance,
                        StopRule.ErrorBound => Gradient,
                        var own => own,
                    }
                ),
        ];
        // Even the fastest method needs some √κ units to show progress in its slowest direction.
        if (columns.Length == 0 || now.Time < 4 * Math.Sqrt(_κ))
            return false;
        double size = ((double[])[largest(), Math.Sqrt(start[Distance]), start[Gradient] / _l])
            .Where(double.IsFinite)
            .DefaultIfEmpty()
            .Max();
        return columns.All(column => HasLevelledOff(rows, column, Highest(column, size)));
    }

    /// <summary>The goals that a run measures, apart from counts.</summary>
    private static IEnumerable<(string Key, double Goal, string Column)> Goals(StopSettings stop, Row now)
    {
        if (stop.Error is { } error && !double.IsNaN(now[Error, StopRule.ErrorBound]))
            yield return ("error", error, double.IsNaN(now[Error]) ? StopRule.ErrorBound : Error);
        foreach ((string name, double goal) in stop.Goals ?? [])
            if (Column.Of(name) is { IsCount: false } column)
                yield return (column.Key, goal, column.Name);
    }

    /// <summary>Whether a measure was no lower in the last half of the run than in the quarter before, and stayed low throughout both.</summary>
    private static bool HasLevelledOff(IReadOnlyList<Row> rows, string column, double highest)
    {
        double now = rows[^1].Time;
        double earlier = Median(now / 4, now / 2);
        double limit = Math.Min(highest, Jump * earlier);
        return Median(now / 2, now) >= earlier && rows.All(row => row.Time <= now / 4 || row[column] <= limit);

        double Median(double from, double to)
        {
            double[] values = [.. rows.Where(row => row.Time > from && row.Time <= to).Select(row => row[column]).Order()];
            return values.Length < LeastRows ? double.NaN : values[values.Length / 2];
        }
    }

    /// <summary>The highest floor that rounding explains, for a model of this size; NaN for measures that do not fall to zero, or that need an unknown L.</summary>
    private double Highest(string column, double size)
    {
        double noise = Margin * Epsilon * size;
        // DADAO's distance levels off near κ^¾·ε/3 of the size, as measured for κ from 750 to 75,000.
        double distance = Math.Clamp(30 * Math.Pow(_κ, 0.75) * Epsilon * size, noise, MostShare * size);
        return column switch
        {
            Distance => distance * distance,
            Gradient when double.IsFinite(_l) => _l * noise,
            Suboptimality when double.IsFinite(_l) => _l * noise * distance,
            Consensus => noise * noise,
            Columns.ExcessLoss => MostShare,
            _ => double.NaN,
        };
    }
}
