using Gossip.Core.Kernels;

namespace Gossip.Data.Tables;

/// <summary>
/// The Gram matrices of nodes whose rows stay in a file. They give the whitening, μ and L to a process that holds few of the rows. The
/// file's first pass sums them, or else a further pass does at their first use.
/// </summary>
/// <param name="nodes">The rows of all nodes.</param>
/// <param name="rowWeights">What a row of each node counts in the pooled matrix.</param>
/// <param name="areApart">Whether each node has its own matrix. Otherwise there is only the pooled one.</param>
/// <param name="device">Makes a sum on a device for rows of a width, or returns null for the CPU.</param>
internal sealed class FileGrams(RowsInFile[] nodes, double[] rowWeights, bool areApart, Func<int, IProductSum?> device)
{
    /// <summary>The numbers that wait for their products, in all sums together.</summary>
    private const int StretchNumbers = 1 << 20;

    private readonly Lock _gate = new();
    private Products[]? _products;

    private RowFile File => nodes[0].File;

    /// <summary>Sums the products during a pass, which shows all rows of the file and returns whether they were regular.</summary>
    public bool TrySum(Func<RowVisitor, bool> pass)
    {
        int[] owners = new int[File.Rows];
        Array.Fill(owners, -1);
        foreach ((int node, RowsInFile rows) in nodes.Index())
        foreach (int row in rows.Places)
            owners[row] = node;
        double[] roots = Array.ConvertAll(rowWeights, weight => areApart ? 1 : Math.Sqrt(weight));
        int count = areApart ? nodes.Length : 1;
        int stretch = Math.Max(Gram.Panel, StretchNumbers / count / File.Width);
        ProductSums[] sums = [.. Enumerable.Range(0, count).Select(_ => new ProductSums(File.Width, stretch, device(File.Width + 1)))];
        try
        {
            _products = pass(Take) ? Array.ConvertAll(sums, sum => sum.Total()) : null;
            return _products is not null;
        }
        finally
        {
            Array.ForEach(sums, sum => sum.Dispose());
        }

        void Take(int row, ReadOnlySpan<float> numbers)
        {
            if (owners[row] is >= 0 and var node)
                sums[areApart ? node : 0].Add(numbers, roots[node]);
        }
    }

    /// <summary>Gives the prepared rows of each node their matrix, where the nodes have their own.</summary>
    public void Offer(IEnumerable<RowsInFile> prepared)
    {
        foreach ((int node, RowsInFile rows) in prepared.Index())
            rows.Gram = areApart ? () => Of(node, rows) : null;
    }

    /// <summary>The lower triangle of the weighted Σ aaᵀ over all nodes, whose features are prepared like those of some rows.</summary>
    public double[] Pooled(RowsInFile prepared)
    {
        double[] gram = new double[Gram.PlaceOf(prepared.Width, 0)];
        foreach ((int node, Products products) in Summed().Index())
            products.AddTo(gram, areApart ? rowWeights[node] : 1, prepared);
        return gram;
    }

    private AlignedMatrix Of(int node, RowsInFile prepared)
    {
        double[] triangle = new double[Gram.PlaceOf(prepared.Width, 0)];
        Summed()[node].AddTo(triangle, scale: 1, prepared);
        AlignedMatrix gram = new(prepared.Width, prepared.Width, brief: true);
        for (int i = 0; i < gram.Rows; i++)
        for (int j = 0; j <= i; j++)
            gram[i][j] = gram[j][i] = triangle[Gram.PlaceOf(i, j)];
        return gram;
    }

    private Products[] Summed()
    {
        lock (_gate)
        {
            if (_products is null)
                TrySum(PassAgain);
            return _products!;
        }

        bool PassAgain(RowVisitor visit)
        {
            File.Visit(visit);
            return true;
        }
    }
}
