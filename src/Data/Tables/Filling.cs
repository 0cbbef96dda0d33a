using System.Numerics;
using System.Runtime.CompilerServices;

namespace Gossip.Data.Tables;

/// <summary>What takes the place of the gaps in a feature, and whether an indicator marks them.</summary>
internal readonly record struct Fill(int Column, double Value, bool IsMarked);

/// <summary>Fills the gaps of some features. The indicators of gaps follow all features.</summary>
internal sealed class Filling : RowStep
{
    private readonly double[] _fills;
    private readonly int[] _marked;

    public Filling(int before, IReadOnlyList<Fill> gaps)
        : base(before + gaps.Count(gap => gap.IsMarked))
    {
        _marked = [.. gaps.Where(gap => gap.IsMarked).Select(gap => gap.Column)];
        _fills = [.. Enumerable.Repeat(double.NaN, before)];
        foreach (Fill gap in gaps)
            _fills[gap.Column] = gap.Value;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Apply(ReadOnlySpan<double> from, Span<double> to)
    {
        for (int mark = 0; mark < _marked.Length; mark++)
            to[from.Length + mark] = double.IsNaN(from[_marked[mark]]) ? 1 : 0;
        int k = 0;
        for (; k + Vector<double>.Count <= from.Length; k += Vector<double>.Count)
        {
            Vector<double> cells = new(from[k..]);
            Vector.ConditionalSelect(Vector.IsNaN(cells), new(_fills, k), cells).CopyTo(to[k..]);
        }
        for (; k < from.Length; k++)
            to[k] = ValueOf(k, from[k]);
    }

    public override int SourceOf(int feature) => feature < _fills.Length ? feature : _marked[feature - _fills.Length];

    public override double ValueOf(int feature, double source) =>
        feature >= _fills.Length ? (double.IsNaN(source) ? 1 : 0)
        : double.IsNaN(source) ? _fills[feature]
        : source;
}
