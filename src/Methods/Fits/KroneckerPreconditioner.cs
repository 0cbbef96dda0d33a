using Gossip.Objectives.Likelihoods;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.LinearAlgebra.Factorization;

namespace Gossip.Methods.Fits;

/// <summary>
/// The inverse of G ⊗ S/tr(S) + l2 for several outputs. In the basis of S's eigenvectors it falls apart into one matrix sG + l2 for each
/// eigenvalue s.
/// </summary>
internal sealed class KroneckerPreconditioner : Preconditioner
{
    /// <summary>The share of G's diagonal that is added to it, so that aliased features take no long steps.</summary>
    private const double Ridge = 1e-6;

    private readonly int _width;
    private readonly Matrix<double> _basis;
    private readonly double[] _values;
    private readonly Factor[] _factors;

    public KroneckerPreconditioner(ModelShape shape, RowTotals totals, double[] l2)
    {
        _width = shape.Width;
        Symmetric ofOutputs = new(shape.Outputs, totals.OutputFactor);
        Matrix<double> s = Matrix<double>.Build.Dense(shape.Outputs, shape.Outputs, (i, j) => ofOutputs[i][j]);
        Evd<double> modes = (s / Math.Max(s.Trace(), double.Epsilon)).Evd(Symmetricity.Symmetric);
        double[] values = [.. modes.EigenValues.Select(value => Math.Max(value.Real, Ridge))];
        // Adding one number to all classes changes no probability, so that direction gets no long steps.
        values[0] = shape.Classes > 0 ? values[1] : values[0];
        _basis = modes.EigenVectors;
        _factors = new Factor[values.Length];
        for (int mode = 0; mode < values.Length; mode++)
        {
            bool isRepeated = mode > 0 && values[mode] - values[mode - 1] <= 1e-9 * values[mode];
            _factors[mode] = isRepeated ? _factors[mode - 1] : FactorOf(totals, values[mode], l2);
        }
        _values = values;
    }

    public override void Solve(double c, double[] v, double[] result)
    {
        double[][] solved = new double[_factors.Length][];
        for (int mode = 0; mode < solved.Length; mode++)
        {
            double[] part = new double[_width];
            for (int o = 0; o < solved.Length; o++)
                FitVectors.Add(_basis[o, mode], v.AsSpan(o * _width, _width), part);
            solved[mode] = _factors[mode].Solve(part);
        }
        Array.Clear(result);
        for (int mode = 0; mode < solved.Length; mode++)
        for (int o = 0; o < solved.Length; o++)
            FitVectors.Add(c * _basis[o, mode] / _values[mode], solved[mode], result.AsSpan(o * _width));
    }

    /// <summary>The factor of G + l2/s.</summary>
    private Factor FactorOf(RowTotals totals, double s, double[] l2)
    {
        Symmetric g = new(_width, totals.FeatureFactor);
        for (int k = 0; k < _width; k++)
            g[k][k] += Ridge * g[k][k] + l2[k] / s;
        return new(g, [.. Enumerable.Range(0, _width)]);
    }
}
