using Gossip.Core;
using Gossip.Objectives;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Convex objectives that state neither μ nor L. Node i has Σ φ(aᵣᵀx) less a linear term, which plants the pooled optimum at a drawn point.
/// </summary>
internal sealed class DrawnObjectives
{
    private const int Dimension = 6;

    private static readonly (string Name, Func<double, double> Value, Func<double, double> Slope)[] s_losses =
    [
        ("square", t => t * t / 2, t => t),
        ("exponential", Math.Exp, Math.Exp),
        ("softplus", t => Math.Max(t, 0) + Math.Log(1 + Math.Exp(-Math.Abs(t))), t => 1 / (1 + Math.Exp(-t))),
        ("pseudo-Huber", t => Math.Sqrt(1 + t * t), t => t / Math.Sqrt(1 + t * t)),
    ];

    private readonly (string Name, Func<double, double> Value, Func<double, double> Slope) _φ;
    private readonly double _scaleOfLoss;
    private readonly double _scaleOfModel;
    private readonly bool _hasValues;
    private readonly Node[] _nodes;
    private readonly Vector<double> _optimum;

    public DrawnObjectives(Random random, int nodes, double largestCondition)
    {
        _φ = s_losses[random.Next(s_losses.Length)];
        Condition = Math.Pow(largestCondition, random.NextDouble());
        _scaleOfLoss = Math.Pow(10, 12 * random.NextDouble() - 6);
        _scaleOfModel = Math.Pow(10, 12 * random.NextDouble() - 6);
        _hasValues = random.Next(4) > 0;
        bool areAlike = random.Next(2) == 0;
        Matrix<double> lengths = Matrix<double>.Build.DenseDiagonal(Dimension, Dimension, k =>
            Math.Pow(Condition, -k / (2.0 * (Dimension - 1)))
        );
        Matrix<double> common = Turn();
        _optimum = 2 * Drawn();
        Vector<double>[] pulls = [.. Enumerable.Range(0, nodes).Select(_ => 0.1 * Drawn())];
        _nodes = [.. Enumerable.Range(0, nodes).Select(NodeOf)];

        Node NodeOf(int i)
        {
            Matrix<double> a = (0.3 + random.NextDouble()) * lengths * (areAlike ? common : Turn());
            return new(this, a, a.TransposeThisAndMultiply((a * _optimum).Map(_φ.Slope)) + pulls[i] - pulls[(i + 1) % nodes]);
        }

        Vector<double> Drawn() => Vector<double>.Build.Dense(Dimension, _ => 2 * random.NextDouble() - 1);

        Matrix<double> Turn() => Matrix<double>.Build.Dense(Dimension, Dimension, (_, _) => random.NextDouble() - 0.5).QR().Q;
    }

    /// <summary>The condition number of each node's rows.</summary>
    public double Condition { get; }

    public IReadOnlyList<IObjective> Objectives => _nodes;

    /// <summary>The excess loss at x, as a share of that at the origin.</summary>
    public double ShareLeft(double[] x) => Excess(Unscaled(x)) / Excess(0 * _optimum);

    public override string ToString() =>
        $"{_φ.Name}, condition {Condition:G2}, loss × {_scaleOfLoss:G2}, model × {_scaleOfModel:G2}, values {_hasValues}";

    private Vector<double> Unscaled(ReadOnlySpan<double> x) => Vector<double>.Build.Dense(x[..Dimension].ToArray()) / _scaleOfModel;

    private double Excess(Vector<double> u) => _nodes.Sum(node => node.Plain(u) - node.Plain(_optimum));

    private sealed class Node(DrawnObjectives all, Matrix<double> a, Vector<double> b) : IObjective
    {
        public int Dimension => DrawnObjectives.Dimension;

        public double Mu => 0;

        public double L => double.PositiveInfinity;

        public double Plain(Vector<double> u) => (a * u).Sum(all._φ.Value) - b * u;

        public double Value(ReadOnlySpan<double> x) => all._hasValues ? all._scaleOfLoss * Plain(all.Unscaled(x)) : double.NaN;

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            Vector<double> plain = a.TransposeThisAndMultiply((a * all.Unscaled(x)).Map(all._φ.Slope)) - b;
            Padding.Copy((all._scaleOfLoss / all._scaleOfModel * plain).ToArray()).CopyTo(gradient);
        }
    }
}
