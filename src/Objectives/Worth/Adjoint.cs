using Gossip.Core;
using Gossip.Objectives.Kernels;
using Gossip.Objectives.Losses;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Worth;

/// <summary>pᵀHp/2 − pᵀb, with the Hessian H of a node's objective at w. It has that objective's μ and L, so the same method minimises it.</summary>
internal sealed unsafe class Adjoint(IRowHessians f, double[] w, double[] b) : ITwiceDifferentiable
{
    /// <summary>Up to this dimension H is formed once.</summary>
    private const int Dense = 1000;
    private readonly SymmetricForm? _form = f.Dimension <= Math.Min(Dense, 8L * f.Rows) ? Formed(f, w, b) : null;

    public int Dimension => f.Dimension;

    public double Mu => f.Mu;

    public double L => f.L;

    public bool IsQuadratic => true;

    public double Value(ReadOnlySpan<double> x) => Divergence(x, new double[b.Length]) - InOrder.Dot(x, b);

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        PaddedLayout.Check(Dimension, x, gradient);
        if (_form is { } form)
        {
            fixed (double* from = x, to = gradient) form.Apply(from, to);
            GC.KeepAlive(this);
            return;
        }
        for (int k = 0; k < b.Length; k++) gradient[k] = -b[k];
        f.AddHessianProduct(w, x, 1, gradient);
    }

    public void AddHessian(ReadOnlySpan<double> x, double scale, Matrix<double> h) => f.AddHessian(w, scale, h);

    public void AddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result) => f.AddHessianProduct(w, v, scale, result);

    public double Divergence(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        double[] delta = new double[b.Length], product = new double[b.Length];
        for (int k = 0; k < Dimension; k++) delta[k] = x[k] - y[k];
        f.AddHessianProduct(w, delta, 1, product);
        return InOrder.Dot(delta, product) / 2;
    }

    private static SymmetricForm Formed(IRowHessians f, double[] w, double[] b)
    {
        Matrix<double> h = Matrix<double>.Build.Dense(f.Dimension, f.Dimension);
        f.AddHessian(w, 1, h);
        return SymmetricForm.Of(h, b.AsSpan(0, f.Dimension));
    }
}
