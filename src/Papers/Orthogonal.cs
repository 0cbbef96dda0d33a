using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Objectives;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.LinearAlgebra.Factorization;

namespace Gossip.Papers;

/// <summary>
/// Federated orthogonal training (Bakman et al., ICLR 2024). For each layer, U spans the inputs of the earlier tasks, and their outputs stay as they are:
/// <code>
/// after a task:  A = Σᵢ (I − UUᵀ) XᵢᵀRᵢ;  its first left singular vectors join U     Xᵢ: client i's inputs, Rᵢ: uniform in [−1, 1]
/// every round:   W ← W + η (ΔW − ΔW UUᵀ)
/// </code>
/// </summary>
/// <param name="Energy">θ.</param>
[Choice("orthogonal", "keeps updates off the inputs of earlier tasks (problem.after), against forgetting (FOT, Bakman et al., 2024)")]
internal sealed record Orthogonal(
    [Key("the fraction of the squares of a layer's earlier inputs that is protected", Above = 0, Below = 1)]
    double Energy = 0.95) : ServerOptimizer
{
    /// <inheritdoc/>
    protected override int Rows => 1;

    private (Layer Layer, double[][] U)[] Bases { get; init; } = [];

    /// <inheritdoc/>
    public override ServerRule ForProblem(Problem problem, ulong seed)
    {
        if (problem.Earlier.Count == 0 || ILayered.Of(problem) is not [{ Layers: var layers }, ..] || problem.Earlier.Any(task => ILayered.Of(task.Problem) is null))
            throw InputException.At("method.server", "'orthogonal'", "plain, or problem.model: mlp or softmax with an earlier task in problem.after");
        return this with { Bases = [.. layers.Select((layer, l) => (layer, problem.Earlier.Index().Aggregate((double[][])[], (u, task) => Extend(u, Sketches(task.Item, task.Index, l)))))] };

        IEnumerable<(Matrix<double>, Matrix<double>)> Sketches(EarlierTask task, int t, int l)
        {
            Draws draws = new CounterStream(seed, RandomStreamId.Solver, t * layers.Count + l).From();
            return ILayered.Of(task.Problem)!.SelectMany(client => client.Pass(task.Model, withGradients: false))
                .Select(views => views[l].Inputs).Select(x => (x, Matrix<double>.Build.Dense(x.RowCount, x.ColumnCount, (_, _) => 2 * draws.Uniform() - 1)));
        }
    }

    /// <summary>The orthonormal vectors U and those that a task adds, from the parts of its inputs X (rows × inputs), each with a random R (rows × any number).</summary>
    public double[][] Extend(double[][] basis, IEnumerable<(Matrix<double> X, Matrix<double> R)> parts)
    {
        Matrix<double>? u = basis.Length == 0 ? null : Matrix<double>.Build.DenseOfColumnArrays(basis), a = null;
        double outside = 0, all = 0;
        foreach ((Matrix<double> x, Matrix<double> r) in parts)
        {
            Matrix<double> rest = u is null ? x : x - x * u * u.Transpose(), sketch = rest.TransposeThisAndMultiply(r);
            (a, outside, all) = (a is null ? sketch : a + sketch, outside + rest.Enumerate().Sum(e => e * e), all + x.Enumerate().Sum(e => e * e));
        }
        double ρ = outside / all, wanted = (ρ - (1 - Energy)) / ρ, held = 0;
        if (a is null || !(wanted > 0)) return basis;
        Svd<double> svd = a.Svd();
        int k = 0;
        for (double whole = svd.S * svd.S; k < svd.S.Count && held <= wanted * whole; k++) held += svd.S[k] * svd.S[k];
        return [.. basis, .. svd.U.ToColumnArrays().Take(k)];
    }

    /// <summary>ΔW ← ΔW − ΔW UUᵀ, for a layer within an update.</summary>
    public static void Project(Layer layer, double[][] basis, Span<double> update)
    {
        foreach (double[] u in basis)
            for (int row = 0; row < layer.Outputs; row++)
            {
                double along = 0;
                for (int k = 0; k < u.Length; k++) along += update[layer.At(row, k)] * u[k];
                for (int k = 0; k < u.Length; k++) update[layer.At(row, k)] -= along * u[k];
            }
    }

    /// <inheritdoc/>
    protected override void Step(double rate, ReadOnlySpan<double> displacement, Span<double> model, Span<double> rows)
    {
        displacement.CopyTo(rows);
        foreach ((Layer layer, double[][] u) in Bases) Project(layer, u, rows);
        Vectors.Add(rate, rows, model);
    }
}
