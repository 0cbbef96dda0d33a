using Matrix = MathNet.Numerics.LinearAlgebra.Matrix<double>;
using Vector = MathNet.Numerics.LinearAlgebra.Vector<double>;

namespace Gossip.Papers.Fields;

/// <summary>A normal distribution.</summary>
internal sealed record Gaussian(Vector Mean, Matrix Covariance)
{
    /// <summary>E xxᵀ.</summary>
    public Matrix Moments => Covariance + Mean.OuterProduct(Mean);

    /// <summary>The posterior after a likelihood exp(shiftᵀx − xᵀ·precision·x/2). The precision may be singular.</summary>
    public Gaussian Given(Matrix precision, Vector shift)
    {
        Matrix covariance = (Matrix.Build.DenseIdentity(Mean.Count) + Covariance * precision).LU().Solve(Covariance);
        return new(Mean + covariance * (shift - precision * Mean), covariance);
    }
}

/// <summary>
/// Independent Gaussian processes with the Matérn 3/2 kernel and variance 1, on the points 0, 1, 2, …
/// Their values and slopes form a Markov chain, so a posterior takes time in proportion to the points.
/// </summary>
internal sealed class MaternChain
{
    private readonly Matrix _transition;
    private readonly Matrix _stationary;
    private readonly Matrix _noise;

    /// <summary>A state has the values of all processes, and then their slopes.</summary>
    public MaternChain(int processes, double length)
    {
        double λ = Math.Sqrt(3) / length;
        Matrix identity = Matrix.Build.DenseIdentity(processes);
        Matrix step = Math.Exp(-λ) * Matrix.Build.DenseOfRowArrays([1 + λ, 1], [-λ * λ, 1 - λ]);
        _transition = step.KroneckerProduct(identity);
        _stationary = Matrix.Build.DenseOfDiagonalArray([1, λ * λ]).KroneckerProduct(identity);
        _noise = _stationary - _transition * _stationary.TransposeAndMultiply(_transition);
    }

    /// <summary>The posterior at each point, from a likelihood at each: Kalman's filter, and the smoother of Rauch, Tung and Striebel.</summary>
    public Gaussian[] Posterior(IReadOnlyList<(Matrix Precision, Vector Shift)> likelihoods)
    {
        Gaussian[] states = new Gaussian[likelihoods.Count];
        for (int i = 0; i < states.Length; i++)
        {
            Gaussian prior = i == 0 ? new(Vector.Build.Dense(_stationary.RowCount), _stationary) : Next(states[i - 1]);
            states[i] = prior.Given(likelihoods[i].Precision, likelihoods[i].Shift);
        }
        for (int i = states.Length - 2; i >= 0; i--)
        {
            Gaussian predicted = Next(states[i]);
            Matrix gain = predicted.Covariance.LU().Solve(_transition * states[i].Covariance).Transpose();
            states[i] = new(
                states[i].Mean + gain * (states[i + 1].Mean - predicted.Mean),
                states[i].Covariance + gain * (states[i + 1].Covariance - predicted.Covariance).TransposeAndMultiply(gain)
            );
        }
        return states;
    }

    private Gaussian Next(Gaussian state) =>
        new(_transition * state.Mean, _transition * state.Covariance.TransposeAndMultiply(_transition) + _noise);
}
