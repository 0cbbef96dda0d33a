using Gossip.Core.Kernels;

namespace Gossip.Objectives.Likelihoods;

/// <summary>Σ c·vvᵀ of vectors that come one at a time. They are multiplied in blocks.</summary>
internal sealed class OuterProducts(int length)
{
    private readonly AlignedMatrix _block = new(Gram.Block, length, brief: true);
    private readonly AlignedMatrix _sum = new(length, length, brief: true);
    private readonly double[] _factors = new double[Gram.Block];
    private int _count;

    public void Add(double c, ReadOnlySpan<double> v)
    {
        v.CopyTo(_block[_count]);
        _factors[_count++] = c;
        if (_count == Gram.Block)
            AddBlock();
    }

    /// <summary>Writes the lower triangle, row after row.</summary>
    public void CopyTo(Span<double> triangle)
    {
        AddBlock();
        for (int i = 0; i < length; i++)
            _sum[i][..(i + 1)].CopyTo(triangle[Gram.PlaceOf(i, 0)..]);
        GC.KeepAlive(this);
    }

    private void AddBlock()
    {
        Gram.AddBlock(_block, 0, _factors.AsSpan(0, _count), RowTiles.Lines.Of(_sum, 0), isApart: true);
        _count = 0;
    }
}
