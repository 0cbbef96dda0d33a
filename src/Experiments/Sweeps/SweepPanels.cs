using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Sweeps;

/// <summary>The drawings of a sweep, for its page and for files.</summary>
internal sealed class SweepPanels(SweepReport report, PagePlan plan)
{
    private const int MostMaps = 6;

    /// <summary>How each combination went, against all that matters.</summary>
    public IEnumerable<Panel> Curves() =>
        from picture in plan.ShownPictures
        from against in plan.Against
        let shared = plan.SharesAxes ? plan.ShownPictures : [picture]
        select Drawn(
            new(
                Heading(picture, plan.Measure.Title),
                AxisName(against),
                plan.Measure.IsLog,
                [.. Series(picture, against, g => g.Bands)],
                EndOf([.. shared.SelectMany(Drawable)], against),
                [.. shared.SelectMany(each => Series(each, against, g => g.Bands))]
            )
        );

    /// <summary>How accurate the models of each combination became over time; nothing where that was not measured.</summary>
    public IEnumerable<Panel> Accuracies() => !report.Groups.Any(g => g.Accuracies.Count > 0) ? [] :
        from picture in plan.ShownPictures
        select Drawn(
            new(Heading(picture, "accuracy of the common model"), AxisName(Time), false, [.. Series(picture, Time, g => g.Accuracies)])
        );

    /// <summary>How the nodes' own models scored over time: their mean, in a band to the median and the worst.</summary>
    public IEnumerable<Panel> NodeScores() =>
        from score in report.Groups.SelectMany(g => g.NodeBands).Select(band => band.Score).Distinct()
        from picture in plan.ShownPictures
        let title = picture.Name.Length > 0 ? Picture.Short($"{score}: {picture.Name}") : $"{score} of the nodes' own models"
        let series = Series(picture, Time, g => g.NodeBands.FirstOrDefault(band => band.Score == score)?.Spread ?? [])
        select Drawn(new(title, AxisName(Time), false, [.. series]));

    /// <summary>What each combination took to the target, or where it ended. Networks stand in one picture.</summary>
    public IEnumerable<Panel> Bars()
    {
        IReadOnlyList<PagePlan.PictureOf> pictures = plan.ComparesNetworks ? [new("", report.Groups)] : plan.ShownPictures;
        return
            from picture in pictures
            from quantity in plan.Counted
            let panel = new BarPanel(
                Heading(picture, quantity?.Title ?? plan.Measure.Title),
                quantity is null ? plan.Measure.Title : AxisName(quantity),
                [.. BarsOf(picture, quantity)]
            )
            {
                Beside = plan.SharesAxes ? [.. pictures.SelectMany(each => BarsOf(each, quantity))] : [],
            }
            select new Panel(BarPanel.Width, panel.Height, panel.Description, panel.Draw());
    }

    /// <summary>The same over two axes.</summary>
    public IEnumerable<Panel> Maps()
    {
        IReadOnlyList<Axis> axes = report.Sweep.Axes;
        if (axes.Count(a => a.Values.Count > 1) < 2) yield break;
        (int down, int across) = PagePlan.MapAxes(axes);
        int[] others = [.. Enumerable.Range(0, axes.Count).Where(a => a != down && a != across)];
        foreach (IGrouping<string, SweepGroup> map in report.Groups.GroupBy(g => g.NameBy(axes, others)).Take(MostMaps))
            foreach (Quantity? quantity in plan.Counted)
            {
                string what = quantity is null ? plan.Measure.Title : $"{quantity.Title} to the target";
                HeatMap drawn = new(map.Key.Length > 0 ? Picture.Short($"{map.Key}: {what}", 90) : what, axes[down].Name, axes[across].Name,
                    [.. axes[down].Values.Select(v => v.Label)], [.. axes[across].Values.Select(v => v.Label)],
                    [.. axes[down].Values.Select(row => (IReadOnlyList<double>)[.. axes[across].Values.Select(column => map.First(g => g.Values[down] == row && g.Values[across] == column) is var found && plan.IsApart(found) ? double.NaN : quantity is null ? found.Final.Center : found.Needed[quantity.Name].Center)])]);
                yield return new(drawn.Width, drawn.Height, drawn.Description, drawn.Draw());
            }
    }

    /// <summary>The names of the curves with their styles.</summary>
    public IReadOnlyList<(string Name, string Style)> Legend() =>
        plan.Curves.Count < 2 ? [] : [.. plan.ShownCurves.Select((name, k) => (name, PagePlan.StyleOf(k)))];

    /// <summary>What an axis is called.</summary>
    public static string XName(Quantity quantity) => quantity.Name switch
    {
        "gradients" => "gradients, all nodes together",
        "exchanges" => "exchanges, all edges together",
        "simulated_time" => "simulated time, in gradients on a node of speed 1",
        _ => quantity.Title,
    };

    /// <summary>Where an axis should end so that runs that never reach their target do not squeeze those that do.</summary>
    public static double EndOf(IReadOnlyList<SweepGroup> groups, Quantity against) =>
        AxisEnd.Of([.. groups.Where(g => g.Bands.Count > 0).Select(g => (against.Of(g.Bands[^1].Point), 2 * g.Reached > g.Rows.Count))]);

    private static Quantity Time => Quantity.All.First(q => q.Name == "time");

    private string AxisName(Quantity quantity) => quantity == Time && plan.CountsRounds ? "rounds" : XName(quantity);

    private static Panel Drawn(BandPanel panel) => new(panel.Width, PlotPanel.Height, panel.Description, panel.Draw());

    private static string Heading(PagePlan.PictureOf picture, string otherwise) => Picture.Short(picture.Name.Length > 0 ? picture.Name : otherwise);

    /// <summary>A bar for every combination, the best first. The values of a numeric key keep their order.</summary>
    private IEnumerable<BarPanel.Bar> BarsOf(PagePlan.PictureOf picture, Quantity? quantity)
    {
        IReadOnlyList<Axis> axes = report.Sweep.Axes;
        IEnumerable<SweepGroup> groups = picture.Groups.Where(g => !plan.IsApart(g));
        bool keepsOrder = !plan.ComparesNetworks && plan.ByColour >= 0 && axes[plan.ByColour].Numbers is not null;
        if (plan.Ranking is { } ranking && !keepsOrder) groups = ranking.Order.Intersect(groups);
        int[] varied = [.. Enumerable.Range(0, axes.Count).Where(a => axes[a].Values.Count > 1)];
        return groups.Select(g => new BarPanel.Bar(
            plan.ComparesNetworks ? g.NameBy(axes, varied) : plan.NameOf(g),
            PagePlan.StyleOf(plan.Curves.Count > PagePlan.MostDrawn ? 0 : plan.CurveOf(g)),
            quantity is null ? g.Final : g.Needed[quantity.Name],
            Reached(g)));
    }

    private IEnumerable<SweepGroup> Drawable(PagePlan.PictureOf picture) => picture.Groups.Where(g => plan.CurveOf(g) >= 0 && !plan.IsApart(g));

    private IEnumerable<BandPanel.Series> Series(PagePlan.PictureOf picture, Quantity against, Func<SweepGroup, IReadOnlyList<QuantileBand>> bands) => Drawable(picture).Where(g => g.Measure is not null)
        .Select(g => new BandPanel.Series(plan.NameOf(g), PagePlan.StyleOf(plan.CurveOf(g)), [.. bands(g).Select(band => against.Of(band.Point))], [.. bands(g).Select(band => band.Value)]));

    private string Reached(SweepGroup g) => plan.HasTarget && g.Reached < g.Rows.Count ? $" ({g.Reached} of {g.Rows.Count} runs reached it)" : "";
}
