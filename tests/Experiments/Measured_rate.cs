using Gossip.Experiments.Measures;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Tests;

public sealed class Measured_rate
{
    [Fact]
    public void Of_an_exponential_is_its_exponent_whether_or_not_it_ends_in_a_floor()
    {
        Slope.Of([.. Enumerable.Range(0, 200).Select(t => At(t, Math.Exp(-0.07 * t)))])!.Value.ShouldBe(0.07, 1e-12);
        // a rise at first, then the fall, then a floor: the rate is that of the fall
        Row[] points = [.. Enumerable.Range(0, 600).Select(t => At(t, 1e-8 + Math.Exp(-0.07 * t) * (t < 50 ? t + 1 : 50)))];
        Slope.Of(points)!.Value.ShouldBe(0.07, 1e-3);
        Slope.Of([.. Enumerable.Range(0, 4000).Select(k => At(10 * k, 1e-23 + Math.Exp(-0.7 * k)))])!.Value.ShouldBe(0.07, 1e-3);
    }

    [Fact]
    public void Of_too_few_points_is_not_told() => Slope.Of([At(0, 1), At(1, 0.1), At(2, 0.01)]).ShouldBeNull();

    private static readonly Columns s_columns = new(["time", "relative_squared_distance"]);

    private static Row At(double time, double error) => s_columns.Row(("time", time), ("relative_squared_distance", error));
}
