namespace Gossip.Data.Tables;

/// <summary>Sums w·zzᵀ in float64 over stretches of rows a, where z = a − origin.</summary>
internal interface IProductSum : IDisposable
{
    /// <param name="rows">The rows, one after another.</param>
    /// <param name="origin">The origin, as long as a row.</param>
    /// <param name="roots">√w of each row.</param>
    void Add(ReadOnlySpan<float> rows, double[] origin, ReadOnlySpan<double> roots);

    /// <summary>The lower triangle of the sum, row after row.</summary>
    double[] Total();
}
