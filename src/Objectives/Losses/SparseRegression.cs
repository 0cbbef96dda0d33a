namespace Gossip.Objectives.Losses;

/// <summary>Compressed rows with numbers as targets, of which a prediction t says <paramref name="response"/>(t).</summary>
internal sealed class SparseRegression<TLink>(Table data, double l2, TLink link, Func<double, double> response)
    : SparsePointwise<TLink>(data, l2, link),
        IRegression
    where TLink : struct, IPointwiseLoss
{
    public double Predict(int row, int output, ReadOnlySpan<double> x) => response(A.Dot(row, x[(output * Width)..]));
}
