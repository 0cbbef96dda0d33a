using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Methods;
using Gossip.Methods.Online;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>stop</c>: a run ends at the first of these.</summary>
public sealed record StopSettings(
    [Key("mean squared distance to the optimum, relative to the start", Above = 0, Not = typeof(LearnerOptions))] double? Error = null,
    [Key("units of time; 1 is one expected gradient per node", Above = 0, Not = typeof(LearnerOptions))] double? Time = null,
    [Key("rounds of a server or of online learners; default for learners: 2000 with synthetic streams, else until the stream ends", Least = 1, Not = typeof(GossipOptions))] int? Rounds = null,
    [Key("a value to reach", IsFlat = true, Not = typeof(LearnerOptions))] Goals? Goals = null) : IChecked
{
    /// <summary>No run gets there, and beyond it clocks would no longer tell events apart.</summary>
    private const double MostTime = 1e12;

    /// <summary>What holds where the file says nothing.</summary>
    public static readonly StopSettings Default = new(1e-8, 2000);

    /// <summary>Whether a simulation also measures, and so ends, as soon as a stage has reached the goal <c>excess-loss</c>.</summary>
    [Key("a simulation ends with the stage that reaches excess-loss, and not at the next measurement", Not = typeof(LearnerOptions))]
    public bool AtOnce { get; init; }

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Time > MostTime) yield return new("time", $"at most {MostTime:0e0}, which no run reaches; to run until the optimum is found, set stop.error alone");
    }

    /// <summary>Whether a run is to end with a column.</summary>
    internal bool Asks(string column) => Goals?.ContainsKey(column) == true;

    /// <summary>How good a measure is to be; null where nobody asks.</summary>
    internal double? GoalOf(Column measure) => Goals?.TryGetValue(measure.Name, out double goal) == true ? goal : null;

    /// <summary>Whether one of the goals is reached.</summary>
    public bool IsReached(Row now) => Reached(now) is not null;

    /// <summary>The first of the goals that is reached; null where none is, and before anything has happened: then all nodes agree.</summary>
    internal Column? Reached(Row now) => now.Time <= 0 ? null : Met(now);

    /// <summary>The same at any time. A job's time stands still during absences, so it may reach a goal at time 0.</summary>
    internal Column? Met(Row now) =>
        Goals?.Where(goal => Column.Of(goal.Key).Reaches(now[goal.Key], goal.Value)).Select(goal => Column.Of(goal.Key)).FirstOrDefault();

    /// <summary>The measures that are not as good as asked, each with its value now; empty where there are none.</summary>
    internal string Missed(Row now, Func<Column, string>? titleOf = null) => string.Concat((Goals ?? []).Where(goal => Column.Of(goal.Key) is { Kind: not (MeasureKind.Count or MeasureKind.Budget) } measure && !measure.Reaches(now[goal.Key], goal.Value))
        .Select(goal => $"; {titleOf?.Invoke(Column.Of(goal.Key)) ?? Column.Of(goal.Key).Title} is {NumberFormat.Number(now[goal.Key])} instead of {NumberFormat.Number(goal.Value)}"));
}
