using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Papers.ValuesOnly;

namespace Gossip.Papers.Bandits;

/// <summary>
/// Bandits that learn one representation together, after GFUCB (Lu, Zhao, Du and Huang, 2022). Each node is a task: its rows are arms, and
/// their targets are mean rewards. All tasks are linear in the same few features, and each subset of that size is a candidate.
/// A node fits every candidate to its own plays, and tracks the sum of all nodes' residuals. Candidates within β of the least sum remain.
/// The node plays the arm with the highest reward that any of them allows. Only the residuals leave a node.
/// </summary>
[Choice("multitask-bandits", "each node plays its rows as arms, and all find the features that matter together (after Lu et al., 2022)")]
internal sealed record MultitaskBandits(
    [Key("how many features the rewards depend on", Least = 1, Most = 32)] int Rank = 2,
    [Key("the rows that are drawn in a round, of which a node plays one", Least = 2, Most = 1000)] int Arms = 5,
    [Key("σ: the standard deviation of the noise that is added to a reward", Least = 1e-4, Most = 1e6)] double Noise = 0.5,
    [Key("how nodes sum their residuals: gossip (one step a round) | all-reduce | none; default gossip")] Sharing Sharing = Sharing.Gossip
) : RoundOptions
{
    private const int MostCandidates = 10_000;
    private const int MostFeatures = 200;

    /// <inheritdoc/>
    public override Traits Traits => Traits.ChangesProblem;

    /// <inheritdoc/>
    public override IReadOnlyList<string> Measures => [BanditRegret.Key];

    /// <inheritdoc/>
    public override string Caveat => "each node has a model of its own, so the loss of their mean says little";

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        int d = facts.Dimension;
        LocalRules.RefuseBatches(facts, Name);
        if (facts.Objectives[0] is not LeastSquares { Outputs: 1, L2: var l2 })
            throw facts.Refusal("problem.loss", $"least-squares on a dense table, without weights of nodes: {Name} plays its rows");
        if (l2 != 0)
            throw facts.Refusal("problem.l2", $"0: {Name} takes its ridge from method.noise");
        if (d > MostFeatures)
            throw facts.Refusal("problem.data", $"at most {MostFeatures} features for {Name}; choose some with problem.columns");
        if (Rank > d || MathNet.Numerics.Combinatorics.Combinations(d, Rank) > MostCandidates)
            throw facts.Refusal("method.rank", $"at most the {d} features, and at most {MostCandidates} subsets of that size");
        return new Player(this, d, Sharing == Sharing.None ? 1 : facts.Nodes).Method();
    }

    /// <summary>The steps of a round, for a sum over so many tasks.</summary>
    private sealed class Player(MultitaskBandits options, int d, int tasks)
    {
        // Rows: x, the regret, each feature's ridge λ, Σ r², Σ rφ, the d rows of Σ φφᵀ, the node's own residuals, the sums of residuals.
        private const int Regret = 1;
        private const int Lambda = 2;
        private const int Squares = 3;
        private const int Products = 4;
        private const int Gram = 5;

        /// <summary>The chance to lose the true candidate, from which β follows.</summary>
        private const double Risk = 0.1;

        private readonly int[][] _candidates = [.. Subsets(d, options.Rank)];

        private int Own => Gram + d;

        private int Blocks => (_candidates.Length + d - 1) / d;

        private int Sums => Own + Blocks;

        private double Variance => options.Noise * options.Noise;

        public RoundMethod Method()
        {
            int[] sums = [.. Enumerable.Range(Sums, Blocks)];
            Combination[] rows = [.. sums.Select(Combination.Row)];
            RoundStep[] share = options.Sharing switch
            {
                Sharing.Gossip => [RoundStep.Gossip([.. rows], [.. rows.Select((row, k) => (row, row - Combination.Vector(k)))])],
                Sharing.AllReduce => [RoundStep.Means(sums)],
                _ => [],
            };
            return LocalRules.Method(
                options.Name,
                [
                    [RoundStep.Local(1, Play), .. share],
                ],
                ("regret", 1),
                ("ridge", 1),
                ("squares", 1),
                ("products", 1),
                ("gram", d),
                ("residuals", Blocks),
                ("sums", Blocks)
            );
        }

        private void Play(RoundNode node)
        {
            IRegression table = (IRegression)node.Objective;
            if (node.Round == 0)
                SetRidge(node, table);
            Draws draws = node.Random();
            int[] offered = [.. Enumerable.Range(0, options.Arms).Select(_ => draws.Below(table.Rows))];
            double[][] features = [.. offered.Select(row => Features(node, row))];
            int arm = MostPromising(node, features);
            double mean = table.Target(offered[arm], 0);
            node.At(Regret) += offered.Max(row => table.Target(row, 0)) - mean;
            Learn(node, features[arm], mean + options.Noise * draws.Normal());
        }

        /// <summary>
        /// λⱼ = σ² Σφⱼ² / Σr² over the arms: a priori, each feature alone could give rewards of their size. So units do not matter.
        /// That size is all that a node knows of its rewards beforehand.
        /// </summary>
        private void SetRidge(RoundNode node, IRegression table)
        {
            double rewards = 0;
            double[] squares = new double[d];
            for (int row = 0; row < table.Rows; row++)
            {
                rewards += Math.Pow(table.Target(row, 0), 2);
                foreach ((int j, double φ) in Features(node, row).Index())
                    squares[j] += φ * φ;
            }
            for (int j = 0; j < d; j++)
                node.At(Lambda, j) = Variance * (squares[j] > 0 && rewards > 0 ? squares[j] / rewards : 1);
        }

        /// <summary>A candidate may spend the rest of β on moving its weights: φᵀw + √(rest · φᵀA⁻¹φ).</summary>
        private int MostPromising(RoundNode node, double[][] arms)
        {
            double β = 2 * Variance * Math.Log(_candidates.Length / Risk);
            double least = node.At(Sums, Likeliest(node));
            Ridge fit = new(options.Rank);
            (int Arm, double Bound) best = (0, double.NegativeInfinity);
            for (int c = 0; c < _candidates.Length; c++)
            {
                double rest = β - (node.At(Sums, c) - least);
                if (rest < 0)
                    continue;
                fit.Factor(node, _candidates[c]);
                for (int arm = 0; arm < arms.Length; arm++)
                {
                    double bound = fit.UpperBound(arms[arm], rest);
                    if (bound > best.Bound)
                        best = (arm, bound);
                }
            }
            return best.Arm;
        }

        /// <summary>A node adds n times the change of its residuals, so the mean of the nodes' sums stays the true sum.</summary>
        private void Learn(RoundNode node, double[] φ, double reward)
        {
            node.At(Squares) += reward * reward;
            Dense.Add(reward, φ, node.Row(Products));
            for (int j = 0; j < d; j++)
                Dense.Add(φ[j], φ, node.Row(Gram + j));
            Ridge fit = new(options.Rank);
            for (int c = 0; c < _candidates.Length; c++)
            {
                fit.Factor(node, _candidates[c]);
                double residual = node.At(Squares) - fit.Explained;
                node.At(Sums, c) += tasks * (residual - node.At(Own, c));
                node.At(Own, c) = residual;
            }
            fit.Factor(node, _candidates[Likeliest(node)]);
            fit.WriteWeights(node.Row(0));
        }

        private int Likeliest(RoundNode node) => Enumerable.Range(0, _candidates.Length).MinBy(c => node.At(Sums, c));

        /// <summary>A linear model's predictions for the unit vectors are the row itself.</summary>
        private double[] Features(RoundNode node, int row)
        {
            double[] φ = new double[d];
            for (int j = 0; j < d; j++)
            {
                Span<double> unit = node.Spare();
                unit[j] = 1;
                φ[j] = ((IRegression)node.Objective).Predict(row, 0, unit);
            }
            return φ;
        }

        /// <summary>All ascending lists of so many numbers below a limit.</summary>
        private static IEnumerable<int[]> Subsets(int limit, int size) =>
            size == 0
                ? [Array.Empty<int>()]
                : Enumerable
                    .Range(size - 1, limit - size + 1)
                    .SelectMany(last => Subsets(last, size - 1).Select(rest => (int[])[.. rest, last]));

        /// <summary>Ridge regression on one candidate's k features: A = diag λ + Σ φφᵀ = LLᵀ, and z = L⁻¹ Σ rφ.</summary>
        private sealed class Ridge(int k)
        {
            private readonly double[] _l = new double[k * k];
            private readonly double[] _z = new double[k];
            private readonly double[] _spare = new double[k];
            private int[] _features = [];

            /// <summary>The part of Σ r² that the fit removes.</summary>
            public double Explained => Vectors.Dot(_z, _z);

            public void Factor(RoundNode node, int[] features)
            {
                _features = features;
                for (int i = 0; i < k; i++)
                {
                    ReadOnlySpan<double> gram = node.Row(Gram + features[i]);
                    for (int j = 0; j <= i; j++)
                    {
                        double rest = gram[features[j]] - Vectors.Dot(_l.AsSpan(i * k, j), _l.AsSpan(j * k));
                        _l[i * k + j] = j < i ? rest / _l[j * k + j] : Math.Sqrt(Math.Max(rest, 0) + node.At(Lambda, features[i]));
                    }
                }
                Solve(node.Row(Products), _z);
            }

            public double UpperBound(ReadOnlySpan<double> φ, double rest)
            {
                Solve(φ, _spare);
                return Vectors.Dot(_spare, _z) + Math.Sqrt(rest) * Dense.Length(_spare);
            }

            /// <summary>w = L⁻ᵀz at the candidate's features, and zero elsewhere.</summary>
            public void WriteWeights(Span<double> w)
            {
                w.Clear();
                for (int i = k - 1; i >= 0; i--)
                {
                    double rest = _z[i];
                    for (int j = i + 1; j < k; j++)
                        rest -= _l[j * k + i] * w[_features[j]];
                    w[_features[i]] = rest / _l[i * k + i];
                }
            }

            /// <summary>L⁻¹ times the candidate's entries of v.</summary>
            private void Solve(ReadOnlySpan<double> v, double[] result)
            {
                for (int i = 0; i < k; i++)
                    result[i] = (v[_features[i]] - Vectors.Dot(_l.AsSpan(i * k, i), result)) / _l[i * k + i];
            }
        }
    }
}

/// <summary>How the nodes of <see cref="MultitaskBandits"/> sum their residuals.</summary>
internal enum Sharing
{
    /// <summary>By one gossip step in each round.</summary>
    Gossip,

    /// <summary>Exactly.</summary>
    AllReduce,

    /// <summary>Each node learns alone.</summary>
    None,
}

/// <summary>The mean reward that a node has lost against the best arms that it was offered, as a mean over nodes.</summary>
[Choice(Key, "the reward that a node of multitask-bandits has lost so far, as a mean over nodes; that method always records it")]
internal sealed record BanditRegret : Measure
{
    internal const string Key = "bandit-regret";

    /// <inheritdoc/>
    public override string Needs => "the method multitask-bandits";

    /// <inheritdoc/>
    public override double Of(Snapshot now) => now.MeanState("regret_1");
}
