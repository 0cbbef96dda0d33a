using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Experiments.Tests;

/// <summary>The norm test with θ = 0.5, against NumPy on the same rows. Beyond 32 rows, the variance comes from parts of a batch, which is another estimate.</summary>
public sealed class Batches_that_grow
{
    private static readonly int[] s_drawn =
    [
        292, 99, 175, 304, 539, 97, 399, 128, 281, 70, 47, 221, 157, 209, 559, 304, 435, 367, 436, 443, 468, 86, 355, 179, 197, 521, 295, 228, 345,
        446, 530, 494, 493, 383, 431, 331, 221, 202, 113, 470, 236, 263, 557, 71, 120, 545, 419, 232, 443, 431, 544, 15, 181, 430, 138, 335, 24, 543,
    ];

    private readonly Minibatch _f = new(new InTurn(new ProblemOptions
    {
        Data = Repository.PathOf("examples/data/breast_cancer.csv"), Loss = "logistic", L2 = 0.1, Standardise = true, Nodes = 1,
    }.ReadTables().Nodes.Select(all => new Logistic(all.Take([.. s_drawn.Select(row => Array.IndexOf(all.Lines!, row + 2))]), 0.1)).Single()), 8, new(1));

    private readonly double[] _g = new double[32], _room = new double[32];

    [Fact]
    public void Want_the_size_of_the_reference() =>
        (_f.Gradient(Padding.Copy([.. Enumerable.Repeat(0.01, 30)]), 0, 32, _g, _room) / (0.25 * Vectors.Dot(_g, _g))).ShouldBe(10.049585919592303, 1e-11);

    [Fact]
    public void Take_its_sizes_along_steps_of_AdaGradNorm()
    {
        (double[] x, double squares, int size) = (new double[32], 0.01, 8);
        foreach (int expected in (int[])[10, 16, 24, 52])
        {
            (size = new BatchGrowth(8, 569, 0.5).After(size, _f.Gradient(x, 0, size, _g, _room), Vectors.Dot(_g, _g))).ShouldBe(expected);
            Vectors.Add(-0.5 / Math.Sqrt(squares += Vectors.Dot(_g, _g)), _g, x);
        }
    }

    /// <summary>Takes the next rows, whichever are drawn.</summary>
    private sealed class InTurn(IFiniteSum f) : IFiniteSum
    {
        private int _taken;

        public int Rows => f.Rows;
        public double L2 => f.L2;
        public int Dimension => f.Dimension;
        public double Mu => f.Mu;
        public double L => f.L;
        public double Value(ReadOnlySpan<double> x) => f.Value(x);
        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => f.Gradient(x, draw, gradient);
        public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient) => f.AddRowGradients(x, [.. rows.ToArray().Select(_ => _taken++)], scale, gradient);
    }
}
