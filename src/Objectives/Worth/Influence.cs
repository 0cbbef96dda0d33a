using Gossip.Objectives.Losses;
using static Gossip.Core.InOrder;

namespace Gossip.Objectives.Worth;

/// <summary>
/// How the validation loss V changes without a node or a row, to first order (Koh and Liang, 2017). All follows from p = H⁻¹∇V(w), H the Hessian of F at
/// its optimum w. Nodes find p together, as the optimum of <see cref="Adjoint"/>; each needs only its own rows for the rest. Vectors are padded.
/// </summary>
/// <param name="problem">A linear model of rows with μ above 0, without a term. <see cref="OfRows"/> and <see cref="OfL2"/> take any model of rows.</param>
/// <param name="validation">V, without a quadratic term.</param>
/// <param name="w">The optimum.</param>
internal sealed class Influence(Problem problem, IFiniteSum validation, double[] w)
{
    /// <summary>V(w).</summary>
    public double Loss { get; } = validation.Value(w);

    /// <summary>V at the exact optimum: changes that are smaller than its difference from <see cref="Loss"/> mean nothing.</summary>
    public double LossAtOptimum => validation.Value(problem.Optimum.Point);

    /// <summary>Whether the Hessians of a problem's rows are known.</summary>
    public static bool Accepts(Problem problem) => problem.Objectives.All(f => Minibatch.WholeOf(f) is IRowHessians);

    /// <summary>The problem whose optimum is p. Each node takes an equal share of the validation rows.</summary>
    public Problem Adjoint() => new([.. problem.Objectives.Select((f, i) =>
    {
        double[] b = new double[w.Length];
        validation.AddRowGradients(w, [.. Enumerable.Range(First(i), First(i + 1) - First(i))], (double)problem.Nodes / validation.Rows, b);
        return new Adjoint((IRowHessians)Minibatch.WholeOf(f), w, b);
    })], problem.Mu, problem.L);

    /// <summary>By how much V rises without each row of a node. Their sum is that without the node.</summary>
    public double[] OfRows(int node, double[] p)
    {
        (IFiniteSum f, double weight) = Part(node);
        double[] g = new double[w.Length];
        double ridge = f.L2 * PenalisedDot(p);
        return [.. Enumerable.Range(0, f.Rows).Select(row =>
        {
            Array.Clear(g);
            f.AddRowGradients(w, [row], 1, g);
            return weight * (Dot(g, p) + ridge) / f.Rows;
        })];
    }

    /// <summary>dV/d ln l2: above zero, a smaller l2 does better.</summary>
    public double OfL2(double[] p) => -Part(0).Rows.L2 * PenalisedDot(p);

    /// <summary>By how much V truly rises without a node. This needs the rows of all nodes in one place.</summary>
    public double Retrained(int node)
    {
        (IFiniteSum Rows, double Weight)[] others = [.. Enumerable.Range(0, problem.Nodes).Where(i => i != node).Select(Part)];
        Problem without = new([.. others.Select(each => Free.AreNone ? each.Rows : new WeightedRows((IRowHessians)each.Rows, 1, Free))], weights: [.. others.Select(each => each.Weight / (1 - Part(node).Weight))]);
        return validation.Value(without.Optimum.Point) - LossAtOptimum;
    }

    private FreeIntercepts Free => FreeIntercepts.Of(problem.Objectives[0]);

    private double PenalisedDot(double[] p) => Dot(w, p) - Free.Dot(w, p);

    private int First(int node) => (int)((long)node * validation.Rows / problem.Nodes);

    private (IFiniteSum Rows, double Weight) Part(int node) =>
        WeightedRows.Split(Minibatch.WholeOf(problem.Objectives[node])) is var (plain, weight) ? ((IFiniteSum)plain, weight * problem.Weight(node)) : default;
}
