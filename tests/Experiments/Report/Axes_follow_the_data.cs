using System.Globalization;
using System.Xml.Linq;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Drawing;
using Gossip.Runs.Families.Online;

namespace Gossip.Experiments.Tests.Report;

public sealed class Axes_follow_the_data
{
    [Theory]
    [InlineData(-1, -5, -40)]
    [InlineData(3, 0, -7)]
    [InlineData(-0.01, 0, 0.02)]
    [InlineData(1, 1e-3, 0)]
    [InlineData(0, 0, 0)]
    public void So_that_every_value_has_a_place_of_its_own(double first, double second, double third)
    {
        double[] values = [first, second, third], places = [.. values.Select(IAxis.Covering(values, []).Position)];
        places.ShouldAllBe(place => place >= 0 && place <= 1);
        for (int i = 0; i < 3; i++)
            for (int j = 0; j < 3; j++) places[i].CompareTo(places[j]).ShouldBe(values[i].CompareTo(values[j]));
    }

    [Fact]
    public void Of_a_learner_that_did_better_than_any_fixed_point()
    {
        Columns columns = new(["round", "loss", "regret", "dynamic_regret", "bound"]);
        Row[] points = [.. Enumerable.Range(0, 20).Select(t => columns.Row(("round", t), ("loss", 0.5), ("regret", -t), ("dynamic_regret", -2 * t), ("bound", 1000 + t)))];
        XElement regret = XElement.Parse($"<g>{LearnerReport.Figures(points).Panels[0].Draw()}</g>");
        double[] heights = [.. regret.Descendants("path").Single(path => path.Attribute("class")!.Value == "curve error" && path.Attribute("d")!.Value.Length > 30)
            .Attribute("d")!.Value.Split('L', 'M').Skip(1).Select(point => double.Parse(point.Split(' ')[1], CultureInfo.InvariantCulture))];
        heights.ShouldBe(heights.Order());
        heights.Distinct().Count().ShouldBe(heights.Length);
    }

    [Fact]
    public void Of_bars_that_end_below_zero()
    {
        BarPanel panel = new("regret", "regret", [new("a", "c0", new(-30, -35, -25), ""), new("b", "c1", new(10, 8, 12), "")]);
        (double X, double Width)[] bars = [.. XElement.Parse($"<g>{panel.Draw()}</g>").Descendants("rect").Select(bar => (Number(bar, "x"), Number(bar, "width")))];
        bars[0].Width.ShouldBe(3 * bars[1].Width, 0.5);
        (bars[0].X + bars[0].Width).ShouldBe(bars[1].X, 0.2);

        static double Number(XElement bar, string name) => double.Parse(bar.Attribute(name)!.Value, CultureInfo.InvariantCulture);
    }
}
