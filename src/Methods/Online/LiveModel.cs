using System.Runtime.CompilerServices;
using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>
/// The linear model of a <see cref="SparseLearner"/>, as the states of the features that have occurred. A text adds its level to a score.
/// A number adds its level and slope·(value − mean), with the value cut to its range. One thread may change it while others score.
/// </summary>
/// <param name="slots">The slots of features. Each has room for a text and for a number.</param>
/// <param name="outputs">The scores of a row.</param>
internal sealed class LiveModel(int slots, int outputs)
{
    /// <summary>The key of the intercept, which counts all rows. Its moments are those of the rows' weights.</summary>
    public const int Intercept = 0;

    /// <summary>The key that numeric targets use first. For probabilities, its mean is the <see cref="WeightAverage"/>'s lead.</summary>
    public const int Lead = 1;

    /// <summary>States are written in blocks of so many bytes, since a call of a stream costs more than the few bytes of a number.</summary>
    private const int BlockBytes = 1 << 13;

    /// <summary>The place of each key's state in the pages; 0 where it has none.</summary>
    private readonly int[] _places = new int[1 + 2 * outputs + 2 * slots + 1];
    private readonly KeyQueue _changed = new();
    private FeaturePages _pages = new(outputs, outputs);

    /// <summary>Held while states change, for one row or one message at most.</summary>
    public Lock Gate { get; } = new();

    public int Slots => slots;

    public int Outputs => outputs;

    /// <summary>Whether it has a <see cref="WeightAverage"/>.</summary>
    public bool IsAveraged { get; set; }

    /// <summary>How its weights predict at present.</summary>
    public Predictor Predictor => new(Blend, Find(TrustKey) is { } trust ? ScoreTrust.FactorOf(trust) : 1);

    /// <summary>The key of the <see cref="ScoreTrust"/>. A model without that state trusts its scores fully.</summary>
    public int TrustKey => TextKey(slots);

    public IEnumerable<FeatureState> States => _pages.States;

    public IEnumerable<int> Keys => States.Select(state => state.Key);

    /// <summary>The rows that all nodes have taught it.</summary>
    public long Rows => Find(Intercept)?.Rows ?? 0;

    private double Blend => IsAveraged && Find(Lead) is { } lead ? WeightAverage.BlendAt(lead.Moments.Mean) : 0;

    /// <summary>The state of a key that has one.</summary>
    public FeatureState this[int key] => _pages[_places[key]];

    /// <summary>The bytes of a model in which every slot has a state of one kind.</summary>
    public static long BytesWhenFull(int slots, int outputs, FeatureKind kind) =>
        slots * (2 * sizeof(int) + FeaturePage.BytesOf(kind, outputs));

    /// <summary>The key of the moments of a numeric target.</summary>
    public static int TargetKey(int output) => 1 + output;

    /// <summary>The key of the moments of its residuals.</summary>
    public int ResidualKey(int output) => 1 + outputs + output;

    public int NumberKey(int slot) => 1 + 2 * outputs + slot;

    public int TextKey(int slot) => NumberKey(slots + slot);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int KeyOf(Feature feature) => feature.IsText ? TextKey(feature.Slot) : NumberKey(feature.Slot);

    public FeatureState? Find(int key) => _places[key] == 0 ? null : this[key];

    /// <summary>The state of a key, made if need be, and listed as changed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public FeatureState Change(int key)
    {
        if (_places[key] == 0)
            _places[key] = _pages.Add(key, KindOf(key));
        _changed.Add(key);
        return this[key];
    }

    /// <summary>Fetches the states of a row all at once. One after another, each would wait for the memory.</summary>
    public void Prefetch(ReadOnlySpan<Feature> row)
    {
        foreach (Feature feature in row)
            if (_places[KeyOf(feature)] is not 0 and var place)
                _pages[place].Prefetch();
    }

    /// <summary>The keys that have changed since the last call.</summary>
    public int[] TakeChanged() => _changed.TakeAll();

    /// <summary>Writes the scores of a row. Any thread may call it.</summary>
    /// <remarks>It also writes the scores before <see cref="Rescale"/> to <paramref name="blended"/>, unless that is empty.</remarks>
    public void Score(ReadOnlySpan<Feature> row, Span<double> scores, Span<double> blended = default)
    {
        Span<double> lags = outputs <= 64 ? stackalloc double[outputs] : new double[outputs];
        lock (Gate)
        {
            ScoreLast(row, scores, lags, cuts: true);
            AddBlend(scores, lags);
            scores[..blended.Length].CopyTo(blended);
            Rescale(scores);
        }
    }

    /// <summary>What a prediction adds to the intercept of a score.</summary>
    public double OffsetOf(int output) => Find(TrustKey) is { } trust ? ScoreTrust.OffsetOf(trust, output) : 0;

    /// <summary>Turns blended scores into those that predict.</summary>
    public void Rescale(Span<double> scores)
    {
        if (Find(TrustKey) is not { } trust)
            return;
        double factor = ScoreTrust.FactorOf(trust);
        for (int output = 0; output < outputs; output++)
            scores[output] = factor * scores[output] + ScoreTrust.OffsetOf(trust, output);
    }

    /// <summary>Blends the scores of the last point with those of the mean.</summary>
    public void AddBlend(Span<double> scores, ReadOnlySpan<double> lags)
    {
        double blend = Blend;
        for (int output = 0; blend > 0 && output < outputs; output++)
            scores[output] += blend * lags[output];
    }

    /// <summary>
    /// Writes the scores of the last point, and what the mean of the weights would add to them. It is for the thread that changes the
    /// model, and returns whether a value lies beyond its range.
    /// </summary>
    public bool ScoreLast(ReadOnlySpan<Feature> row, Span<double> scores, Span<double> lags, bool cuts)
    {
        bool isBeyond = false;
        scores.Clear();
        lags.Clear();
        if (Find(Intercept) is { } intercept)
            AddWeights(intercept.Weights, 1, scores, lags);
        foreach (Feature feature in row)
        {
            int place = _places[KeyOf(feature)];
            if (place == 0)
                continue;
            FeatureState state = _pages[place];
            Span<Weight> weights = state.Weights;
            AddWeights(weights, 1, scores, lags);
            if (feature.IsText)
                continue;
            double cut = state.Moments.Cut(feature.Value);
            double centred = (cuts ? cut : feature.Value) - state.Moments.Mean;
            isBeyond |= cut != feature.Value && state.Moments.Spread > 0;
            AddWeights(weights[outputs..], centred, scores, lags);
        }
        return isBeyond;
    }

    /// <summary>
    /// Writes the vector x, output after output, for which ⟨a, x⟩ is the score of a row a that has all numbers within their ranges. The
    /// intercept follows the slots of each output, if there is one.
    /// </summary>
    public void WriteVector(Span<double> x, bool hasBias)
    {
        int width = slots + (hasBias ? 1 : 0);
        Predictor predictor = Predictor;
        for (int output = 0; output < outputs; output++)
        {
            double intercept = OffsetOf(output) + (Find(Intercept)?.Weights[output].In(predictor) ?? 0);
            for (int slot = 0; slot < slots; slot++)
            {
                FeatureState? number = Find(NumberKey(slot));
                double weight = number?.Weights[outputs + output].In(predictor) ?? Find(TextKey(slot))?.Weights[output].In(predictor) ?? 0;
                x[output * width + slot] = weight;
                intercept += number?.Weights[output].In(predictor) - weight * number?.Moments.Mean ?? 0;
            }
            if (hasBias)
                x[output * width + slots] = intercept;
        }
    }

    /// <summary>The distance of some states' weights from the own ones, and whether they are the longer of the two.</summary>
    public (double Distance, bool AreLonger) Compare(List<FeatureState> heard)
    {
        (double squares, double excess) = (0, 0);
        foreach (FeatureState state in heard)
        {
            Span<Weight> weights = state.Weights;
            Span<Weight> own = Find(state.Key) is { } known ? known.Weights : [];
            for (int k = 0; k < weights.Length; k++)
            {
                (double theirs, double ours) = (weights[k].Played, own.IsEmpty ? 0 : own[k].Played);
                squares += (theirs - ours) * (theirs - ours);
                excess += theirs * theirs - ours * ours;
            }
        }
        return (Math.Sqrt(squares), excess > 0);
    }

    /// <summary>
    /// Merges the states of another node into those of <paramref name="node"/>. Returns the keys at which each had new rows.
    /// </summary>
    public int[] Merge(List<FeatureState> heard, int node)
    {
        List<int> averaged = [];
        lock (Gate)
            foreach (FeatureState state in heard)
            {
                if (Find(state.Key) is not { } own)
                    Change(state.Key).Copy(state);
                else if (own.Merge(state, node) is var outcome and not MergeOutcome.Kept)
                {
                    _changed.Add(state.Key);
                    if (outcome == MergeOutcome.Averaged)
                        averaged.Add(state.Key);
                }
            }
        return [.. averaged];
    }

    /// <summary>Puts other states in the place of all. Of two with the same key, the later one counts.</summary>
    public void Replace(IEnumerable<FeatureState> states)
    {
        lock (Gate)
        {
            Array.Clear(_places);
            _changed.TakeAll();
            _pages = new(outputs, outputs);
            foreach (FeatureState state in states)
                Change(state.Key).Copy(state);
        }
    }

    /// <summary>Writes the states of some keys, until the keys end.</summary>
    public void Write(BinaryWriter to, IEnumerable<int> keys)
    {
        Span<byte> block = stackalloc byte[BlockBytes];
        int length = 0;
        foreach (int key in keys)
        {
            FeatureState state = this[key];
            if (length + state.MostBytes > block.Length)
            {
                to.Write(block[..length]);
                length = 0;
                block = state.MostBytes > block.Length ? new byte[state.MostBytes] : block;
            }
            length += state.Write(block[length..]);
        }
        to.Write(block[..length]);
        to.Write7BitEncodedInt(0);
    }

    /// <summary>Reads what <see cref="Write"/> wrote, without taking it in.</summary>
    /// <param name="from">The bytes.</param>
    /// <param name="written">The outputs of the model that wrote them, if it has fewer or more classes than this one.</param>
    /// <exception cref="InvalidDataException">The bytes are no such states.</exception>
    public List<FeatureState> Read(BinaryReader from, int? written = null)
    {
        int theirs = written ?? outputs;
        FeaturePages pages = new(outputs, Math.Min(outputs, theirs));
        List<FeatureState> states = [];
        while (from.Read7BitEncodedInt() - 1 is var theirKey and not -1)
        {
            int key = theirKey is Intercept or Lead ? theirKey : theirKey + 2 * (outputs - theirs);
            if ((uint)key >= _places.Length)
                throw new InvalidDataException("a feature has no slot");
            states.Add(pages[pages.Add(key, KindOf(key))]);
            states[^1].Read(from, theirs);
        }
        return states;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddWeights(ReadOnlySpan<Weight> weights, double value, Span<double> scores, Span<double> lags)
    {
        for (int output = 0; output < outputs; output++)
        {
            scores[output] += weights[output].Played * value;
            lags[output] += weights[output].Lag * value;
        }
    }

    private FeatureKind KindOf(int key) =>
        key == TrustKey ? FeatureKind.Trust
        : key >= TextKey(0) ? FeatureKind.Text
        : key >= NumberKey(0) ? FeatureKind.Number
        : key == Intercept ? FeatureKind.Intercept
        : FeatureKind.Target;
}

/// <summary>How the weights of a <see cref="LiveModel"/> predict.</summary>
/// <param name="Blend">The fraction of their <see cref="WeightAverage"/>.</param>
/// <param name="Factor">The factor of their <see cref="ScoreTrust"/>.</param>
internal readonly record struct Predictor(double Blend, double Factor);
