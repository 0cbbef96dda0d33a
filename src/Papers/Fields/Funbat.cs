using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Papers.ValuesOnly;
using Matrix = MathNet.Numerics.LinearAlgebra.Matrix<double>;
using Vector = MathNet.Numerics.LinearAlgebra.Vector<double>;

namespace Gossip.Papers.Fields;

/// <summary>
/// FunBaT (Fang et al., 2024): the posterior of a <see cref="FunctionalTucker"/> field, whose functions are Gaussian processes.
/// The core and the modes take turns. Given the others, a reading is linear in one of them, y = aᵀu + noise of precision τ, and a row's
/// message is (E aaᵀ, y E a). An all-reduce sums the messages, so every node gets the posterior of the pooled rows.
/// The priors have variance 1, for readings that are centred and scaled over all nodes.
/// </summary>
[Choice("funbat", "maps a field from the nodes' readings, with loss: functional-tucker (Fang et al., 2024)")]
internal sealed record Funbat(
    [Key("the length of the kernel, as a fraction of each coordinate's range", Least = 1e-6, Most = 10)] double Length = 0.3
) : RoundOptions
{
    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        LocalRules.RefuseBatches(facts, Name);
        if (facts.Objectives[0] is not FunctionalTucker.Readings { Shape: var shape, L2: var l2 })
            throw facts.Refusal("problem.loss", $"functional-tucker: {Name} fits nothing else");
        if (l2 != 0)
            throw facts.Refusal("problem.l2", $"0: {Name} has priors instead");
        // Of a cluster's processes, the one that drives the run has all rows.
        if (facts.Objectives.Count == facts.Nodes)
            RequireSpread(shape, [.. facts.Objectives.Cast<FunctionalTucker.Readings>()]);
        return new Passes(shape, new(shape.Rank, Length * (shape.Points - 1)), facts.Nodes).Method(Name);
    }

    /// <summary>In a small part of the range, neither the grid nor the kernel can follow the field.</summary>
    private static void RequireSpread(TuckerShape shape, FunctionalTucker.Readings[] nodes)
    {
        for (int k = 0; k < shape.Modes; k++)
        {
            int[] points = [.. nodes.SelectMany(node => Enumerable.Range(0, node.Rows).Select(row => node.Place(row, k).Point))];
            if (10 * (points.Max() - points.Min()) < shape.Points - 1)
                throw InputException.At(
                    "problem.low and problem.high",
                    $"all rows within a tenth of the range of coordinate {k + 1}",
                    "a range that fits the rows; problem.drop leaves out a constant column"
                );
        }
    }

    /// <summary>The steps of a round, and where their numbers lie in a node's rows.</summary>
    private sealed class Passes(TuckerShape shape, MaternChain prior, int nodes)
    {
        // Rows: x, three single numbers, the covariances of the core and of all grid points, the message.
        private const int Count = 1;
        private const int Scale = 2;
        private const int Precision = 3;
        private const int Covariances = 4;

        // τ is held high at first. Otherwise, the functions that fit badly at the start are taken for noise, and shrink to zero for good.
        private const double FirstPrecision = 100;
        private const int HeldRounds = 5;

        // Both parameters of the Gamma prior of τ.
        private const double Vague = 1e-3;

        private int C => shape.CoreSize;

        private int S => 2 * shape.Rank;

        private int Message => Covariances + RowsFor(CovarianceAt(shape.Modes, 0));

        public RoundMethod Method(string name)
        {
            int ofCore = C * C + C;
            int ofMode = shape.Points * (S * S + S);
            RoundStep[] round =
            [
                .. Pass(ofCore, SendCore, UpdateCore),
                .. Enumerable.Range(0, shape.Modes).SelectMany(k => Pass(ofMode, node => SendMode(node, k), node => UpdateMode(node, k))),
            ];
            return LocalRules.Method(
                name,
                [
                    [RoundStep.Means(0), .. Pass(2, SendSum, Centre), .. Pass(1, SendSquares, SetScale), .. round],
                    [.. round],
                ],
                ("count", 1),
                ("scale", 1),
                ("precision", 1),
                ("covariances", Message - Covariances),
                ("message", RowsFor(Math.Max(ofCore, ofMode)))
            );
        }

        /// <summary>Nodes write a message of so many numbers, sum it, and use the sum. A pass over the rows counts as a gradient.</summary>
        private RoundStep[] Pass(int numbers, Func<RoundNode, IEnumerable<double>> send, Action<RoundNode> update) =>
            [
                RoundStep.Local(1, node => Write(node, Message, 0, send(node).Select(number => nodes * number))),
                RoundStep.Means([.. Enumerable.Range(Message, RowsFor(numbers))]),
                RoundStep.Local(0, update),
            ];

        private static IEnumerable<double> SendSum(RoundNode node) => [RowsOf(node).Count(), RowsOf(node).Sum(row => Reading(node, row))];

        /// <summary>Functions that are all zero would stay so, and are replaced.</summary>
        private void Centre(RoundNode node)
        {
            if (Dense.Length(node.Row(0)[shape.State(0, 0)..]) == 0)
                Write(node, 0, 0, shape.Cosines());
            node.At(Count) = node.At(Message, 0);
            node.At(0) = node.At(Message, 1) / node.At(Count);
        }

        private static IEnumerable<double> SendSquares(RoundNode node) =>
            [RowsOf(node).Sum(row => Math.Pow(Reading(node, row) - node.At(0), 2))];

        private void SetScale(RoundNode node)
        {
            node.At(Scale) = node.At(Message) > 0 ? Math.Sqrt(node.At(Message) / node.At(Count)) : 1;
            node.At(Precision) = FirstPrecision;
        }

        /// <summary>For the core, a is the Kronecker product of the modes.</summary>
        private IEnumerable<double> SendCore(RoundNode node)
        {
            Matrix precision = Matrix.Build.Dense(C, C);
            Vector shift = Vector.Build.Dense(C);
            foreach (int row in RowsOf(node))
            {
                (Matrix moments, Vector mean) = Product(node, row, without: -1);
                precision += moments;
                shift += Scaled(node, row) * mean;
            }
            return [.. precision.Enumerate(), .. shift];
        }

        /// <summary>Also updates τ from the expected squared residuals. The scaled readings' squares sum to their count.</summary>
        private void UpdateCore(RoundNode node)
        {
            (Matrix precision, Vector shift) = Sums(node, 0, C);
            double τ = node.At(Precision);
            Gaussian core = new Gaussian(Vector.Build.Dense(C), Matrix.Build.DenseIdentity(C)).Given(τ * precision, τ * shift);
            Write(node, 0, 1, node.At(Scale) * core.Mean);
            Write(node, Covariances, 0, core.Covariance.Enumerate());
            if (node.Round < HeldRounds)
                return;
            double squares = node.At(Count) - 2 * core.Mean * shift + core.Moments.PointwiseMultiply(precision).Enumerate().Sum();
            node.At(Precision) = (Vague + node.At(Count) / 2) / (Vague + squares / 2);
        }

        /// <summary>For a mode, a is the core times the other modes. Each grid point sums the rows nearest to it.</summary>
        private IEnumerable<double> SendMode(RoundNode node, int k)
        {
            Gaussian core = new(Read(node, 0, 1, C) / node.At(Scale), ReadSquare(node, Covariances, 0, C));
            Matrix coreMoments = core.Moments;
            Matrix collect = Matrix.Build.Dense(shape.Rank, C, (r, entry) => shape.Function(entry, k) == r ? 1 : 0);
            Matrix[] precisions = [.. Enumerable.Range(0, shape.Points).Select(_ => Matrix.Build.Dense(S, S))];
            Vector[] shifts = [.. Enumerable.Range(0, shape.Points).Select(_ => Vector.Build.Dense(S))];
            foreach (int row in RowsOf(node))
            {
                (int point, double δ) = ReadingsOf(node).Place(row, k);
                (Matrix moments, Vector mean) = Product(node, row, without: k);
                Matrix toState = AtOffset(δ).TransposeThisAndMultiply(collect);
                precisions[point] += toState * coreMoments.PointwiseMultiply(moments).TransposeAndMultiply(toState);
                shifts[point] += toState * (Scaled(node, row) * core.Mean.PointwiseMultiply(mean));
            }
            return precisions.Zip(shifts).SelectMany(sums => sums.First.Enumerate().Concat(sums.Second));
        }

        private void UpdateMode(RoundNode node, int k)
        {
            double τ = node.At(Precision);
            var sums = Enumerable.Range(0, shape.Points).Select(point => Sums(node, point * (S * S + S), S)).ToList();
            foreach ((int point, Gaussian state) in prior.Posterior([.. sums.Select(sum => (τ * sum.Precision, τ * sum.Shift))]).Index())
            {
                Write(node, 0, shape.State(k, point), state.Mean);
                Write(node, Covariances, CovarianceAt(k, point), state.Covariance.Enumerate());
            }
        }

        /// <summary>E zzᵀ and E z of z = U¹ ⊗ … ⊗ Uᴷ at a row, with ones in the place of one mode.</summary>
        private (Matrix Moments, Vector Mean) Product(RoundNode node, int row, int without)
        {
            Matrix moments = Matrix.Build.Dense(1, 1, 1.0);
            Matrix mean = Matrix.Build.Dense(1, 1, 1.0);
            for (int k = 0; k < shape.Modes; k++)
            {
                Gaussian u =
                    k == without
                        ? new(Vector.Build.Dense(shape.Rank, 1.0), Matrix.Build.Dense(shape.Rank, shape.Rank))
                        : Mode(node, row, k);
                moments = moments.KroneckerProduct(u.Moments);
                mean = mean.KroneckerProduct(u.Mean.ToColumnMatrix());
            }
            return (moments, mean.Column(0));
        }

        /// <summary>Uᵏ at a row.</summary>
        private Gaussian Mode(RoundNode node, int row, int k)
        {
            (int point, double δ) = ReadingsOf(node).Place(row, k);
            Matrix h = AtOffset(δ);
            Matrix covariance = ReadSquare(node, Covariances, CovarianceAt(k, point), S);
            return new(h * Read(node, 0, shape.State(k, point), S), h * covariance.TransposeAndMultiply(h));
        }

        /// <summary>The map from a grid point's state to values + δ·slopes.</summary>
        private Matrix AtOffset(double δ) => Matrix.Build.DenseIdentity(shape.Rank).Append(δ * Matrix.Build.DenseIdentity(shape.Rank));

        private (Matrix Precision, Vector Shift) Sums(RoundNode node, int at, int size) =>
            (ReadSquare(node, Message, at, size), Read(node, Message, at + size * size, size));

        private int CovarianceAt(int mode, int point) => C * C + (mode * shape.Points + point) * S * S;

        private int RowsFor(int numbers) => (numbers + shape.Dimension - 1) / shape.Dimension;

        private static FunctionalTucker.Readings ReadingsOf(RoundNode node) => (FunctionalTucker.Readings)node.Objective;

        private static IEnumerable<int> RowsOf(RoundNode node) => Enumerable.Range(0, ReadingsOf(node).Rows);

        private static double Reading(RoundNode node, int row) => ReadingsOf(node).Target(row, 0);

        private static double Scaled(RoundNode node, int row) => (Reading(node, row) - node.At(0)) / node.At(Scale);

        private static Vector Read(RoundNode node, int row, int at, int size) => Vector.Build.Dense(size, i => node.At(row, at + i));

        private static Matrix ReadSquare(RoundNode node, int row, int at, int size) =>
            Matrix.Build.Dense(size, size, (i, j) => node.At(row, at + j * size + i));

        private static void Write(RoundNode node, int row, int at, IEnumerable<double> numbers)
        {
            foreach (double number in numbers)
                node.At(row, at++) = number;
        }
    }
}
