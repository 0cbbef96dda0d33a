using System.Runtime.CompilerServices;

namespace Gossip.Methods.Online;

/// <summary>The kinds of states of a <see cref="LiveModel"/>. States of one kind have the same size.</summary>
internal enum FeatureKind
{
    /// <summary>Moments alone, of a numeric target or its residuals.</summary>
    Target,

    /// <summary>Moments, and a level for each output.</summary>
    Intercept,

    /// <summary>Moments, and a level and a slope for each output.</summary>
    Number,

    /// <summary>A level for each output.</summary>
    Text,

    /// <summary>Moments whose mean is the lead of the <see cref="ScoreTrust"/>, and its numbers for each output.</summary>
    Trust,
}

/// <summary>Holds the states of features in pages of flat arrays. It grows by a page at a time, so no state ever moves.</summary>
/// <param name="outputs">The scores of a row.</param>
/// <param name="knownOutputs">The first outputs, which the source of the states has. The others are classes that were appended.</param>
internal sealed class FeaturePages(int outputs, int knownOutputs)
{
    private const int IndexBits = 10;

    /// <summary>A page has at most about so many weights, which keeps it off the heap of large objects.</summary>
    private const int WeightsOfPage = 2048;

    private readonly List<FeaturePage> _pages = [];

    /// <summary>The number of the last page of each kind; −1 before the first.</summary>
    private readonly int[] _last = [-1, -1, -1, -1, -1];

    public IEnumerable<FeatureState> States =>
        _pages.SelectMany(page => Enumerable.Range(0, page.Count).Select(index => new FeatureState(page, index)));

    /// <summary>The state at a place that <see cref="Add"/> has returned.</summary>
    public FeatureState this[int place]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => new(_pages[(place >> IndexBits) - 1], place & ((1 << IndexBits) - 1));
    }

    /// <summary>
    /// Adds a state without rows, and returns its place, which is never 0. Pages double in size, so a few states take little room.
    /// </summary>
    public int Add(int key, FeatureKind kind)
    {
        ref int last = ref _last[(int)kind];
        if (last < 0 || _pages[last].IsFull)
        {
            int largest = Math.Max(1, WeightsOfPage / (2 * outputs));
            int capacity = last < 0 ? 1 : Math.Min(largest, 2 * _pages[last].Count);
            last = _pages.Count;
            _pages.Add(new(kind, capacity, outputs, knownOutputs));
        }
        FeaturePage page = _pages[last];
        page.Headers[page.Count].Key = key;
        return (last + 1) << IndexBits | page.Count++;
    }
}

/// <summary>The arrays behind some <see cref="FeatureState"/>s of one kind.</summary>
internal sealed class FeaturePage(FeatureKind kind, int capacity, int outputs, int knownOutputs)
{
    public FeatureKind Kind => kind;

    public int Outputs => outputs;

    public int KnownOutputs => knownOutputs;

    /// <summary>The weights of one state.</summary>
    public int Width { get; } = WidthOf(kind, outputs);

    public int Count { get; set; }

    public bool IsFull => Count == capacity;

    public FeatureHeader[] Headers { get; } = new FeatureHeader[capacity];

    public Weight[] Weights { get; } = new Weight[capacity * WidthOf(kind, outputs)];

    /// <summary>Empty for texts.</summary>
    public RunningMoments[] Moments { get; } = kind == FeatureKind.Text ? [] : new RunningMoments[capacity];

    /// <summary>The version vectors, as a column for each node that has taught any of the states.</summary>
    public (int Node, long[] Rows)[] Versions { get; private set; } = [];

    /// <summary>The bytes of a state that one node has taught.</summary>
    public static long BytesOf(FeatureKind kind, int outputs) =>
        Unsafe.SizeOf<FeatureHeader>()
        + sizeof(long)
        + (long)Unsafe.SizeOf<Weight>() * WidthOf(kind, outputs)
        + (kind == FeatureKind.Text ? 0 : Unsafe.SizeOf<RunningMoments>());

    /// <summary>The column of a node, made if need be.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long[] RowsOf(int node)
    {
        foreach ((int each, long[] rows) in Versions)
            if (each == node)
                return rows;
        return AddColumn(node);
    }

    private static int WidthOf(FeatureKind kind, int outputs) =>
        kind switch
        {
            FeatureKind.Target => 0,
            FeatureKind.Number => 2 * outputs,
            _ => outputs,
        };

    private long[] AddColumn(int node)
    {
        Versions = [.. Versions, (node, new long[capacity])];
        return Versions[^1].Rows;
    }
}

/// <summary>The part of a state that all kinds have.</summary>
internal struct FeatureHeader
{
    /// <summary>When its last row was learned, in seconds since 1970. It never falls, whatever the clocks say.</summary>
    public double LearnedAt;

    public int Key;

    /// <summary>The node that has changed it last. Of two merges of the same rows, all nodes keep that of the lower node.</summary>
    public ushort Author;

    /// <summary>How often the row that is being learned has it; 0 between rows.</summary>
    public ushort Repeats;
}
