using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers.ValuesOnly;

/// <summary>
/// FZooS (Shu, Lin, Dai and Low, 2023): local step t = 0, 1, … is x ← x − η(∇μᵢ(x) + γₜ(∇μ̄(x) − ∇μ̃ᵢ(x))) with γₜ = 1/(t + 1). μᵢ is the <see cref="Surrogate"/>
/// of the node's queries, μ̃ᵢ the same in random features at the start of the round, and μ̄ the mean of all μ̃ᵢ. An all-reduce stands for the server.
/// </summary>
[Choice("fzoos", "local steps along a Gaussian process through past values, then the global mean (Shu et al., 2023)")]
internal sealed record FZooS(
    [Key("η; default 1/(2·steps·L), and then no step is longer than length", Name = "step-size", Above = 0)] double? Rate = null,
    [Key("local steps in a round", Least = 1, Most = 10_000)] int Steps = 5,
    [Key("values taken before each step: one at x, the others around it", Least = 2, Most = 1000)] int Queries = 3,
    [Key("how far from x these others lie, at most, in each coordinate", Above = 0)] double Radius = 0.01,
    [Key("how many of its latest queries a node keeps", Least = 2, Most = 2000)] int Window = 60,
    [Key("ℓ: the length of the kernel", Above = 0)] double Length = 1,
    [Key("λ: the noise of values, on the diagonal of the kernel matrix", Least = 1e-14)] double Nugget = 1e-6,
    [Key("M: random features of the correction against drift; 0 for no correction", Least = 0, Most = 10_000)] int Features = 200) : RoundOptions
{
    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        LocalRules.RefuseBatches(facts, Name);
        if (Features > 0 && Steps == 1) throw facts.Refusal("method.features", "0 with one local step: nodes do not drift");
        if (Features > 1000 * facts.Dimension) throw facts.Refusal("method.features", "at most 1000 for each coordinate");
        int d = facts.Dimension, M = Features, ofValues = (Window + d - 1) / d, ofθ = (M + d - 1) / d, y = 1 + Window, own = y + ofValues, mean = own + ofθ;
        double η = Rate ?? facts.Step(0.5 / Steps);
        Tuple<Matrix<double>, Vector<double>>? features = null;
        RoundStep[] share = M == 0 ? [] : [RoundStep.Means([.. Enumerable.Range(mean, ofθ)])];
        return LocalRules.Method(Name, [[RoundStep.Local(Queries, Fit), .. share, RoundStep.Local((Steps - 1) * Queries, Descend), RoundStep.Means(0)]],
            ("query", Window), ("values", ofValues), ("own_weights", ofθ), ("mean_weights", ofθ));

        void Fit(RoundNode node)
        {
            Draws draws = node.Random();
            Query(node, 0, ref draws);
            if (M == 0) return;
            (Matrix<double> Ω, Vector<double> b) = features ??= Draw(node.Common(0), d);
            foreach ((int m, double θ) in Known(node, 0).Weights(Ω, b).EnumerateIndexed()) node.At(own, m) = node.At(mean, m) = θ;
        }

        void Descend(RoundNode node)
        {
            Draws draws = node.Random();
            for (int t = 0; t < Steps; t++)
            {
                if (t > 0) Query(node, t, ref draws);
                Vector<double> x = Vector<double>.Build.Dense(d, c => node.At(0, c)), g = Known(node, t).Gradient(x);
                if (features is var (Ω, b)) g -= Math.Sqrt(2.0 / M) / (t + 1) * Ω.TransposeThisAndMultiply((Ω * x + b).MapIndexed((m, phase) => Math.Sin(phase) * (node.At(mean, m) - node.At(own, m))));
                // farther than ℓ from the queries, the surrogates know nothing
                if (Rate is null) g /= Math.Max(1, η * g.L2Norm() / Length);
                for (int c = 0; c < d; c++) node.At(0, c) -= η * g[c];
            }
        }

        // a query takes the place of the oldest
        void Query(RoundNode node, int t, ref Draws draws)
        {
            for (int q = 0; q < Queries; q++)
            {
                int j = (int)(((node.Round * Steps + t) * Queries + q) % Window);
                for (int c = 0; c < d; c++) node.At(1 + j, c) = node.At(0, c) + (q == 0 ? 0 : Radius * (2 * draws.Uniform() - 1));
                node.At(y, j) = node.Value(node.Row(1 + j));
            }
        }

        Surrogate Known(RoundNode node, int t)
        {
            int N = (int)Math.Min(Window, (node.Round * Steps + t + 1) * Queries);
            return new(Matrix<double>.Build.Dense(N, d, (j, c) => node.At(1 + j, c)), Vector<double>.Build.Dense(N, j => node.At(y, j)), Length, Nugget);
        }
    }

    /// <summary>Ω and b, the same at all nodes.</summary>
    private Tuple<Matrix<double>, Vector<double>> Draw(Draws draws, int d) =>
        new(Matrix<double>.Build.Dense(Features, d, (_, _) => draws.Normal() / Length), Vector<double>.Build.DenseOfEnumerable(Enumerable.Range(0, Features).Select(_ => Math.Tau * draws.Uniform())));
}
