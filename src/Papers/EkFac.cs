using Gossip.Core;
using Gossip.Objectives;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers;

/// <summary>
/// The Gauss-Newton matrix of each layer, diagonal in a Kronecker basis (George et al., NeurIPS 2018), for influence functions (Grosse et al., 2023).
/// With a layer's inputs a, the gradients s at its outputs, and means E over all rows and the model's own labels:
/// <code>
/// Q_A, Q_S = the eigenvectors of E aaᵀ and E ssᵀ,    Λ = E (Q_Sᵀ s aᵀ Q_A)²
/// H⁻¹V = Q_S [(Q_Sᵀ V Q_A) / (Λ + l2 + λ)] Q_Aᵀ       squares and quotients entry by entry
/// </code>
/// </summary>
/// <param name="Damping">λ, as a share of the layer's mean Λ.</param>
/// <param name="Absolute">Whether it is λ itself.</param>
[Choice("ek-fac", "Kronecker factors of each dense layer, with corrected eigenvalues (Grosse et al., 2023)")]
internal sealed record EkFac(
    [Key("what is added to the eigenvalues of a layer, as a fraction of their mean", Above = 0)] double Damping = 0.1,
    [Key("add the damping as it is instead")] bool Absolute = false) : InverseCurvature
{
    /// <inheritdoc/>
    public override string? Lacks(Problem problem) => ILayered.Of(problem) is null ? "problem.model: mlp or softmax, which have dense layers alone, or --curvature identity" : null;

    /// <inheritdoc/>
    public override double[] Solve(Problem problem, double[] w, double[] v, CancellationToken cancellation)
    {
        ILayered[] nodes = ILayered.Of(problem) ?? throw new ArgumentException($"expected {Lacks(problem)}", nameof(problem));
        Matrix<double>[] qA = Bases(Mean(false, (_, rows) => rows.Inputs.TransposeThisAndMultiply(rows.Inputs)));
        Matrix<double>[] qS = Bases(Mean(true, (_, rows) => Sum(rows.Gradients.Select(s => s.TransposeThisAndMultiply(s)))));
        Matrix<double>[] Λ = Mean(true, (l, rows) => Sum(rows.Gradients.Select(s => Squares(s * qS[l]))).TransposeThisAndMultiply(Squares(rows.Inputs * qA[l])));
        double[] p = new double[v.Length];
        foreach ((int l, Layer layer) in nodes[0].Layers.Index())
        {
            // a layer behind dead units has no curvature, and no gradient
            double λ = Absolute ? Damping : Damping * Math.Max(Λ[l].Enumerate().Average(), 1e-30);
            layer.Write(qS[l] * (qS[l].Transpose() * layer.Read(v) * qA[l]).PointwiseDivide(Λ[l] + (nodes[0].L2 + λ)) * qA[l].Transpose(), p);
        }
        return p;

        // for each layer, from sums over some rows
        Matrix<double>[] Mean(bool withGradients, Func<int, LayerView, Matrix<double>> sum) => nodes
            .SelectMany((f, i) => f.Pass(w, withGradients).Select(views => views.Select((rows, l) => problem.Weight(i) / f.Rows * sum(l, rows)).ToArray()))
            .Aggregate((total, part) => cancellation.IsCancellationRequested ? throw new OperationCanceledException(cancellation) : [.. total.Zip(part, (a, b) => a + b)]);
    }

    private static Matrix<double>[] Bases(Matrix<double>[] factors) => [.. factors.Select(factor => factor.Evd(Symmetricity.Symmetric).EigenVectors)];

    private static Matrix<double> Sum(IEnumerable<Matrix<double>> terms) => terms.Aggregate((a, b) => a + b);

    private static Matrix<double> Squares(Matrix<double> m) => m.PointwiseMultiply(m);
}
