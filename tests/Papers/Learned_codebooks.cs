using Gossip.Core;
using Gossip.Runs.Running;

namespace Gossip.Papers.Tests;

public sealed class Learned_codebooks
{
    /// <summary>J. Max, "Quantizing for minimum distortion", 1960, table I.</summary>
    [Theory]
    [InlineData(1, 0.3634, 0.7980)]
    [InlineData(2, 0.1175, 1.510)]
    public void Are_the_best_levels_for_normal_numbers(int bits, double error, double top)
    {
        double[] w = Normal(40_000), sent = Sent(new(bits), w);
        sent.Distinct().Count().ShouldBe(1 << bits);
        sent.Max().ShouldBe(top, 0.03);
        Error(w, sent).ShouldBe(error, 0.005);
    }

    [Fact]
    public void Follow_the_scale_of_each_part()
    {
        double[] w = [.. Normal(8000).Select((value, k) => k < 4000 ? value : 1000 * value)];
        Error(w[..4000], Sent(new(2, Codebooks: 2), w)[..4000]).ShouldBe(0.1175, 0.01);
        Error(w[..4000], Sent(new(2), w)[..4000]).ShouldBeGreaterThan(0.9);
    }

    [Fact]
    public void Keep_a_message_with_no_more_values_than_levels() =>
        Sent(new(2), [3, -1, 3, 0.5, 1024, -1]).ShouldBe([3, -1, 3, 0.5, 1024, -1]);

    [Fact]
    public void Lead_near_the_optimum_with_the_bytes_of_levels_and_numbers()
    {
        using Bench bench = new($"problem: {{ data: {Repository.Data("linear_n16_s0")} }}\ngraph: ring:16\nstop: {{ error: 1e-4, time: 2000 }}");
        var summary = bench.Run("messages={ name: codebook, bits: 3 }");
        summary.Error.ShouldBeLessThan(1e-4);
        summary.BytesSent.ShouldBe(summary.Communications * 2 * (8 * 4 + (3 * summary.Dimension + 7) / 8));
        foreach (int bits in (int[])[3, 8])
        {
            using var setup = Setup.Of(bench.Read($"messages={{ name: codebook, bits: {bits} }}"));
            setup.Warnings.Any(note => note.Contains("as they are", StringComparison.Ordinal)).ShouldBe(bits == 8);
        }
    }

    private static double[] Normal(int d)
    {
        Draws draws = new CounterStream(1).From();
        return [.. Enumerable.Range(0, d).Select(_ => draws.Normal())];
    }

    private static double[] Sent(Codebook codebook, double[] w)
    {
        (double[] sent, Draws draws) = ([.. w], default);
        codebook.Apply(sent, ref draws);
        return sent;
    }

    private static double Error(double[] w, double[] sent) => w.Zip(sent, (a, b) => (a - b) * (a - b)).Sum() / w.Sum(a => a * a);
}
