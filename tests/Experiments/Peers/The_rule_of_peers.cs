using Gossip.Core;
using Gossip.Peers;

namespace Gossip.Experiments.Tests.Peers;

public class The_rule_of_peers
{
    private const int Count = 1000;

    private static readonly CounterStream s_random = new(1, RandomStreamId.Test);

    [Fact]
    public void Finds_a_difference_within_one_step_of_the_grid_and_without_bias()
    {
        float[] mine = Numbers(0, 1);
        float[] theirs = [.. mine.Zip(Numbers(1, 0.002f), (s, noise) => s + noise)];
        double[] mean = new double[Count];
        for (int seed = 0; seed < 2000; seed++)
        {
            float[] w = Difference(mine, theirs, (long)s_random.Bits(seed));
            w.Select((each, k) => Math.Abs(each - (mine[k] - theirs[k]))).Max().ShouldBeLessThanOrEqualTo(1f / 127);
            for (int k = 0; k < Count; k++)
                mean[k] += w[k] / 2000.0;
        }
        // A single difference deviates by at most h/2, and the mean of 2000 by 1/45 of that.
        mean.Select((each, k) => Math.Abs(each - (mine[k] - theirs[k]))).Max().ShouldBeLessThan(5 * 0.5 / 127 / 45);
    }

    [Fact]
    public void Finds_no_difference_between_equal_weights_or_on_a_grid_of_zeros()
    {
        Difference(Numbers(0, 1), Numbers(0, 1), 7).ShouldAllBe(w => w == 0);
        Difference(new float[Count], Numbers(0, 1), 7).ShouldAllBe(w => w == 0);
    }

    [Fact]
    public void Moves_towards_a_peer_that_is_far_off_the_grid() =>
        Difference([.. Enumerable.Repeat(1e-20f, Count)], [.. Enumerable.Repeat(1e30f, Count)], 7).ShouldAllBe(w => w < 0 && w > -2e-20);

    [Fact]
    public void Corrects_the_weights_as_its_formulas_say()
    {
        TrailingAverage trail = new(1);
        double[]? z = null;
        for (int exchange = 0; exchange < 3; exchange++)
        {
            (float[] s, float[] theirs) = (Numbers(exchange, 1), Numbers(10 + exchange, 0.3f));
            float[] w = Difference(s, theirs, 7);
            z ??= [.. s.Select(each => (double)each)];
            float[] correction = [.. s];
            trail.Correct(0, correction, Answer(s, theirs, 7), -0.5f);
            for (int k = 0; k < Count; k++)
            {
                double m = s[k] - w[k] / 2.0;
                double d = 0.1 * (m - z[k]);
                z[k] += d;
                ((double)correction[k]).ShouldBe(m - s[k] + 0.5 * d, 1e-6);
            }
        }
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2500, 7)]
    [InlineData(124_439_808, 3_000_001)]
    [InlineData(7_000_000_001, 0)]
    public void Cuts_a_model_into_fragments_without_gaps(long weights, long statistics)
    {
        Fragments fragments = new(weights, statistics);
        long next = 0;
        for (int k = 0; k < fragments.Count; k++)
        {
            fragments[k].Offset.ShouldBe(k == fragments.Mixed ? weights : next);
            fragments[k].Count.ShouldBeInRange(1, Fragments.Longest);
            next += fragments[k].Count;
        }
        next.ShouldBe(weights + statistics);
    }

    private static float[] Numbers(int which, float size) =>
        [.. Enumerable.Range(0, Count).Select(k => size * (float)(2 * s_random.Uniform(10_000 + which * Count + k) - 1))];

    private static byte[] Answer(float[] mine, float[] theirs, long seed)
    {
        byte[] code = new byte[GridCode.Bytes(Count)];
        GridCode.TryOffer(mine, seed, code).ShouldBeTrue();
        GridCode.TryAnswer(theirs, seed, code).ShouldBeTrue();
        return code;
    }

    private static float[] Difference(float[] mine, float[] theirs, long seed)
    {
        byte[] answer = Answer(mine, theirs, seed);
        float[] w = new float[GridCode.Blocks(Count) * GridCode.Block];
        for (int b = 0; b < GridCode.Blocks(Count); b++)
            GridCode.Decode(answer, Count, b, w.AsSpan(b * GridCode.Block, GridCode.Block));
        return w[..Count];
    }
}
