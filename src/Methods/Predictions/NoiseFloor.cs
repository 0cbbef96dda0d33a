using Gossip.Methods.Linear;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Methods.Predictions;

/// <summary>Where a method with clocks levels off when every gradient has noise: the second moments that no longer change.</summary>
/// <param name="OfMean">E|x̄ − x*|² of the nodes' mean.</param>
/// <param name="OfNode">E|xᵢ − x*|², averaged over the nodes.</param>
internal readonly record struct NoiseFloor(double OfMean, double OfNode)
{
    private const double MostWork = 1e8;

    /// <summary>
    /// The floor on quadratics. Each eigenvector of the mean Hessian is taken by itself, which is exact where the Hessians commute.
    /// Throws <see cref="ArithmeticException"/> where the method diverges, or the problem is too large.
    /// </summary>
    /// <param name="method">A primal method.</param>
    /// <param name="rated">Its graph.</param>
    /// <param name="hessians">Hᵢ.</param>
    /// <param name="deviations">The noise of node i, in each entry of its gradients.</param>
    public static NoiseFloor Of(LinearMethod method, RatedGraph rated, Hessians hessians, IReadOnlyList<double> deviations)
    {
        if (hessians.Dimension * Math.Pow(hessians.Nodes * method.Rows.Length, 3) > MostWork) throw new ArithmeticException("the problem is too large");
        IEnumerable<double[]> directions = hessians.Curvatures
            ?? hessians.Mean().Evd(Symmetricity.Symmetric).EigenVectors.EnumerateColumns().Select(u => Enumerable.Range(0, hessians.Nodes).Select(i => u * hessians[i] * u).ToArray());
        NoiseFloor[] each = [.. directions.Select(h => Along(method, rated, h, deviations, hessians.Curvatures is null ? 1e-3 : 1e-11))];
        return new(each.Sum(floor => floor.OfMean), each.Sum(floor => floor.OfNode));
    }

    private static NoiseFloor Along(LinearMethod method, RatedGraph rated, double[] h, IReadOnlyList<double> deviations, double tolerance)
    {
        int n = h.Length;
        RowSystem system = RowSystem.Of(method, h.Average(), 2 * rated.TotalRate / n);
        MeanOperator mean = new(system, rated, [.. h.Select(own => (double[])[own])], 1);
        (MomentOperator moments, Func<Matrix<double>, Matrix<double>> solve) = (new(mean), Lyapunov(mean));
        Matrix<double> kicks = OfNodes(system.Gain) * Matrix<double>.Build.Diagonal([.. deviations]), noise = kicks.TransposeAndMultiply(kicks), read = OfNodes(system.Estimate);
        Matrix<double> S = 0 * noise, image = 0 * noise;
        // the mean's part is solved for, and what random events add is iterated
        for (double last = 0, turn = 0; turn < 1000 && double.IsFinite(last); turn++)
        {
            moments.Apply(S.AsColumnMajorArray(), image.AsColumnMajorArray());
            S += solve(image - mean.Shift * S + noise);
            S = (S + S.Transpose()) / 2;
            moments.Project(S.AsColumnMajorArray());
            Matrix<double> X = read.TransposeThisAndMultiply(S) * read;
            if (Math.Abs(X.Trace() - last) <= tolerance * last) return new(X.RowSums().Sum() / (n * n), X.Trace() / n);
            last = X.Trace();
        }
        throw new ArithmeticException("the noise does not level off");

        Matrix<double> OfNodes(double[] rows) => Matrix<double>.Build.Dense(mean.Size, n, (a, i) => a % n == i ? rows[a / n] : 0);
    }

    /// <summary>Q ↦ the S with MS + SMᵀ + Q = 0, by Cayley's transform and repeated squaring (Smith, 1968).</summary>
    private static Func<Matrix<double>, Matrix<double>> Lyapunov(MeanOperator mean)
    {
        int size = mean.Size;
        Matrix<double> I = Matrix<double>.Build.DenseIdentity(size), P = I.Clone(), M = 0 * I;
        mean.Project(P.AsColumnMajorArray(), size);
        mean.Apply(P.AsColumnMajorArray(), M.AsColumnMajorArray(), size, new double[mean.Stack * size], new double[mean.Stack * size]);
        // deviations that cannot be are damped, which changes nothing
        M = M.Transpose() + P - I;
        const double Pole = 0.1;
        Matrix<double> inverse = (Pole * I - M).Inverse();
        List<Matrix<double>> powers = [];
        for (Matrix<double> A = inverse * (Pole * I + M); !(A.L1Norm() < 0.05); A *= A)
            powers.Add(powers.Count < 40 ? A : throw new ArithmeticException("the noise does not level off"));
        return Q => powers.Aggregate(2 * Pole * (inverse * Q).TransposeAndMultiply(inverse), (S, A) => S + (A * S).TransposeAndMultiply(A));
    }
}
