using CsCheck;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;
using Gossip.Nodes.Engines.Online;
using Gossip.Objectives.Streams;

namespace Gossip.Online.Tests;

/// <summary>
/// What is proven holds on random streams of every regime, and the path-wise inequality on every sequence of gradients whatever.
/// GOSSIP_STREAMS says how many streams; counterexamples are shrunk.
/// </summary>
public sealed class Bounds_hold
{
    private static readonly long s_streams = long.TryParse(Environment.GetEnvironmentVariable("GOSSIP_STREAMS"), out long streams) ? streams : 2000;

    private static readonly Gen<DriftModel> s_drifts = Gen.OneOf(
        Gen.Const(DriftModel.Iid), Gen.Double[0, 1].Select(DriftModel.Alternating), Gen.Const(DriftModel.Circular), Gen.Int[1, 12].Select(DriftModel.Shift), Gen.Int[0, 20].Select(DriftModel.Corrupt));

    private static readonly Gen<Case> s_quadratics = Gen.Select(s_drifts, Gen.Double[0, 1.5], Gen.Int[2, 120], Gen.ULong)
        .Select((regime, sigma, rounds, seed) => new Case(SyntheticLoss.Quadratic, regime, sigma, rounds, seed));

    private static readonly Gen<Case> s_linear = s_quadratics.Select(each => each with { Loss = SyntheticLoss.Linear });

    [Fact]
    public void Of_the_convex_method() => Check(Gen.OneOf(s_quadratics, s_linear), "OOMD", (f, _) => SeaBounds.Convex(f));

    [Fact]
    public void Of_the_leader() => Check(Gen.OneOf(s_quadratics, s_linear), "OFTRL", (f, _) => SeaBounds.Leader(f));

    [Fact]
    public void Of_the_strongly_convex_method() => Check(s_quadratics, "OOMD-sc", (f, _) => SeaBounds.StronglyConvex(f, 1));

    [Fact]
    public void Of_the_leader_of_curved_losses() => Check(s_quadratics, "OFTL-sc", (f, T) => SeaBounds.LeaderOfCurved(f, 1, T) + f.GradientBound * f.Diameter);

    [Fact]
    public void Of_Newton_steps() => Check(s_quadratics.Select(each => each with { Loss = SyntheticLoss.Regression }), "OONS",
        (f, _) => SeaBounds.ExpConcave(f, Sea.Newton(f.Diameter, f.GradientBound, 1 / (f.GradientBound * f.GradientBound)).Beta, 5));

    /// <summary>
    /// Of regression, at |x| = 1 opposite to w, E|∇f|² is (1 + |w|)²/d + σ². The reference takes it for σ_t²; what varies around
    /// ∇F is less by |∇F|² = (1 + |w|)²/d², and that is what a stream says.
    /// </summary>
    [Fact]
    public void The_reference_counts_second_moments()
    {
        const int d = 5, T = 2000;
        double w = Math.Sqrt(0.25 + 0.09 + 0.04 + 0.01), σ = 0.1, G = 1 + w + σ, β = Sea.Newton(2, G, 1 / (G * G)).Beta;
        double moment = (1 + w) * (1 + w) / d + σ * σ, variance = moment - (1 + w) * (1 + w) / (d * d);
        using SyntheticStream stream = new(new() { Loss = SyntheticLoss.Regression, Sigma = σ, Dimension = d, Rounds = T });
        stream.Next();
        stream.Variance.ShouldBe(variance, 1e-15);
        SeaBounds.ExpConcave(new(2, G, 1, T * moment, 0, moment, 0), β, d).ShouldBe(12520.41, 1e-2);
        SeaBounds.ExpConcave(new(2, G, 1, T * variance, 0, variance, 0), β, d).ShouldBe(12098.67496, 1e-4);
    }

    /// <summary>An adversary's gradients, with no distribution behind them.</summary>
    [Fact]
    public void Path_by_path_for_every_sequence_of_gradients()
    {
        Gen<double[][]> gradients = Gen.Select(Gen.Double[-1, 1], Gen.Double[-1, 1], Gen.Double[-1, 1]).Select((a, b, c) => new[] { a, b, c }).Array[1, 60];
        Gen.Select(gradients, Gen.Double[0.01, 5], Gen.Double[0, 3]).Sample((sequence, radius, smoothness) =>
        {
            const double G = 1.7320508075688774;
            Ball ball = new(radius);
            double D = 2 * radius, along = 0, moves = 0, deviation = 0;
            using Learner learner = Sea.Convex(ball, D, G, smoothness).Start(3);
            double[] sum = new double[8], before = new double[8], previous = new double[8], u = new double[8];
            for (int t = 0; t < sequence.Length; t++)
            {
                double[] g = [.. sequence[t], 0, 0, 0, 0, 0];
                for (int k = 0; k < 3; k++)
                {
                    along += g[k] * learner.Point[k];
                    sum[k] += g[k];
                    deviation += (g[k] - before[k]) * (g[k] - before[k]);
                    if (t > 0) moves += (learner.Point[k] - previous[k]) * (learner.Point[k] - previous[k]);
                }
                learner.Point.CopyTo(previous);
                g.CopyTo(before, 0);
                learner.Learn(g);
            }
            ball.Minimise(sum, u, 3);
            double regret = along - sum.Zip(u, (s, x) => s * x).Sum();
            return regret <= SeaBounds.Path(D, G, Sea.Delta(D, smoothness), deviation, moves) + 1e-9;
        }, iter: s_streams);
    }

    private static void Check(Gen<Case> cases, string learner, Func<SeaFacts, long, double> bound) => cases.Sample(setting =>
    {
        using OnlineRun run = setting.Finished(setting.Method(learner));
        RegretMeter m = run.Meter;
        SeaFacts facts = new(setting.D, setting.G, setting.L, m.Variance, m.Variation, m.LargestVariance, m.LargestVariation);
        double proven = bound(facts, setting.Rounds);
        bool isWithin = m.LargestGradient <= setting.G + 1e-12 && m.Regret <= proven && m.HindsightRegret(setting.Loss == SyntheticLoss.Linear) <= proven;
        bool isBelowPath = learner != "OOMD" || m.LinearRegret <= SeaBounds.Path(setting.D, setting.G, Sea.Delta(setting.D, setting.L), m.Deviation, m.Moves) + 1e-9;
        return (isWithin || setting.Loss == SyntheticLoss.Regression && m.Regret <= proven) && isBelowPath;
    }, iter: s_streams);
}
