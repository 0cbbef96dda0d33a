using Gossip.Core;
using MathNet.Numerics.Providers.LinearAlgebra;

namespace Gossip.Data.Formulas;

/// <summary>
/// The basis of R's <c>ns</c>: the cubic B-splines but the first, combined so that their second derivatives vanish at the boundary knots.
/// Beyond these knots the functions are straight lines.
/// </summary>
internal sealed class NaturalSpline
{
    private const int Order = 4;

    private readonly double[] _knots;

    /// <summary>The unit normals of Householder's two reflections, which turn the two constraints into the first two coordinates.</summary>
    private readonly double[][] _normals;

    /// <param name="inner">The inner knots, ascending.</param>
    /// <param name="low">The lower boundary knot.</param>
    /// <param name="high">The upper boundary knot.</param>
    public NaturalSpline(double[] inner, double low, double high)
    {
        _knots = [low, low, low, low, .. inner, high, high, high, high];
        double[] first = NormalOf(Splines(low, Order, derivative: 2)[1..], 0);
        double[] second = Splines(high, Order, derivative: 2)[1..];
        Reflect(second, first);
        _normals = [first, NormalOf(second, 1)];
    }

    /// <summary>The number of functions: one more than the inner knots.</summary>
    public int Width => _knots.Length - 2 * Order + 1;

    public double[] At(double x)
    {
        double inside = Math.Clamp(x, _knots[0], _knots[^1]);
        double[] basis = Splines(inside, Order, derivative: 0)[1..];
        if (x != inside)
            Add(x - inside, Splines(inside, Order, derivative: 1)[1..], basis);
        foreach (double[] normal in _normals)
            Reflect(basis, normal);
        return basis[2..];
    }

    /// <summary>A derivative of all B-splines of an order, by the recursion of Cox and de Boor.</summary>
    private double[] Splines(double x, int order, int derivative)
    {
        double[] t = _knots;
        double[] b = new double[t.Length - order];
        if (order == 1)
        {
            b[Math.Clamp(Array.FindLastIndex(t, knot => knot <= x), Order - 1, t.Length - Order - 1)] = 1;
            return b;
        }
        double[] lower = Splines(x, order - 1, Math.Max(0, derivative - 1));
        for (int i = 0; i < b.Length; i++)
        {
            double left = lower[i] == 0 ? 0 : lower[i] / (t[i + order - 1] - t[i]);
            double right = lower[i + 1] == 0 ? 0 : lower[i + 1] / (t[i + order] - t[i + 1]);
            b[i] = derivative > 0 ? (order - 1) * (left - right) : (x - t[i]) * left + (t[i + order] - x) * right;
        }
        return b;
    }

    /// <summary>The reflection that clears a vector behind the place <paramref name="k"/>, with LINPACK's choice of sign.</summary>
    private static double[] NormalOf(double[] vector, int k)
    {
        Array.Clear(vector, 0, k);
        vector[k] += (vector[k] < 0 ? -1 : 1) * Math.Sqrt(InOrder.Dot(vector, vector));
        double length = Math.Sqrt(InOrder.Dot(vector, vector));
        return Array.ConvertAll(vector, each => each / length);
    }

    private static void Reflect(double[] vector, double[] normal) => Add(-2 * InOrder.Dot(normal, vector), normal, vector);

    private static void Add(double factor, double[] x, double[] to) =>
        LinearAlgebraControl.Provider.AddVectorToScaledVector(to, factor, x, to);
}
