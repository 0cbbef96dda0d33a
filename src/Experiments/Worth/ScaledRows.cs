using Gossip.Methods;
using Gossip.Objectives;

namespace Gossip.Experiments.Worth;

/// <summary>A network's objective times a factor. With 0, its node passes models on and adds nothing to them.</summary>
internal sealed class ScaledRows(IFiniteSum f, double factor) : IFiniteSum, INamedParameters
{
    public int Dimension => f.Dimension;

    public double Mu => factor * f.Mu;

    public double L => f.L;

    public int Rows => f.Rows;

    public int RowsAtOnce => f.RowsAtOnce;

    public double L2 => factor * f.L2;

    public IReadOnlyList<NamedArray> Parameters => ((INamedParameters)f).Parameters;

    public bool IsSingle => ((INamedParameters)f).IsSingle;

    public double Value(ReadOnlySpan<double> x) => factor * f.Value(x);

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        f.Gradient(x, draw, gradient);
        Vectors.Scale(factor, gradient);
    }

    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient) => f.AddRowGradients(x, rows, factor * scale, gradient);
}
