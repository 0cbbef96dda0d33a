using System.Runtime.CompilerServices;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>The first step from a file's cells to features: it takes some columns, and turns the codes of texts into indicators.</summary>
internal sealed class ColumnCoding : RowStep
{
    private readonly ColumnRun[] _numbers;
    private readonly Indicators[] _texts;

    /// <summary>For each feature, its column, and the indicators that it is one of.</summary>
    private readonly int[] _columns;
    private readonly Indicators?[] _groups;

    /// <param name="data">The cells.</param>
    /// <param name="columns">The columns that become features.</param>
    /// <param name="texts">The texts of each of them; null for numbers.</param>
    public ColumnCoding(RawData data, int[] columns, TextColumn?[] texts)
        : base(texts.Sum(each => each?.Width ?? 1))
    {
        (_columns, _groups) = (new int[Width], new Indicators?[Width]);
        for (int p = 0, first = 0; p < columns.Length; p++)
        {
            int width = texts[p]?.Width ?? 1;
            Array.Fill(_columns, columns[p], first, width);
            if (texts[p] is { Width: > 0 } known)
                Array.Fill(_groups, new(columns[p], first, known, known.Places(data, columns[p])), first, width);
            first += width;
        }
        _numbers = ColumnRun.Of([.. _columns.Select((column, k) => _groups[k] is null ? column : -1)]);
        _texts = [.. _groups.OfType<Indicators>().Distinct()];
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Apply(ReadOnlySpan<double> from, Span<double> to)
    {
        if (_texts.Length > 0)
            to.Clear();
        foreach (ColumnRun run in _numbers)
            run.Copy(from, to);
        foreach (Indicators group in _texts)
        {
            (int feature, double value) = group.EntryOf(from[group.Column]);
            if (double.IsNaN(value))
                to.Slice(group.First, group.Width).Fill(value);
            else
                to[feature] = value;
        }
    }

    public override int SourceOf(int feature) => _columns[feature];

    public override double ValueOf(int feature, double source) =>
        _groups[feature]?.EntryOf(source) is not var (own, value) ? source
        : own == feature || double.IsNaN(value) ? value
        : 0;

    /// <summary>The same features as compressed rows, with an entry for each column: its number, or 1 at its text's indicator.</summary>
    public SparseRows Compress(RawData data)
    {
        int[] firsts = [.. Enumerable.Range(0, Width).Where(k => (_groups[k]?.First ?? k) == k)];
        double[] cells = data.Values;
        SparseBuilder rows = new(data.Rows * firsts.Length);
        for (int start = 0; start < cells.Length; start += data.Width)
        {
            foreach (int first in firsts)
            {
                double cell = cells[start + _columns[first]];
                (int feature, double value) = _groups[first]?.EntryOf(cell) ?? (first, cell);
                rows.Add(feature, value);
            }
            rows.EndRow();
        }
        return rows.Build(Width, Array.FindAll(firsts, first => _groups[first] is null or { IsFlag: true }));
    }

    /// <summary>The features of one column of texts. <paramref name="places"/> has each code's place among the texts.</summary>
    private sealed class Indicators(int column, int first, TextColumn texts, int[] places)
    {
        /// <summary>The entry of a gap, and then that of each code.</summary>
        private readonly (int Feature, double Value)[] _entries = [.. places.Prepend(-1).Select(texts.EntryOf)];

        public int Column => column;

        public int First => first;

        public int Width { get; } = texts.Width;

        public bool IsFlag { get; } = texts.IsFlag;

        /// <summary>The one feature that a cell sets, and its value. NaN makes gaps of all features of the column.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public (int Feature, double Value) EntryOf(double cell)
        {
            (int feature, double value) = _entries[double.IsNaN(cell) ? 0 : (int)cell + 1];
            return (first + feature, value);
        }
    }
}
