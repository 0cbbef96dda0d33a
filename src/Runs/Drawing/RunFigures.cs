using Gossip.Experiments.Measures;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Drawing;

/// <summary>What is drawn and tabled of a run's measurements.</summary>
/// <param name="Points">The measurements.</param>
internal sealed record RunFigures(IReadOnlyList<Row> Points)
{
    /// <summary>The largest figures, at the top.</summary>
    public required IReadOnlyList<ReportEntry> Tiles { get; init; }

    /// <summary>The heading over the plots.</summary>
    public required string Heading { get; init; }

    /// <summary>How to read the plots.</summary>
    public required string Explanation { get; init; }

    /// <summary>The plots; those without a single point are left out, unless all are.</summary>
    public required IReadOnlyList<PlotPanel> Panels
    {
        get;
        init => field = value.Any(panel => panel.HasPoints) ? [.. value.Where(panel => panel.HasPoints)] : value;
    }

    /// <summary>Heads and columns of the table of numbers.</summary>
    public required IReadOnlyList<(string Head, string Column)> Table { get; init; }

    /// <summary>The same with what somebody asked to be measured, and with the test set: a tile, a plot and a column for each that is not there already.</summary>
    public RunFigures With(IReadOnlyList<Measure> measures)
    {
        Column[] more =
        [
            .. measures.Select(Column.Of).Concat([Column.Of("test_loss"), Column.Of("test_accuracy")])
                .Where(column => Table.All(there => there.Column != column.Name) && Points.Any(point => double.IsFinite(point[column.Name]))),
        ];
        IGrouping<string, NodeScore>[] bands =
            [.. measures.OfType<NodeScore>().Where(each => more.Contains(Column.Of(each))).GroupBy(each => each.Score)];
        return more.Length == 0 ? this : this with
        {
            Explanation = Explanation + (bands.Length == 0 ? ""
                : " Each node's own model is scored on the test set if there is one, otherwise on the rows of all nodes."
                    + " The other losses and accuracies belong to the mean of the models."),
            Tiles = [.. Tiles, .. more.Where(column => Tiles.All(tile => tile.Label != column.Title)).Select(column => new ReportEntry(column.Title, Display.Number(Points[^1][column.Name])))],
            Panels = [.. Panels, .. bands.Select(Plot), .. more.Except(bands.SelectMany(band => band).Select(Column.Of)).Select(Plot)],
            Table = [.. Table, .. more.Select(column => (column.Title, column.Name))],
        };
    }

    /// <summary>
    /// The same figures with stages marked, and with seconds in the place of the run's time, if those of all measurements are known. That
    /// time stands still during an interruption, so what the other nodes gain meanwhile would seem to cost nothing.
    /// </summary>
    public RunFigures Timed(IReadOnlyList<double> seconds, IReadOnlyList<Interruption> interruptions)
    {
        double[] time = Points.Of("time"), excess = Points.Of(Columns.ExcessLoss);
        bool hasSeconds = seconds.Count == Points.Count && seconds.All(double.IsFinite);
        // Adaptive constants estimate the excess loss once for each stage, and 1 means that a node has no estimate.
        int[] stages = [.. Enumerable.Range(0, Points.Count).Skip(1).Where(k => excess[k] < 1 && Math.Abs(excess[k] - excess[k - 1]) > 0)];
        if (!Panels.Any(IsOverTime)) return this;
        return this with
        {
            Panels = [.. Panels.Select(panel => IsOverTime(panel) ? Redrawn(panel) : panel)],
            Explanation = Explanation
                + (stages.Length == 0 ? "" : " A tick above the axis marks a new stage, which all nodes begin from one model.")
                + (hasSeconds && interruptions.Count > 0 ? " A band marks the seconds in which nodes were away or moved." : ""),
        };

        bool IsOverTime(PlotPanel panel) => panel.X.SequenceEqual(time);

        PlotPanel Redrawn(PlotPanel panel) => !hasSeconds ? panel with { Stages = stages } : panel with
        {
            Title = panel.Title.Replace("against time", "against seconds", StringComparison.Ordinal),
            XName = "seconds",
            X = seconds,
            Stages = stages,
            Interruptions = interruptions,
        };
    }

    /// <summary>The same figures, with another title for the plots and the numbers of a column.</summary>
    public RunFigures Retitled(string name, string title)
    {
        Column usual = Column.Of(name);
        return this with
        {
            Panels = [.. Panels.Select(Renamed)],
            Table = [.. Table.Select(cell => cell.Column == name && cell.Head == usual.Title ? (title, name) : cell)],
        };

        PlotPanel Renamed(PlotPanel panel) => panel with
        {
            Title = panel.Title == usual.Heading ? (usual with { Title = title }).Heading : panel.Title,
            Curves = [.. panel.Curves.Select(curve => curve.Name == usual.Title ? curve with { Name = title } : curve)],
        };
    }

    /// <summary>The statistics of one score of the nodes' models, with the band between them.</summary>
    private PlotPanel Plot(IGrouping<string, NodeScore> band)
    {
        string[] styles = ["error", "suboptimality", "consensus"];
        Curve[] curves = [.. band.OrderBy(each => each.Statistic, StringComparer.Ordinal)
            .Zip(styles, (each, style) => new Curve(each.Statistic, style, Points.Of(Column.Of(each).Name)))];
        IEnumerable<double> values = curves.SelectMany(curve => curve.Values);
        IAxis y = band.First().Kind == MeasureKind.Quality ? ValueAxis.Covering(values) : IAxis.Covering(values, []);
        return new($"{Column.Of(band.Key).Heading} of the nodes' own models", Panels[0].XName, Panels[0].X, curves, y) { Band = curves };
    }

    private PlotPanel Plot(Column column)
    {
        Curve curve = new(column.Title, "error", Points.Of(column.Name));
        return new(column.Heading, Panels[0].XName, Panels[0].X, [curve], column.Kind is MeasureKind.Quality or MeasureKind.Budget ? ValueAxis.Covering(curve.Values) : IAxis.Covering(curve.Values, []));
    }
}
