using CsCheck;
using Gossip.Core;
using Gossip.Methods.Online;

namespace Gossip.Online.Tests;

/// <summary>The learner with a radius and a step size for each coordinate, against its formulas and its bound.</summary>
public sealed class A_box_that_grows
{
    private static readonly GrowingMethod s_method = new() { Name = "sea-omd", Domain = new AllSpace() };

    [Fact]
    public void Takes_the_steps_of_its_formulas()
    {
        using GrowingLearner learner = (s_method with { FirstRadii = [2, 1] }).Start(2);
        // S = 9 + 9, so η = 1/√18, once for the gradient and once for the hint.
        learner.Learn(Padding.Copy([3.0, 0]));
        learner.Point[..2].ToArray().ShouldBe([-2 * 3 / Math.Sqrt(18), 0], 1e-15);
        // S = 9 + 9 + 16.
        learner.Learn(Padding.Copy([-1.0, 0]));
        learner.Point[0].ShouldBe(-3 / Math.Sqrt(18) + 2 / Math.Sqrt(34), 1e-15);
    }

    /// <summary>Gradients of any size and drift, some of which an adversary turns against the point just played.</summary>
    [Fact]
    public void Keeps_its_bound_for_any_gradients_and_any_comparator()
    {
        Gen<(double, int, bool)[]> rounds = Gen.Select(Gen.Double[-1, 1], Gen.Int[-3, 3], Gen.Bool).Array[1, 150];
        Gen<Optimism> optimism = Gen.OneOf(Gen.Const(Optimism.None), Gen.Const(Optimism.LastGradient), Gen.Const(Optimism.Average(0.8)));
        Gen.Select(rounds, optimism, Gen.Double[-2, 2], Gen.Double[-3, 3]).Sample(Holds, iter: 2000);

        static void Holds((double Value, int Exponent, bool IsHostile)[] rounds, Optimism optimism, double drift, double start)
        {
            using GrowingLearner learner = (s_method with { Optimism = optimism }).Start(1, [start]);
            (double paid, double sum) = (0, 0);
            foreach ((double value, int exponent, bool isHostile) in rounds)
            {
                double x = learner.Point[0];
                double g = isHostile ? Math.CopySign(value, x) * Math.Pow(10, exponent) : value + drift;
                (paid, sum) = (paid + g * x, sum + g);
                learner.Learn(Padding.Copy([g]));
                foreach (double u in (double[])[0, -1, 1, -1e6, 1e6])
                    (paid - sum * u).ShouldBeLessThanOrEqualTo(learner.Bound([u]));
            }
        }
    }

    [Fact]
    public void Reaches_a_point_a_million_radii_away_in_a_few_hundred_rounds()
    {
        using GrowingLearner learner = s_method.Start(1);
        for (int t = 0; t < 300; t++)
            learner.Learn(Padding.Copy([learner.Point[0] - 1e6]));
        learner.Point[0].ShouldBe(1e6, 1);
    }
}
