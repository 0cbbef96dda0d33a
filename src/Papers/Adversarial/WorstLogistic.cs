using Gossip.Methods;
using Gossip.Objectives;

namespace Gossip.Papers.Adversarial;

/// <summary>
/// A linear model needs no inner steps: φ = log(1 + exp(−b aᵀx + ε|x|₁)), and ε|x|₂ for a ball of the 2-norm. The intercept is left out of
/// these norms. At a kink the norm has slope 0, as signed steps have it.
/// </summary>
internal sealed class WorstLogistic(Logistic plain, Table data, int inputs, double radius, bool isRound, bool trains) : IFiniteSum, IPerturbed
{
    private readonly double[] _a = data.Features, _b = data.Targets;
    private readonly int[] _all = [.. Enumerable.Range(0, data.Rows)];
    private readonly double _epsilon = trains ? radius : 0;

    public int Dimension => plain.Dimension;

    public int Rows => plain.Rows;

    public int Classes => 2;

    public double L2 => plain.L2;

    public double Mu => plain.Mu;

    /// <summary>That of rows moved by ε; the curvature of the norm itself has no bound, and is left out.</summary>
    public double L => Math.Pow(Math.Sqrt(plain.L - L2) + _epsilon * Math.Sqrt(isRound ? 1 : inputs) / 2, 2) + L2;

    public double Value(ReadOnlySpan<double> x)
    {
        double sum = 0, lost = _epsilon * Norm(x);
        for (int r = 0; r < Rows; r++)
        {
            double t = lost - Margin(r, x);
            sum += Math.Max(t, 0) + Math.Log(1 + Math.Exp(-Math.Abs(t)));
        }
        return sum / Rows + L2 / 2 * Vectors.Dot(x, x);
    }

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        gradient.Clear();
        Dense.Add(L2, x[..Dimension], gradient);
        AddRowGradients(x, _all, 1.0 / Rows, gradient);
    }

    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        double norm = Norm(x), sum = 0;
        foreach (int r in rows)
        {
            double slope = scale / (1 + Math.Exp(Margin(r, x) - _epsilon * norm));
            Dense.Add(-slope * _b[r], Row(r), gradient);
            sum += slope;
        }
        for (int k = 0; k < inputs; k++) gradient[k] += sum * _epsilon * (isRound && norm > 0 ? x[k] / norm : Dense.Sign(x[k]));
    }

    public IEnumerable<(int Known, int Predicted)> Classify(ReadOnlySpan<double> x) => plain.Classify(x);

    public double Accuracy(ReadOnlySpan<double> x) => plain.Accuracy(x);

    public double PerturbedAccuracy(ReadOnlySpan<double> x)
    {
        double lost = radius * Norm(x), right = 0;
        for (int r = 0; r < Rows; r++) right += _b[r] * (Margin(r, x) - lost) > 0 == _b[r] > 0 ? 1 : 0;
        return right / Rows;
    }

    private ReadOnlySpan<double> Row(int r) => _a.AsSpan(r * Dimension, Dimension);

    private double Margin(int r, ReadOnlySpan<double> x) => _b[r] * Vectors.Dot(Row(r), x);

    private double Norm(ReadOnlySpan<double> x)
    {
        double sum = 0;
        foreach (double each in x[..inputs]) sum += isRound ? each * each : Math.Abs(each);
        return isRound ? Math.Sqrt(sum) : sum;
    }
}
