using System.Xml.Linq;
using Gossip.Experiments.Measures;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests.Report;

/// <summary>What a report draws of stages, absences and moves.</summary>
public sealed class Marks_on_curves
{
    private static readonly Columns s_columns = new(["time", "loss", "consensus_distance", "excess_loss"]);

    [Fact]
    public void The_consensus_is_one_line_although_stages_end_at_zero()
    {
        Row[] rows = Samples.Run(40);
        foreach ((int k, double rounding) in new[] { (10, 1e-33), (20, 0), (21, 1e-31), (39, 2e-31) })
            rows[k] = rows[k].With("consensus_distance", rounding);

        PlotPanel panel = ConvergencePlot.Panels(rows)[1];

        XElement line = Drawn(panel).Of("path", "consensus").Last();
        line.Attribute("d")!.Value.Count(step => step == 'M').ShouldBe(1);
        line.Points().Length.ShouldBe(36);
        panel.Y.ShouldBe(new LogAxis(-5, 0, EndsAtZero: false));
    }

    [Fact]
    public void Nodes_that_agree_for_good_are_drawn_at_zero()
    {
        Row[] rows = [.. Samples.Run(20).Select(row => row.Time < 10 ? row : row.With("consensus_distance", 0))];
        ConvergencePlot.Consensus(rows).Values.Skip(10).ShouldAllBe(distance => distance == 0);
    }

    [Fact]
    public void A_band_and_a_stage_lie_at_their_seconds()
    {
        double[] seconds = [0, 10, 20, 70, 80, 100];
        Row[] rows =
        [
            .. Enumerable.Range(0, 6).Select(k => s_columns.Row(("time", k), ("loss", 1.0 / (k + 1)), ("excess_loss", k < 4 ? 1 : 0.1))),
        ];

        RunFigures figures = LossPlot.Figures(rows, []).Timed(seconds, [new("<b> went: 40.0 s", 20, 60)]);

        XElement plot = Drawn(figures.Panels[0]);
        XElement band = plot.Of("rect", "band").ShouldHaveSingleItem();
        band.Number("x").ShouldBe(Tick("20"), 0.1);
        (band.Number("x") + band.Number("width")).ShouldBe(Tick("60"), 0.1);
        plot.Of("path", "stage").ShouldHaveSingleItem().Attribute("d")!.Value.ShouldStartWith($"M{Math.Round(Tick("80"))} ");
        plot.Descendants().ShouldContain(text => text.Value == "<b> went: 40.0 s");
        figures.Explanation.ShouldMatch("A tick .* stage.* A band ");

        double Tick(string label) => plot.Of("text", "tick").Single(tick => tick.Value == label).Number("x");
    }

    [Fact]
    public void Absences_that_overlap_are_one_band_and_later_ones_another()
    {
        AbsenceLog log = new(earlier: [30, 0, 0], earlierBands: [], start: 100);

        log.Take([30, 0, 0], excluded: [], now: 101);
        log.Take([30, 2, 0], excluded: [], now: 105);
        log.Take([30, 5, 1], excluded: [], now: 108);
        log.Take([30, 5, 1], excluded: [], now: 110);
        log.Take([34, 5, 9], excluded: [2], now: 120);

        log.Interruptions.ShouldBe([new("nodes 1-2 away for 5 s", 103, 108), new("node 0 away for 4 s", 116, 120)]);
    }

    [Fact]
    public void A_pause_whose_seconds_do_not_count_is_named_in_full_and_covers_no_training()
    {
        AbsenceLog log = new(earlier: [0], earlierBands: [], start: 7);
        log.Take([600], excluded: [], now: 8);
        log.Interruptions.ShouldBe([new Interruption("node 0 away for 600 s", 7, 8)]);
    }

    private static XElement Drawn(PlotPanel panel) => XDocument.Parse(ConvergencePlot.Svg([panel], "plot")).Root!;
}
