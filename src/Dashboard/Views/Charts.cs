using Gossip.Experiments.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;

namespace Gossip.Dashboard.Views;

/// <summary>What is drawn of measurements with given columns. Curves without numbers are left out by who draws them.</summary>
internal static class Charts
{
    /// <summary>The column with a cluster's seconds. Its curves are drawn against these, since its time may stand still.</summary>
    public const string Seconds = "seconds";

    /// <summary>Stands in for the error, where nobody knows the optimum.</summary>
    private static readonly Series s_gradient = new("gradient_norm", "gradient norm", "error");

    private static readonly Chart[] OfRuns =
    [
        new("Convergence", "time", "time", true,
            [new("relative_squared_distance", "error", "error"), new("bound", "proven bound", "bound"), new("suboptimality", "suboptimality", "suboptimality"), new("consensus_distance", "consensus distance", "consensus")]),
        new("Regret", "time", "time", false, [new("regret", "regret", "error"), new("regret_without_gossip", "without gossip", "bound"), new("dynamic_regret", "dynamic regret", "suboptimality")]),
        new("Loss", "time", "time", false, [new("loss", "loss", "error"), new("test_loss", "on the test set", "suboptimality"), new("training_loss", "of the batches", "consensus")]),
        new(
            "Accuracy",
            "time",
            "time",
            false,
            [new("accuracy", "node-weighted accuracy", "error"), new("test_accuracy", "on the test set", "suboptimality")]
        ),
        new("Rounds", "time", "time", false, [new("rounds", "rounds", "error"), new("updates", "updates", "suboptimality")]),
    ];

    private static readonly Chart[] OfLearners =
    [
        new("Regret", "round", "rounds", false,
            [new("regret", "regret", "error"), new("regret_hindsight", "in hindsight", "consensus"), new("dynamic_regret", "dynamic regret", "suboptimality"), new("bound", "proven bound", "bound")]),
        new("Loss", "round", "rounds", false, [new("loss", "loss", "error"), new("recent_loss", "recent loss", "suboptimality")]),
    ];

    private static readonly Chart s_ofFits = new("Convergence", "time", "pass", true,
        [new("optimum_distance", "standard errors to the optimum", "error"), new(Columns.ExcessLoss, "relative excess loss", "error")]);

    /// <summary>The columns with tiles, before and behind those that somebody has asked for.</summary>
    private static readonly string[] s_scores =
        [Columns.Passes, "relative_squared_distance", "optimum_distance", "loss", "training_loss", "accuracy", "test_accuracy", "regret"];

    private static readonly string[] s_counts = ["consensus_distance", "rounds", "round", "time", "gradients", "exchanges"];

    /// <summary>Those that some of the columns are for.</summary>
    public static IReadOnlyList<Chart> Of(IReadOnlyCollection<string> columns)
    {
        Chart[] usual = columns.Contains("round") ? OfLearners : [.. OfRuns];
        if (columns.Contains(Columns.Passes))
            usual = [s_ofFits, .. usual.Skip(1).Select(chart => chart with { AcrossName = s_ofFits.AcrossName })];
        else if (usual != OfLearners && !columns.Contains("relative_squared_distance"))
            usual[0] = usual[0] with { Series = [s_gradient, .. usual[0].Series] };
        // what somebody asked to be measured
        IEnumerable<Chart> asked = Column.Asked.ExceptBy(usual[0].Series.Select(series => series.Column), column => column.Name)
            .Select(column => new Chart(column.Heading, "time", "time", column.IsLog, [new(column.Name, column.Title, "error")]));
        return
        [
            .. from chart in usual.Concat(asked)
            let series = chart.Series.Where(each => columns.Contains(each.Column)).Select(Named).ToArray()
            where columns.Contains(chart.Across) && series.Length > 0
            let drawn = chart with { Series = series }
            select chart.Across == "time" && columns.Contains(Seconds) ? drawn with { Across = Seconds, AcrossName = Seconds } : drawn,
        ];

        Series Named(Series series) =>
            IsOfTraining(series.Column, columns) ? series with { Name = TitleOf(series.Column, columns) } : series;
    }

    /// <summary>The tiles of a measurement or of a result, in a run with some columns.</summary>
    public static IEnumerable<Tile> TilesOf(IReadOnlyDictionary<string, double> figures, IReadOnlyCollection<string> columns)
    {
        string[] all = [.. columns.Union(figures.Keys)];
        IEnumerable<string> names = s_scores.Union(Column.Asked.Select(column => column.Name).Intersect(columns)).Union(s_counts);
        return
            from name in names
            where double.IsFinite(figures.GetValueOrDefault(name, double.NaN))
            where name != "time" || !all.Intersect([Columns.Passes, "round"]).Any()
            where name != "round" || !figures.ContainsKey("rounds")
            let column = Column.Of(name)
            let value = column.IsCount ? Display.Count((long)figures[name]) : Display.Number(figures[name])
            let label = name == "training_loss" ? "batch loss" : TitleOf(name, all)
            select new Tile(column.Title, value, NoteOn(name)) { Label = label };

        string NoteOn(string name) => name switch
        {
            "relative_squared_distance" => "to the participants' optimum, relative to the start",
            "optimum_distance" => "in standard errors",
            "training_loss" => "the mean of the last batches",
            "consensus_distance" => "the nodes' mean squared distance to their mean",
            "rounds" when figures.TryGetValue("updates", out double updates) => $"of {Display.Count((long)updates)} updates",
            "time" => "1 is one expected gradient per node",
            _ => "",
        };
    }

    /// <summary>The name of a column for people. A score says which rows it is of.</summary>
    public static string TitleOf(string column, IReadOnlyCollection<string> columns) =>
        !IsOfTraining(column, columns) ? Column.Of(column).Title
        : column == "accuracy" && !columns.Contains(Columns.Passes) ? "node-weighted training accuracy"
        : $"training {Column.Of(column).Title}";

    private static bool IsOfTraining(string column, IReadOnlyCollection<string> columns) =>
        column is "loss" or "accuracy" or "r2" && Columns.ScoreTrainingRows(columns);
}
