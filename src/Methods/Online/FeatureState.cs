using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;

namespace Gossip.Methods.Online;

/// <summary>
/// All that a <see cref="SparseLearner"/> knows of one feature. It is the unit that nodes exchange and save. A version vector counts the
/// rows of each node that it has taken in, so states may be merged in any order, and twice (docs/adr/cluster.md).
/// The value itself only refers to a place in a page.
/// </summary>
internal readonly struct FeatureState(FeaturePage page, int index)
{
    /// <summary>A few rows move a weight by their sum, and many to their own optimum. So a side's say is its new rows and so many more.</summary>
    private const double LeastSay = 20;

    /// <summary>Rows that are clearly older lose their say over so many newer ones.</summary>
    private const double RowsToOutdate = 300;

    /// <summary>Rows are clearly older after so many seconds.</summary>
    private const double SecondsToOutdate = 5;

    /// <summary>The intercept of an appended class lies so far below the mean of the others. Its probability is then below 1 %.</summary>
    private const double Rarity = 4;

    /// <summary>Its place among the states of a learner.</summary>
    public int Key => Header.Key;

    /// <summary>A text has none.</summary>
    public ref RunningMoments Moments => ref page.Moments[index];

    /// <summary>For each output, what the feature adds by being there. A number then has its slope for each output.</summary>
    public Span<Weight> Weights => page.Weights.AsSpan(index * page.Width, page.Width);

    /// <summary>What the state of <see cref="LiveModel.TrustKey"/> has in the place of weights.</summary>
    public Span<Trust> Trusts => MemoryMarshal.Cast<Weight, Trust>(Weights);

    /// <summary>The array that holds its <see cref="Weights"/>, and the place of the first.</summary>
    public (Weight[] Array, int First) Location => (page.Weights, index * page.Width);

    /// <summary>The rows that had the feature, at all nodes.</summary>
    public long Rows
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get
        {
            long sum = 0;
            foreach ((_, long[] rows) in page.Versions)
                sum += rows[index];
            return sum;
        }
    }

    /// <inheritdoc cref="FeatureHeader.Repeats"/>
    public ref ushort Repeats => ref Header.Repeats;

    /// <summary>A bound on the bytes that <see cref="Write"/> takes. A count has at most ten.</summary>
    public int MostBytes => 20 * (2 + page.Versions.Length) + Unsafe.SizeOf<RunningMoments>() + page.Width * Unsafe.SizeOf<Weight>();

    private FeaturePage Page => page;

    private int Index => index;

    private ref FeatureHeader Header => ref page.Headers[index];

    /// <summary>Its moments, or nothing.</summary>
    private Span<RunningMoments> AnyMoments => page.Moments.Length == 0 ? [] : page.Moments.AsSpan(index, 1);

    /// <summary>Asks for its numbers to be fetched into the cache. They are only hints, so it does no harm if the arrays move.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public unsafe void Prefetch()
    {
        if (!Sse.IsSupported || page.Width == 0 || page.Versions is not [var (_, rows), ..])
            return;
        Sse.Prefetch0(Unsafe.AsPointer(ref page.Weights[index * page.Width]));
        Sse.Prefetch0(Unsafe.AsPointer(ref page.Headers[index]));
        Sse.Prefetch0(Unsafe.AsPointer(ref rows[index]));
    }

    /// <summary>Counts rows that a node has learned at a time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void CountRows(int node, long rows, double time)
    {
        page.RowsOf(node)[index] += rows;
        ref FeatureHeader header = ref Header;
        header.Author = (ushort)node;
        header.LearnedAt = time > header.LearnedAt ? time : header.LearnedAt;
    }

    /// <summary>
    /// Takes in another node's state of the feature, and says what became of this one. A state that has all rows of the other
    /// prevails, so nodes that learn in turn are one learner. Where each has rows that the other lacks, they are averaged.
    /// </summary>
    public MergeOutcome Merge(FeatureState other, int node)
    {
        long theirs = CountRowsOf(other);
        long ours = Rows - other.Rows;
        if (theirs == 0 && (ours > 0 || !LosesTieWith(other)))
            return MergeOutcome.Kept;
        double lead = other.Header.LearnedAt - Header.LearnedAt;
        if (ours == 0)
            CopyKnownNumbers(other);
        else
            Average(other, ShareOf(theirs, ours, lead));
        Header.Author = ours == 0 ? other.Header.Author : (ushort)node;
        Header.LearnedAt = Math.Max(Header.LearnedAt, other.Header.LearnedAt);
        return ours == 0 ? MergeOutcome.Replaced : MergeOutcome.Averaged;
    }

    /// <summary>Becomes a copy of a later state of the feature.</summary>
    public void Copy(FeatureState other)
    {
        CountRowsOf(other);
        CopyNumbers(other);
        Header = other.Header;
    }

    /// <summary>Takes the moments and the weights of another state, but not its version.</summary>
    public void CopyNumbers(FeatureState other)
    {
        other.AnyMoments.CopyTo(AnyMoments);
        other.Weights.CopyTo(Weights);
    }

    /// <summary>Forgets the moments and the weights, but not the version.</summary>
    public void ClearNumbers()
    {
        AnyMoments.Clear();
        Weights.Clear();
    }

    /// <summary>
    /// Gives the classes after the <paramref name="known"/> ones the mean weights of these, and a lower intercept. So an appended class is
    /// never the likeliest before it has been learned, and the odds among the others stay.
    /// </summary>
    public void AppendClasses(int known)
    {
        for (int first = 0; known < page.Outputs && first < page.Width; first += page.Outputs)
        {
            Span<Weight> classes = Weights.Slice(first, page.Outputs);
            (double sum, bool isUsed) = (0, false);
            foreach (Weight weight in classes[..known])
                (sum, isUsed) = (sum + weight.Played, isUsed || weight.Played != 0);
            double start = sum / known - (Key == LiveModel.Intercept && isUsed ? Rarity : 0);
            // A small factor shrinks the distance of the intercept, so the offset makes up for it.
            if (page.Kind == FeatureKind.Trust)
                start += Rarity * Math.Min(0, Trusts[0].Excess);
            classes[known..].Fill(new() { Hidden = start, Played = start });
        }
    }

    /// <summary>Writes it with its key plus 1, and returns the length. The bytes need room for <see cref="MostBytes"/>.</summary>
    public int Write(Span<byte> to)
    {
        int teachers = 0;
        foreach ((_, long[] rows) in page.Versions)
            teachers += rows[index] > 0 ? 1 : 0;
        int at = 0;
        WriteCount(to, ref at, Key + 1);
        WriteCount(to, ref at, Header.Author);
        BinaryPrimitives.WriteDoubleLittleEndian(to[at..], Header.LearnedAt);
        at += sizeof(double);
        WriteCount(to, ref at, teachers);
        foreach ((int node, long[] rows) in page.Versions)
        {
            if (rows[index] <= 0)
                continue;
            WriteCount(to, ref at, (uint)node);
            WriteCount(to, ref at, rows[index]);
        }
        Span<byte> moments = MemoryMarshal.AsBytes(AnyMoments);
        Span<byte> weights = MemoryMarshal.AsBytes(Weights);
        moments.CopyTo(to[at..]);
        weights.CopyTo(to[(at + moments.Length)..]);
        return at + moments.Length + weights.Length;
    }

    /// <summary>
    /// Fills a new state with what <see cref="Write"/> wrote after the key, in a model of so many outputs. Further classes are left out.
    /// </summary>
    /// <exception cref="InvalidDataException">A number is not finite.</exception>
    public void Read(BinaryReader from, int outputs)
    {
        (int author, double time) = (from.Read7BitEncodedInt(), from.ReadDouble());
        for (int left = from.Read7BitEncodedInt(); left > 0; left--)
            CountRows(from.Read7BitEncodedInt(), from.Read7BitEncodedInt64(), time);
        Header.Author = (ushort)author;
        ReadFinite(from, MemoryMarshal.AsBytes(AnyMoments));
        for (int first = 0; first < page.Width; first += page.Outputs)
        {
            ReadFinite(from, MemoryMarshal.AsBytes(Weights.Slice(first, page.KnownOutputs)));
            if (outputs > page.Outputs)
                from.ReadBytes((outputs - page.Outputs) * Unsafe.SizeOf<Weight>());
        }
        AppendClasses(page.KnownOutputs);
    }

    /// <summary>Writes the numbers of a state that one node has taught, in bytes whose count depends only on its kind.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(Rows);
        to.Write(MemoryMarshal.AsBytes(AnyMoments));
        to.Write(MemoryMarshal.AsBytes(Weights));
    }

    /// <summary>Reads what <see cref="Save"/> wrote, as the state of a node.</summary>
    public void Load(BinaryReader from, int node)
    {
        page.RowsOf(node)[index] = from.ReadInt64();
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(AnyMoments));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Weights));
    }

    /// <summary>Writes seven bits to a byte, as <see cref="BinaryWriter.Write7BitEncodedInt64"/> does.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void WriteCount(Span<byte> to, ref int at, long count)
    {
        for (; count >= 0x80; count >>= 7)
            to[at++] = (byte)(count | 0x80);
        to[at++] = (byte)count;
    }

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

    /// <summary>Raises its version vector to another state's, and returns the rows that it has lacked.</summary>
    private long CountRowsOf(FeatureState other)
    {
        long lacked = 0;
        foreach ((int node, long[] column) in other.Page.Versions)
        {
            long rows = column[other.Index];
            if (rows == 0)
                continue;
            ref long known = ref page.RowsOf(node)[index];
            lacked += Math.Max(0, rows - known);
            known = Math.Max(known, rows);
        }
        return lacked;
    }

    /// <summary>A node that does not know a class yet has no say in its weights.</summary>
    private void CopyKnownNumbers(FeatureState other)
    {
        other.AnyMoments.CopyTo(AnyMoments);
        for (int first = 0; first < page.Width; first += page.Outputs)
            other.Weights.Slice(first, other.Page.KnownOutputs).CopyTo(Weights[first..]);
    }

    /// <summary>Slopes are in the units of the rows. The mean line goes through the pooled means, so it keeps a line that both have found.</summary>
    private void Average(FeatureState other, double share)
    {
        foreach (ref RunningMoments moments in AnyMoments)
            moments.Pool(other.Moments, share);
        for (int first = 0; first < page.Width; first += page.Outputs)
        for (int k = first; k < first + other.Page.KnownOutputs; k++)
            Weights[k].MoveToward(other.Weights[k], share);
    }

    /// <summary>
    /// Orders two states of the same rows. One that has come through a node without the last class has learned less of that class.
    /// </summary>
    private bool LosesTieWith(FeatureState other)
    {
        if (Header.Author != other.Header.Author)
            return other.Header.Author < Header.Author;
        if (page.Width == 0 || other.Page.KnownOutputs < page.Outputs)
            return false;
        int order = other.Weights[^1].Deviation.CompareTo(Weights[^1].Deviation);
        return order != 0 ? order > 0 : MemoryMarshal.AsBytes(other.Weights).SequenceCompareTo(MemoryMarshal.AsBytes(Weights)) > 0;
    }
}

/// <summary>What a merge has done to a state.</summary>
internal enum MergeOutcome
{
    Kept,
    Replaced,
    Averaged,
}

/// <summary>One coordinate of optimistic mirror descent. Checkpoints hold the fields in this order.</summary>
internal struct Weight
{
    /// <summary>x̂, in the units of the rows.</summary>
    public double Hidden;

    /// <summary>x, the last point.</summary>
    public double Played;

    /// <summary>M, without a unit.</summary>
    public double Hint;

    /// <summary>The fading sum of (g − M)².</summary>
    public double Deviation;

    /// <summary>Holds <see cref="Surprises"/> or <see cref="Lag"/>, since no loss has both.</summary>
    private double _ofLoss;

    /// <summary>For numeric targets: how many rounds in a row had a surprising residual; negative where they asked for more.</summary>
    [UnscopedRef]
    public ref double Surprises => ref _ofLoss;

    /// <summary>For probabilities: the <see cref="WeightAverage"/> less x.</summary>
    [UnscopedRef]
    public ref double Lag => ref _ofLoss;

    /// <summary>The weight that predicts.</summary>
    public readonly double In(Predictor predictor) => predictor.Factor * (Played + predictor.Blend * _ofLoss);

    public void Add(double change) => (Hidden, Played) = (Hidden + change, Played + change);

    public void Scale(double factor) => (Hidden, Played) = (factor * Hidden, factor * Played);

    public void MoveToward(in Weight other, double share)
    {
        (Hidden, Played) = (double.Lerp(Hidden, other.Hidden, share), double.Lerp(Played, other.Played, share));
        (Hint, Deviation) = (double.Lerp(Hint, other.Hint, share), double.Lerp(Deviation, other.Deviation, share));
        _ofLoss = double.Lerp(_ofLoss, other._ofLoss, share);
    }
}
