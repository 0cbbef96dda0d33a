using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;
using Gossip.Nodes.Engines.Online;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Streams;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Nodes.Tests.Conditions;

/// <summary>A ridge regression whose rows are sorted by their target and dealt out in that order, so that no node's optimum is near the pooled one.</summary>
internal sealed class SortedRows
{
    /// <summary>The units of a run with plain steps, and the rounds of a learner.</summary>
    public const int Length = 800;

    private const int D = 4;
    private const int RowsEach = 24;
    private const double Ridge = 0.02;

    /// <summary>The last column has next to no curvature, which brings out any instability of an accelerated method.</summary>
    private static readonly double[] s_scales = [1, 1.7, 1.7, 0.003];

    private readonly Share[] _shares;
    private readonly double[] _pooled;

    public SortedRows(int nodes, ulong seed)
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Solver, 79).From();
        int rows = RowsEach * nodes;
        Matrix<double> a = Matrix<double>.Build.Dense(rows, D, (_, column) =>
            column == 0 ? 1 : s_scales[column] * (2 * draws.Uniform() - 1)
        );
        Vector<double> b = Vector<double>.Build.Dense(rows, row => 4.0 * row / rows - 1);
        _shares =
        [
            .. Enumerable
                .Range(0, nodes)
                .Select(i => new Share(a.SubMatrix(RowsEach * i, RowsEach, 0, D), b.SubVector(RowsEach * i, RowsEach))),
        ];
        _pooled = (a.TransposeThisAndMultiply(a) / rows + Ridge * Matrix<double>.Build.DenseIdentity(D))
            .Solve(a.TransposeThisAndMultiply(b) / rows)
            .ToArray();
    }

    private double L => _shares.Max(share => share.L);

    /// <summary>|x − x*| / |x*|, where x* solves the normal equations of the pooled rows.</summary>
    public double DistanceOf(double[] x) =>
        Math.Sqrt(_pooled.Select((value, c) => Math.Pow(x[c] - value, 2)).Sum() / _pooled.Sum(value => value * value));

    public Players PlayersOf(string method, bool correctsSpeed = true)
    {
        if (method == "sea-omd")
        {
            JointStream streams = new([.. _shares.Select(share => new Rounds(share))]) { IsMeasured = false };
            int[] all = [.. Enumerable.Range(0, _shares.Length)];
            HostedLearners learners = HostedLearners.Of(
                all,
                streams,
                Sea.Convex(new Ball(2), 4, 120, L),
                NetworkMixing.AdaptThenCombine,
                [],
                true
            );
            return new((_, _) => learners.Method, learners.Nodes) { CorrectsSpeed = correctsSpeed };
        }
        EventOptions options = method switch
        {
            "dadao" => new Dadao(),
            "dadao tuned" => new Dadao { Constants = DadaoConstantSet.Tuned },
            "dadao certified" => new Dadao { Constants = DadaoConstantSet.Certified },
            "ad-psgd" => new GossipSgd(0.03),
            _ => new A2cid2(0.03),
        };
        int rows = Build(1, 1).Rows.Length;
        return new(Build, [.. _shares.Select((share, node) => new HostedNode(node, share, new double[rows * D]))])
        {
            IsAccelerated = options.Is(Traits.UsesBothChi),
            CorrectsSpeed = correctsSpeed && options.Is(Traits.Biased),
        };

        LinearMethod Build(double chi1, double chi2) => options.Build(new Facts(Ridge, L, chi1, chi2));
    }

    private sealed record Facts(double Mu, double L, double Chi1, double Chi2) : IGossipFacts
    {
        public LaplacianRange Range => throw new NotSupportedException();

        public double Step(double share) => share / L;

        public double Accelerated(double tolerance) => L;
    }

    /// <summary>The rows of one node.</summary>
    private sealed class Share(Matrix<double> a, Vector<double> b) : IObjective
    {
        private readonly double[,] _hessian = (
            a.TransposeThisAndMultiply(a) / RowsEach + Ridge * Matrix<double>.Build.DenseIdentity(D)
        ).ToArray();
        private readonly double[] _right = (a.TransposeThisAndMultiply(b) / RowsEach).ToArray();

        public int Dimension => D;

        public double Mu => Ridge;

        public double L { get; } = Math.Pow(a.L2Norm(), 2) / RowsEach + Ridge;

        public double Value(ReadOnlySpan<double> x)
        {
            Span<double> gradient = stackalloc double[D];
            Gradient(x, 0, gradient);
            double value = 0;
            for (int r = 0; r < D; r++)
                value += x[r] * (gradient[r] - _right[r]) / 2;
            return value;
        }

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            for (int r = 0; r < D; r++)
            {
                gradient[r] = -_right[r];
                for (int c = 0; c < D; c++)
                    gradient[r] += _hessian[r, c] * x[c];
            }
        }
    }

    /// <summary>A node's loss, round after round.</summary>
    private sealed class Rounds(Share share) : LossStream
    {
        public override int Dimension => D;

        public override long? Length => SortedRows.Length;

        public override bool Next() => Round < Length && ++Round > 0;

        public override double Value(ReadOnlySpan<double> x) => share.Value(x);

        public override double Gradient(ReadOnlySpan<double> x, Span<double> gradient)
        {
            share.Gradient(x, 0, gradient);
            return share.Value(x);
        }
    }
}
