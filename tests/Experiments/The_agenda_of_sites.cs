using Gossip.Hosting.Members;

namespace Gossip.Experiments.Tests;

/// <summary>Three sites send 100 bytes in a unit of time, of which measurements could take hardly any.</summary>
public class The_agenda_of_sites
{
    [Theory]
    [InlineData(0.5, 104), InlineData(0.001, 110)]
    public void Measures_a_small_model_within_two_seconds_and_a_tenth_of_the_time(double unit, double expected) =>
        AfterTime100(bytes: 800, unit).ShouldBe(expected, 1e-9);

    [Fact]
    public void Keeps_a_large_model_within_its_share_of_the_bytes() => AfterTime100(bytes: 80_000, unit: 0.5).ShouldBeGreaterThan(80_000);

    /// <summary>Seven measurements along two edges take 7 · 2 · 24 MB, which is a hundredth of 336 million units' bytes.</summary>
    [Fact]
    public void Gives_millions_of_numbers_a_hundredth_of_the_bytes() => AfterTime100(bytes: 24e6, unit: 0.5).ShouldBe(336e6, 1e5);

    private static double AfterTime100(double bytes, double unit)
    {
        Experiment experiment = Experiment.Parse(Paper.Of("problem: { data: rows.csv, loss: logistic }\ngraph: ring:3"), "run.yaml");
        NamedSums maxima = new();
        maxima.Add("unit", unit);
        maxima.Add("measuring", 0);
        RunCounts counts = new(Gradients: 300, Exchanges: 100, Bytes: 10_000, SumBytes: 0);
        return new MemberAgenda(experiment, edges: 2, bytes).NextMeasurement(
            last: 100,
            measurements: 5,
            time: 100,
            counts,
            new(counts, maxima)
        );
    }
}
