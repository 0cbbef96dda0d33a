using System.Globalization;
using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Measures;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>record</c>: what a run leaves beside its summary.</summary>
public sealed record RecordSettings(
    [Key("time between rows of metrics.csv; stop.error is checked at these times. The default grows where measuring would be costly", Above = 0, Not = typeof(LearnerOptions))] double Every = 1,
    [Key("rounds between rows; default 500 rows per run", Name = "every", Above = 0, For = typeof(LearnerOptions))] double? EveryRounds = null,
    [Key("further times, such as [0.5, 10]", Name = "at", Least = 0)] IReadOnlyList<double>? Further = null,
    [Key("write events.csv")] bool Events = false,
    [Key("write state.csv: all rows of all nodes at the end; default true for a server and for online learners")] bool? State = null,
    [Key("metrics.csv in further formats: [parquet, tensorboard] writes metrics.parquet and metrics.tfevents; default [csv]", Words = "csv | parquet | tensorboard")] IReadOnlyList<string>? Formats = null,
    [Key("the picture in further formats: [png] writes convergence.png; default [svg]", Words = "svg | png")] IReadOnlyList<string>? Pictures = null,
    [Key("measure against the exact optimum: always (the default on a graph, unless that would be costly) | auto (the default with a server; where d <= 1000) | never: measure only the loss, as for networks", Words = "auto | always | never", Not = typeof(LearnerOptions))] string? Optimum = null,
    [Key("further measures, each a column of its own, such as [gradient-norm, r2]; gossip list measures shows all", Name = "measures", NamesOf = typeof(Measure), Not = typeof(LearnerOptions))] IReadOnlyList<string>? Asked = null,
    [Key("averaged_model is the mean of the models after this fraction of the rounds; default 2/3, or 0.02 with random times or cohorts",
        Least = 0, Below = 1, For = typeof(ServerOptions), Scope = KeyScope.Shared)]
    double? AverageFrom = null,
    [Key("for rows: write predictions.csv; default true for live streams", For = typeof(LearnerOptions))] bool? Predictions = null,
    [Key("the comparators of dynamic regret. For rows: the number of parts, each with its best point; default 10 | a file of points c1..cd, each for an equal part of the rounds, or round,c1..cd, each from that round on", Name = "comparators", For = typeof(LearnerOptions))] string? ComparedWith = null,
    [Key("for networks: afterwards, train in one process with all rows and as many gradients, to compare; default true for runs of a few seconds, except on clusters and with privacy. Sweeps never do")] bool? OneProcess = null) : IChecked
{
    /// <summary>Where the dimension is small enough to find it in no time.</summary>
    public const string Auto = "auto";

    /// <summary>Whatever it takes.</summary>
    public const string Always = "always";

    /// <summary>Measured by its loss alone.</summary>
    public const string Never = "never";

    /// <summary>Metrics as an Apache Parquet table.</summary>
    public const string Parquet = "parquet";

    /// <summary>Metrics as an event file of TensorBoard.</summary>
    public const string TensorBoard = "tensorboard";

    /// <summary>Pictures of dots.</summary>
    public const string Png = "png";

    /// <summary>What stands for H⁻¹ in the worth of a network's nodes; null takes the first of a plug-in.</summary>
    [Key("for networks: how 'gossip worth' inverts the curvature afterwards; default: the first that a plug-in adds (docs/how-to/worth.md)")]
    public InverseCurvature? Curvature { get; init; }

    /// <summary>The share of a learner's rounds after which its played points are averaged; null keeps the last point.</summary>
    [Key("the model is the mean of the points that were played after this fraction of the rounds, which suits independent or shuffled "
        + "rows; default: the last point",
        Name = "average-from", Least = 0, Below = 1, For = typeof(LearnerOptions), Scope = KeyScope.Shared)]
    public double? AveragePointsFrom { get; init; }

    /// <summary>Further times at which a row is recorded, ascending.</summary>
    public IReadOnlyList<double> At => [.. (Further ?? []).Distinct().Order()];

    /// <summary>Measures that are taken beside those that every such run has.</summary>
    public IReadOnlyList<string> Measures => Asked ?? [];

    /// <summary>How many points dynamic regret is measured against on rows; null takes 10.</summary>
    public int? Comparators => int.TryParse(ComparedWith, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out int count) ? count : null;

    /// <summary>A file with the points that dynamic regret is measured against, or null.</summary>
    public string? ComparatorFile => Comparators is null ? ComparedWith : null;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Comparators < 1) yield return new("comparators", "a whole number ≥ 1, or a file");
    }
}
