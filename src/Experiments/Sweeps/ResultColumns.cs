using System.Globalization;
using System.Text.Json;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Sweeps;

/// <summary>The columns of results.csv: what is swept, the seed, and what the cell came to.</summary>
internal static class ResultColumns
{
    private static readonly IReadOnlyList<TableColumn<SweepRow>> s_own =
    [
        TableColumn<SweepRow>.Count("seed", r => (long)r.Cell.Seed),
        TableColumn<SweepRow>.Text("status", r => r.Result is null ? "failed" : "done"),
        Text("stop_reason", r => JsonNamingPolicy.SnakeCaseLower.ConvertName(r.Summary.StopReason.ToString())),
        Text("measure", r => r.MeasureName),
        Number("target", r => r.Target),
        Count("gradients_to_target", r => Whole(r.Reached?.Gradients)),
        Count("exchanges_to_target", r => Whole(r.Reached?.Communications)),
        Number("time_to_target", r => r.Reached?.Time),
        Number("simulated_time_to_target", r => r.Reached?.SimulatedTime),
        Count("bytes_to_target", r => Whole(r.Reached?.Bytes)),
        Number("final", r => r.Last.Value),
        Number("relative_squared_distance", r => r.Summary.Error),
        Number("suboptimality", r => r.Summary.Suboptimality),
        Number("consensus_distance", r => r.Summary.ConsensusDistance),
        Number("loss", r => r.Summary.Loss),
        Number("accuracy", r => r.Summary.Accuracy),
        Number("test_loss", r => r.Summary.TestLoss),
        Number("test_accuracy", r => r.Summary.TestAccuracy),
        Number("regret", r => r.Summary.Regret),
        Number("time", r => r.Summary.Time),
        Count("gradients", r => r.Summary.Gradients),
        Count("exchanges", r => r.Summary.Communications),
        Number("simulated_time", r => r.Summary.SimulatedTime),
        Count("bytes", r => r.Summary.BytesSent),
        Number("convergence_rate", r => r.Summary.ConvergenceRate),
        Number("proven_rate", r => r.Summary.ProvenRate),
        Text("digest", r => r.Summary.Digest),
        TableColumn<SweepRow>.Text("failure", r => r.Failure),
    ];

    private static readonly IReadOnlyList<TableColumn<SweepRow>> s_seconds =
        [Number("simulated_seconds_to_target", r => r.Reached?.Seconds), Number("simulated_seconds", r => r.Summary.SimulatedSeconds)];

    private static readonly IReadOnlyList<TableColumn<SweepRow>> s_later =
        [Number("busiest_node", r => r.BusiestNode), Text("notes", r => string.Join(" | ", r.Notes.Concat(r.Warnings)))];

    /// <summary>The names that nothing swept can have.</summary>
    public static IReadOnlyCollection<string> Names { get; } = [.. s_own.Select(c => c.Name)];

    /// <summary>The columns of a sweep.</summary>
    public static IReadOnlyList<TableColumn<SweepRow>> Of(Sweep sweep)
    {
        // seeds that no signed number can be are texts
        TableColumn<SweepRow> seed = sweep.Seeds.All(s => s <= long.MaxValue) ? s_own[0] : TableColumn<SweepRow>.Text("seed", r => r.Cell.Seed.ToString(CultureInfo.InvariantCulture));
        IEnumerable<Column> asked = Column.Asked.Where(column => sweep.Experiments.Any(e => e is not null && e.Records(column.Key)));
        // a sweep that compares one statistic of the nodes' models records all three
        IEnumerable<Column> ofNodes = Measure.All.OfType<NodeScore>()
            .Where(score => NodeScore.Together(score.Name).Contains(sweep.Measure?.Key)).Select(Column.Of).Except(asked);
        // an axis of an earlier release may have the name of a later column
        IEnumerable<TableColumn<SweepRow>> later = ofNodes.Select(OfMeasure).Concat(s_later.Skip(sweep.VariesNetwork ? 0 : 1))
            .ExceptBy(sweep.Axes.Select(axis => axis.Name), column => column.Name);
        return
        [
            .. Swept<SweepRow>(sweep.Axes, r => r.Cell.Values),
            seed,
            .. s_own.Skip(1),
            .. asked.Select(OfMeasure),
            .. HasSeconds(sweep) ? s_seconds : [],
            .. later,
        ];
    }

    /// <summary>Whether some runs predict the seconds of a cluster.</summary>
    public static bool HasSeconds(Sweep sweep) => sweep.Experiments.Any(e => e is { Links.PredictsSeconds: true });

    /// <summary>A column for everything that is swept, of numbers where all its values are.</summary>
    public static IEnumerable<TableColumn<TRow>> Swept<TRow>(IReadOnlyList<Axis> axes, Func<TRow, IReadOnlyList<AxisValue>> values) => axes.Select((axis, k) => axis.Numbers is null
        ? TableColumn<TRow>.Text(axis.Name, row => values(row)[k].Label)
        : TableColumn<TRow>.Number(axis.Name, row => double.Parse(values(row)[k].Label, CultureInfo.InvariantCulture)));

    private static TableColumn<SweepRow> OfMeasure(Column column) => Number(column.Name, r => r.Summary.MeasureOf(column.Name));

    private static TableColumn<SweepRow> Text(string name, Func<CellResult, string?> of) => TableColumn<SweepRow>.Text(name, r => r.Result is { } done ? of(done) : null);

    private static TableColumn<SweepRow> Count(string name, Func<CellResult, long?> of) => TableColumn<SweepRow>.Count(name, r => r.Result is { } done ? of(done) : null);

    private static TableColumn<SweepRow> Number(string name, Func<CellResult, double?> of) => TableColumn<SweepRow>.Number(name, r => r.Result is { } done ? of(done) : null);

    private static long? Whole(double? count) => count is { } known && double.IsFinite(known) ? (long)known : null;
}
