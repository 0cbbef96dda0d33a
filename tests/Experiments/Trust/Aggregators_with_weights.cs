using Gossip.Core;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Methods.Trust;
using Gossip.Methods.Trust.Aggregators;

namespace Gossip.Experiments.Tests;

/// <summary>Seven clients with 1 to 7 rows. All rows of client i say that the intercept is i + 1, so the mean of all rows is 5.</summary>
public sealed class Aggregators_with_weights : IDisposable
{
    private static readonly Aggregator[] s_rules =
    [
        new Median { Liars = 2 },
        new TrimmedMean { Liars = 2 },
        new TrimmedMean { Liars = 2, NearestNeighbourMixing = true },
        new GeometricMedian { Liars = 2 },
        new CentredClipping { Liars = 2, Clip = 3 },
        new Krum { Liars = 2 },
        new MultiKrum { Liars = 2 },
    ];

    private readonly Bench _bench = new(
        "{ problem: { loss: least-squares, data: sites }, clients: { weights: samples }, method: fedavg, stop: { time: 400 }, record: { every: 400, state: true } }"
    );

    public Aggregators_with_weights()
    {
        for (int rows = 1; rows <= 7; rows++)
            _bench.Write($"sites/{rows}.csv", $"one,y\n{string.Concat(Enumerable.Repeat($"1,{rows}\n", rows))}");
    }

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("kind: trimmed, liars: 0", 5)]
    [InlineData("kind: centred, liars: 0, clip: 100", 5)]
    [InlineData("kind: multi-krum, liars: 0", 5)]
    // the 14th and 15th of 28 rows
    [InlineData("kind: median, liars: 1", 5)]
    [InlineData("kind: geometric, liars: 1", 5)]
    // without the 7 least and the 7 greatest rows, there remain 3 × 4, 5 × 5 and 6 × 6
    [InlineData("kind: trimmed, liars: 1", 73.0 / 14)]
    // weights are cut at 3, where two have a third of 1 + 2 + 5 × 3; clients 4 and 5 remain
    [InlineData("kind: trimmed, liars: 2", 4.5)]
    public void End_at_the_statistic_of_the_pooled_rows(string rule, double expected)
    {
        _bench.Run($"method.aggregator={{ {rule} }}");

        _bench.Estimates().Single().ShouldBe([expected], 1e-7);
        File.ReadAllText(_bench["out/report.html"]).Contains("cuts the largest weights").ShouldBe(rule.Contains("liars: 2"));
    }

    [Fact]
    public void Count_a_weight_as_that_many_equal_updates() => Effort.Seeds(300, seed =>
        {
            Dice dice = new((int)seed);
            double[][] updates = [.. Enumerable.Range(0, 7).Select(_ => Padding.Copy([dice.Normal(), dice.Normal(), dice.Normal()]))];
            double[] weights = [.. updates.Select(_ => (double)dice.Between(2, 4))];
            // a total that is odd has one median, whatever the rounding
            weights[0] += 1 - weights.Sum() % 2;
            double[][] repeated = [.. updates.SelectMany((update, i) => Enumerable.Repeat(update, (int)weights[i]))];
            (Aggregator Weighted, Aggregator Plain)[] rules =
            [
                (new Median { Liars = 1 }, new Median { Liars = 1 }),
                (new GeometricMedian { Liars = 1 }, new GeometricMedian { Liars = 1 }),
                (new CentredClipping { Liars = 1, Clip = 1 }, new CentredClipping { Liars = 1, Clip = 1 }),
                (new TrimmedMean { Liars = 1 }, new TrimmedMean { Liars = (int)weights.Max() }),
            ];
            foreach ((Aggregator weighted, Aggregator plain) in rules)
                Fold(weighted, updates, weights).ShouldBe(Fold(plain, repeated, null), 1e-6);
        });

    [Fact]
    public void Withstand_liars_that_claim_any_weight() => Effort.Seeds(300, seed =>
        {
            Dice dice = new((int)seed);
            double[][] honest = [.. Enumerable.Range(0, 5).Select(_ => Padding.Copy([Math.Tanh(dice.Normal())]))];
            double[][] updates = [.. honest, Padding.Copy([1e100]), Padding.Copy([1e100])];
            double[] weights = [.. honest.Select(_ => dice.Scale(1, 100)), dice.Scale(1, 1e9), dice.Scale(1, 1e9)];
            foreach (Aggregator rule in s_rules)
                Math.Abs(Fold(rule, updates, weights)[0]).ShouldBeLessThan(3, $"{rule}");
        });

    private static double[] Fold(Aggregator rule, double[][] vectors, double[]? weights)
    {
        Updates updates = new(vectors.SelectMany(vector => vector).ToArray(), Padding.Lanes);
        if (weights is not null)
            updates.Weigh([.. Enumerable.Range(0, weights.Length)], weights, rule.Liars);
        double[] result = new double[Padding.Lanes];
        rule.Apply(updates, result);
        return result;
    }
}
