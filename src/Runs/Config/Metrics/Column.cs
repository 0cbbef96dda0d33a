using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Objectives.Measures;
using Gossip.Runs.Stored;

namespace Gossip.Runs.Config.Metrics;

/// <summary>A number that is taken of a run again and again: its head in files, and how it is read and compared.</summary>
/// <param name="Name">Its head in files.</param>
/// <param name="Title">Its name for people.</param>
/// <param name="Kind">What kind of number it is.</param>
/// <param name="IsGoal">Whether a run may end with it.</param>
internal sealed record Column(string Name, string Title, MeasureKind Kind = MeasureKind.Number, bool IsGoal = false)
{
    private static readonly Column[] s_own =
    [
        new("time", "time"),
        new("simulated_time", "simulated time"),
        new("simulated_seconds", "simulated seconds"),
        new("gradients", "gradients", MeasureKind.Count, true),
        new("exchanges", "exchanges", MeasureKind.Count, true),
        new("round", "rounds", MeasureKind.Count),
        new("rounds", "rounds", MeasureKind.Count),
        new("updates", "updates", MeasureKind.Count, true),
        new("batch", "rows per batch", MeasureKind.Count),
        new("bytes", "bytes", MeasureKind.Count, true),
        new("bytes_sent", "bytes", MeasureKind.Count),
        new("relative_squared_distance", "error", MeasureKind.Distance) { Key = "error" },
        new("mean_squared_distance", "distance", MeasureKind.Distance),
        new("suboptimality", "suboptimality", MeasureKind.Distance, true),
        new(Columns.ExcessLoss, "relative excess loss", MeasureKind.Distance, true),
        new("consensus_distance", "consensus distance", MeasureKind.Distance, true) { Key = "consensus" },
        new("bound", "proven bound"),
        new("test_loss", "test loss", IsGoal: true),
        new("test_accuracy", "test accuracy", MeasureKind.Quality, true),
        new("recent_loss", "recent loss"),
        new("recent_accuracy", "recent accuracy", MeasureKind.Quality),
        new("regret", "regret"),
        new("regret_hindsight", "regret in hindsight"),
        new("regret_min", "regret of the best node"),
        new("regret_max", "regret of the worst node"),
        new("regret_without_gossip", "regret without gossip"),
        new("dynamic_regret", "dynamic regret"),
        new("dynamic_regret_without_gossip", "dynamic regret without gossip"),
        new("linear_regret", "linearised regret"),
        new("path_bound", "path bound"),
        new("gradient_variance", "σ²"),
        new("gradient_variation", "Σ²"),
    ];

    private static Dictionary<string, Column> Known => Catalogue.Derive(static () => s_own.Concat(Measure.All.Select(Of)).ToDictionary(column => column.Name, StringComparer.Ordinal));

    /// <summary>All that any kind of run has.</summary>
    public static IReadOnlyCollection<Column> All => Known.Values;

    /// <summary>Its name over a plot.</summary>
    public string Heading => $"{char.ToUpperInvariant(Title[0])}{Title[1..]}";

    /// <summary>Its name in experiment files.</summary>
    public string Key { get; private init; } = Name.Replace('_', '-');

    /// <summary>Whether it has whole numbers, which grow.</summary>
    public bool IsCount => Kind == MeasureKind.Count;

    /// <summary>Whether it falls by factors.</summary>
    public bool IsLog => Kind == MeasureKind.Distance;

    /// <summary>The columns that a run has only where somebody asks for them, and for which a summary has no place of its own.</summary>
    internal static IReadOnlyList<Column> Asked => Catalogue.Derive<IReadOnlyList<Column>>(static () => [.. Measure.All.Where(measure => Catalogue.AddedBy(measure.GetType()) is not null || typeof(Summary).GetProperty(measure.GetType().Name) is null).Select(Of)]);

    /// <summary>The column of a measure.</summary>
    public static Column Of(Measure measure) => new(measure.Name.Replace('-', '_'), measure.Title, measure.Kind, IsGoal: true);

    /// <summary>The column of a name. What is not known here is measured by a program of the user.</summary>
    public static Column Of(string name) => Known.GetValueOrDefault(name) ?? new(name, name.Replace('_', ' '));

    /// <summary>The column that the value of an option names, by its head in files or by its key.</summary>
    /// <exception cref="InputException">The value is an earlier name.</exception>
    internal static Column Named(string word, string option)
    {
        string name = word.Replace('-', '_');
        if (All.FirstOrDefault(column => column.Key == word) is { } ofKey) return ofKey;
        return StoredColumns.Now(name) is var now && now != name
            ? throw InputException.At(option, $"the earlier name '{word}'", $"'{now}'")
            : Of(name);
    }

    /// <summary>Whether any kind of run has a column of this name, or a stored table is read as if it had.</summary>
    internal static bool IsKnown(string name) => Known.ContainsKey(StoredColumns.Now(name));

    /// <summary>What a run can be asked to reach.</summary>
    internal KeyAttribute Goal => new(Kind == MeasureKind.Budget ? $"the most {Title} to spend" : $"{Title} to reach")
    {
        Above = IsCount || IsLog || Kind == MeasureKind.Budget ? 0 : double.NegativeInfinity,
        Most = Kind == MeasureKind.Quality ? 1 : double.PositiveInfinity,
    };

    /// <summary>Whether a value is as good as a goal: a count that has come so far, a quality that is as high, or anything else that is as low.</summary>
    public bool Reaches(double value, double goal) => Kind is MeasureKind.Count or MeasureKind.Quality ? value >= goal : Kind != MeasureKind.Budget && value <= goal;
}
