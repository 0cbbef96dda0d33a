using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Papers.Tests;

public sealed class A_policy_in_a_corridor
{
    private const int Episodes = 200_000;

    private static readonly double[] s_x = Padding.Copy([0.5, -0.3, 0.2, 0.8, -0.1]);
    private static readonly IFiniteSum s_corridor = RowsLoss
        .Named("corridor")
        .Of(new("", ["a", "b", "c", "d", "e"], [0.1, 0, 0, 0, 1], [0.1]), 0, 1);

    private readonly Minibatch _episodes = new(s_corridor, Episodes, new(7));

    /// <summary>The number is from a backward recursion in numpy.</summary>
    [Fact]
    public void Has_the_expected_return_of_numpy() => s_corridor.Value(s_x).ShouldBe(-2.732397446039875, 1e-12);

    [Fact]
    public void Has_the_slopes_of_its_return_as_its_gradient_and_as_the_mean_of_its_episodes()
    {
        double[] slopes = [.. s_x.Select((_, k) => (s_corridor.Value(Moved(k, 1e-5)) - s_corridor.Value(Moved(k, -1e-5))) / 2e-5)];

        Gradient(s_corridor, s_x).ShouldBe(slopes, 1e-8);
        Gradient(_episodes, s_x).ShouldBe(slopes, 0.02);
    }

    /// <summary>At draw 0, HARPG takes its product in the middle of the last step.</summary>
    [Fact]
    public void Gives_harpg_the_change_of_its_gradient_as_the_mean_product()
    {
        const double Step = 0.01;
        double[] before = Gradient(s_corridor, Moved(0, -Step));
        double[] rows = [.. new double[8], Step, .. new double[15]];

        new Harpg().Direction(new(_episodes, Draw: 0, Number: 2, Rate: 1), s_x, new double[8], rows);

        rows[..8].ShouldBe([.. Gradient(s_corridor, s_x).Zip(before, (now, then) => now - then)], 0.02 * Step);
    }

    private static double[] Moved(int cell, double by) => [.. s_x.Select((logit, k) => k == cell ? logit + by : logit)];

    private static double[] Gradient(IObjective objective, double[] x)
    {
        double[] gradient = new double[x.Length];
        objective.Gradient(x, 0, gradient);
        return gradient;
    }
}
