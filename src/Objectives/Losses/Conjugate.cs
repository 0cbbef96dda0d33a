using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Objectives.Kernels;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Losses;

/// <summary>
/// The conjugate f*(y) = max yᵀx − f(x) of a strongly convex quadratic f(x) = ½xᵀHx − hᵀx + c. Its gradient is the exact dual
/// solve ∇f*(y) = argmin f(x) − yᵀx = H⁻¹(y + h), with H⁻¹ formed once by Cholesky's factorisation.
/// </summary>
internal sealed unsafe class Conjugate : IObjective
{
    private readonly ITwiceDifferentiable _f;
    private readonly SymmetricForm _inverse;
    private readonly double[]? _origin;

    /// <summary>The conjugate of a quadratic with μ &gt; 0, <see cref="Accepts"/> says which.</summary>
    public Conjugate(ITwiceDifferentiable f) : this(f, null)
    {
    }

    /// <summary>The same with its origin moved to the padded point ξ, which is y ↦ f*(ξ + y).</summary>
    internal Conjugate(ITwiceDifferentiable f, double[]? origin)
    {
        if (!Accepts(f)) throw new ArgumentException("only strongly convex quadratics have a conjugate here", nameof(f));
        (_f, _origin) = (f, origin);
        int d = f.Dimension;
        Capacity.Require(d, d, "the exact dual solve of this method");
        double[] zero = new double[Padding.Of(d)], g = new double[Padding.Of(d)];
        f.Gradient(zero, 0, g);
        Matrix<double> h = Matrix<double>.Build.Dense(d, d);
        f.AddHessian(zero, 1, h);
        Matrix<double> inverse = h.Cholesky().Solve(Matrix<double>.Build.DenseIdentity(d));
        Vector<double> centre = inverse * Vector<double>.Build.Dense(d, k => g[k] - (origin?[k] ?? 0));
        _inverse = SymmetricForm.Of(inverse, centre.AsArray());
    }

    /// <summary>Whether an objective is a strongly convex quadratic with exact gradients.</summary>
    public static bool Accepts(IObjective f) => f is ITwiceDifferentiable { IsQuadratic: true, Mu: > 0 };

    /// <inheritdoc/>
    public int Dimension => _f.Dimension;

    /// <inheritdoc/>
    public double Mu => 1 / _f.L;

    /// <inheritdoc/>
    public double L => 1 / _f.Mu;

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x)
    {
        double[] at = new double[Padding.Of(Dimension)];
        Gradient(x, 0, at);
        double product = 0;
        for (int k = 0; k < Dimension; k++) product += (x[k] + (_origin?[k] ?? 0)) * at[k];
        return product - _f.Value(at);
    }

    /// <inheritdoc/>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        PaddedLayout.Check(Dimension, x, gradient);
        fixed (double* from = x, to = gradient) _inverse.Apply(from, to);
        GC.KeepAlive(this);
    }
}
