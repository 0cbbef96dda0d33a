using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Gossip.Methods.Online;

/// <summary>
/// All that a <see cref="SparseLearner"/> knows of one feature. It is the unit that nodes exchange and save. A version vector counts the
/// rows of each node that it has taken in, so states may be merged in any order, and twice (docs/adr/cluster.md).
/// </summary>
internal sealed class FeatureState(int key, int weights)
{
    /// <summary>A few rows move a weight by their sum, and many to their own optimum. So a side's say is its new rows and so many more.</summary>
    private const double LeastSay = 20;

    /// <summary>Rows that are clearly older lose their say over so many newer ones.</summary>
    private const double RowsToOutdate = 300;

    /// <summary>Rows are clearly older after so many seconds.</summary>
    private const double SecondsToOutdate = 5;

    public RunningMoments Moments;

    private (int Node, long Rows)[] _versions = [];

    /// <summary>The node that has changed it last. Of two merges of the same rows, all nodes keep that of the lower node.</summary>
    private int _author;

    /// <summary>When its last row was learned, in seconds since 1970. It never falls, whatever the clocks say.</summary>
    private double _learnedAt;

    /// <summary>Its place among the states of a learner.</summary>
    public int Key => key;

    /// <summary>For each output, what the feature adds by being there. A number then has its slope for each output.</summary>
    public Weight[] Weights { get; } = new Weight[weights];

    /// <summary>The rows that had the feature, at all nodes.</summary>
    public long Rows { get; private set; }

    /// <summary>Whether the learner has listed it as changed.</summary>
    public bool IsListed { get; set; }

    /// <summary>How often the row that is being learned has it; 0 between rows.</summary>
    public int Repeats { get; set; }

    /// <summary>Counts rows that a node has learned at a time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void CountRows(int node, long rows, double time)
    {
        RowsOf(node) += rows;
        (Rows, _author) = (Rows + rows, node);
        _learnedAt = time > _learnedAt ? time : _learnedAt;
    }

    /// <summary>
    /// Takes in another node's state of the feature, and returns whether this one has changed. A state that has all rows of the other
    /// prevails, so nodes that learn in turn are one learner. Where each has rows that the other lacks, they are averaged.
    /// </summary>
    public bool Merge(FeatureState other, int node)
    {
        long theirs = 0;
        foreach ((int each, long rows) in other._versions)
        {
            ref long known = ref RowsOf(each);
            theirs += Math.Max(0, rows - known);
            known = Math.Max(known, rows);
        }
        Rows += theirs;
        long ours = Rows - other.Rows;
        if (theirs == 0 && (ours > 0 || !other.WinsTieWith(this)))
            return false;
        if (ours == 0)
            CopyNumbers(other);
        else
            Average(other, ShareOf(theirs, ours, lead: other._learnedAt - _learnedAt));
        (_author, _learnedAt) = (ours == 0 ? other._author : node, Math.Max(_learnedAt, other._learnedAt));
        return true;
    }

    /// <summary>Takes the moments and the weights of another state, but not its version.</summary>
    public void CopyNumbers(FeatureState other)
    {
        Moments = other.Moments;
        other.Weights.CopyTo(Weights, 0);
    }

    /// <summary>Writes all but its key.</summary>
    public void Write(BinaryWriter to, bool hasMoments)
    {
        to.Write7BitEncodedInt(_author);
        to.Write(_learnedAt);
        to.Write7BitEncodedInt(_versions.Length);
        foreach ((int node, long rows) in _versions)
        {
            to.Write7BitEncodedInt(node);
            to.Write7BitEncodedInt64(rows);
        }
        to.Write(hasMoments ? MomentBytes : []);
        to.Write(WeightBytes);
    }

    /// <summary>Fills a new state with what <see cref="Write"/> wrote.</summary>
    /// <exception cref="InvalidDataException">A number is not finite.</exception>
    public void Read(BinaryReader from, bool hasMoments)
    {
        (int author, double time) = (from.Read7BitEncodedInt(), from.ReadDouble());
        for (int left = from.Read7BitEncodedInt(); left > 0; left--)
            CountRows(from.Read7BitEncodedInt(), from.Read7BitEncodedInt64(), time);
        _author = author;
        ReadFinite(from, hasMoments ? MomentBytes : []);
        ReadFinite(from, WeightBytes);
    }

    private Span<byte> MomentBytes => MemoryMarshal.AsBytes(new Span<RunningMoments>(ref Moments));

    private Span<byte> WeightBytes => MemoryMarshal.AsBytes(Weights.AsSpan());

    private static void ReadFinite(BinaryReader from, Span<byte> numbers)
    {
        from.BaseStream.ReadExactly(numbers);
        foreach (double number in MemoryMarshal.Cast<byte, double>(numbers))
            if (!double.IsFinite(number))
                throw new InvalidDataException("a weight is not finite");
    }

    /// <summary>The share of the other side, whose last row is later by <paramref name="lead"/> seconds.</summary>
    private static double ShareOf(long theirs, long ours, double lead)
    {
        double clarity = lead * lead / (lead * lead + SecondsToOutdate * SecondsToOutdate);
        double advantage = clarity * (lead > 0 ? theirs : -ours) / RowsToOutdate;
        return 1 / (1 + Math.Exp(-advantage) * (LeastSay + ours) / (LeastSay + theirs));
    }

    /// <summary>Slopes are in the units of the rows. The mean line goes through the pooled means, so it keeps a line that both have found.</summary>
    private void Average(FeatureState other, double share)
    {
        Moments.Pool(other.Moments, share);
        for (int k = 0; k < Weights.Length; k++)
            Weights[k].MoveToward(other.Weights[k], share);
    }

    private bool WinsTieWith(FeatureState other) =>
        _author != other._author ? _author < other._author : WeightBytes.SequenceCompareTo(other.WeightBytes) > 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref long RowsOf(int node)
    {
        foreach (ref (int Node, long Rows) version in _versions.AsSpan())
            if (version.Node == node)
                return ref version.Rows;
        return ref AddVersion(node);
    }

    private ref long AddVersion(int node)
    {
        _versions = [.. _versions, (node, 0)];
        return ref _versions[^1].Rows;
    }
}

/// <summary>One coordinate of optimistic mirror descent. Checkpoints hold the fields in this order.</summary>
internal struct Weight
{
    /// <summary>x̂, in the units of the rows.</summary>
    public double Hidden;

    /// <summary>x, which predicts.</summary>
    public double Played;

    /// <summary>M, without a unit.</summary>
    public double Hint;

    /// <summary>The fading sum of (g − M)².</summary>
    public double Deviation;

    /// <summary>How many rounds of this weight in a row have had a surprising residual; negative where they asked for a larger weight.</summary>
    public double Surprises;

    public void Add(double change) => (Hidden, Played) = (Hidden + change, Played + change);

    public void Scale(double factor) => (Hidden, Played) = (factor * Hidden, factor * Played);

    public void MoveToward(in Weight other, double share)
    {
        (Hidden, Played) = (double.Lerp(Hidden, other.Hidden, share), double.Lerp(Played, other.Played, share));
        (Hint, Deviation) = (double.Lerp(Hint, other.Hint, share), double.Lerp(Deviation, other.Deviation, share));
    }
}
