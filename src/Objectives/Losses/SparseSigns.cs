namespace Gossip.Objectives.Losses;

/// <summary>Compressed rows with the targets −1 and 1, between which the sign of a prediction decides.</summary>
internal sealed class SparseSigns<TLink> : SparsePointwise<TLink>, IClassifier
    where TLink : struct, IPointwiseLoss
{
    public SparseSigns(Table data, double l2, TLink link)
        : base(data, l2, link)
    {
        if (!data.Targets.All(b => b is 1 or -1))
            throw new ArgumentException("targets must be -1 or 1", nameof(data));
    }

    public int Classes => 2;

    public IEnumerable<(int Known, int Predicted)> Classify(ReadOnlySpan<double> x)
    {
        (int, int)[] rows = new (int, int)[Rows];
        for (int r = 0; r < Rows; r++)
            rows[r] = (Targets[r] > 0 ? 1 : 0, A.Dot(r, x) > 0 ? 1 : 0);
        return rows;
    }

    public double Accuracy(ReadOnlySpan<double> x) => (double)Classify(x).Count(row => row.Known == row.Predicted) / Rows;
}
