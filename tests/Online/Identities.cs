using Gossip.Methods.Online;
using Gossip.Nodes.Engines.Online;
using Gossip.Objectives.Streams;

namespace Gossip.Online.Tests;

public sealed class Identities
{
    private static readonly Case s_case = new(SyntheticLoss.Quadratic, DriftModel.Shift(4), 0.7, 200);

    [Fact]
    public void Without_hints_mirror_descent_is_gradient_descent_to_the_last_bit()
    {
        using OnlineRun plain = s_case.Finished(Sea.Descent(Case.Ball, 2, 2.2));
        double[] x = new double[8], g = new double[8];
        using SyntheticStream stream = s_case.Stream;
        for (int t = 1; stream.Next(); t++)
        {
            stream.Gradient(x, g);
            for (int k = 0; k < 5; k++) x[k] = Math.FusedMultiplyAdd(-(2 / 2.2 / Math.Sqrt(t)), g[k], x[k]);
            Case.Ball.Project(x, 5);
        }
        plain.Learner.Point.ToArray().ShouldBe(x);
    }

    [Fact]
    public void A_hint_that_is_the_gradient_itself_leaves_only_the_distance_to_pay_for()
    {
        const double Step = 0.05;
        using Learner learner = new LearnerMethod { Name = "told", Domain = Case.Ball, Steps = new ConstantStep(Step) }.Start(5);
        using SyntheticStream stream = (s_case with { Loss = SyntheticLoss.Linear }).Stream;
        double[] g = new double[8], sum = new double[8], u = new double[8];
        double along = 0;
        while (stream.Next())
        {
            stream.Gradient(learner.Point, g);
            learner.Hint(g);
            for (int k = 0; k < 5; k++)
            {
                along += g[k] * learner.Point[k];
                sum[k] += g[k];
            }
            learner.Learn(g);
        }
        Case.Ball.Minimise(sum, u, 5);
        double regret = along - sum.Zip(u, (a, b) => a * b).Sum();
        regret.ShouldBeLessThanOrEqualTo(1 / (2 * Step) * 1 + 1e-9);
    }

    /// <summary>The gradient at the hidden iterate instead of the last one is the same where gradients do not depend on the point.</summary>
    [Fact]
    public void The_middle_gradient_of_linear_losses_is_the_last_gradient()
    {
        Case linear = s_case with { Loss = SyntheticLoss.Linear };
        LearnerMethod method = Sea.Convex(Case.Ball, 2, linear.G, 0);
        using Learner last = method.Start(5), middle = (method with { Optimism = Optimism.None }).Start(5);
        using SyntheticStream stream = linear.Stream;
        double[] g = new double[8];
        while (stream.Next())
        {
            middle.Point.ToArray().ShouldBe(last.Point.ToArray());
            stream.Gradient(last.Point, g);
            last.Learn(g);
            middle.Learn(g);
            stream.Gradient(middle.Anchored, g);
            middle.Hint(g);
        }
    }

    [Fact]
    public void Scaling_all_gradients_and_their_bound_changes_no_point()
    {
        using Learner one = Sea.Convex(Case.Ball, 2, 1.5, 0).Start(5), scaled = Sea.Convex(Case.Ball, 2, 8 * 1.5, 0).Start(5);
        using SyntheticStream stream = (s_case with { Loss = SyntheticLoss.Linear }).Stream;
        double[] g = new double[8];
        while (stream.Next())
        {
            stream.Gradient(one.Point, g);
            one.Learn(g);
            for (int k = 0; k < 5; k++) g[k] *= 8;
            scaled.Learn(g);
            for (int k = 0; k < 5; k++) scaled.Point[k].ShouldBe(one.Point[k], 1e-14);
        }
    }

    [Fact]
    public void The_mean_anchor_is_the_exact_leader()
    {
        const double λ = 1;
        using Learner learner = Sea.LeaderOfCurved(Case.Ball, λ).Start(5);
        using SyntheticStream stream = s_case.Stream;
        double[] g = new double[8], sum = new double[8], hint = new double[8];
        for (int t = 1; stream.Next(); t++)
        {
            if (t > 1)
            {
                double[] x = [.. sum.Zip(hint, (s, m) => (s - m) / (λ * (t - 1)))];
                Case.Ball.Project(x, 5);
                for (int k = 0; k < 5; k++) learner.Point[k].ShouldBe(x[k], 1e-12);
            }
            stream.Gradient(learner.Point, g);
            for (int k = 0; k < 5; k++) sum[k] += λ * learner.Point[k] - g[k];
            g.CopyTo(hint, 0);
            learner.Learn(g);
        }
    }

    [Fact]
    public void The_best_point_found_by_looking_again_is_the_one_in_closed_form()
    {
        using SyntheticStream stream = s_case.Stream;
        double[] found = BestPoint.Of(stream, Case.Ball, 1, 200)!;
        using OnlineRun run = new(stream, Sea.Descent(Case.Ball, 2, 2.2).Start(5), new(Case.Ball, 5, new(found, [], 200)));
        run.Advance(200);
        run.Meter.Regret.ShouldBe(run.Meter.HindsightRegret(isLinear: false), 1e-9);
    }
}
