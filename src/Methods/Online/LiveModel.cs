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

    private readonly FeatureState?[] _byKey = new FeatureState?[1 + 2 * outputs + 2 * slots];
    private readonly List<FeatureState> _states = [];
    private readonly List<FeatureState> _changed = [];

    /// <summary>Held while states change, for one row or one message at most.</summary>
    public Lock Gate { get; } = new();

    public int Slots => slots;

    public int Outputs => outputs;

    public IReadOnlyList<FeatureState> States => _states;

    public IEnumerable<int> Keys => _states.Select(state => state.Key);

    /// <summary>The rows that all nodes have taught it.</summary>
    public long Rows => _byKey[Intercept]?.Rows ?? 0;

    /// <summary>The key of the moments of a numeric target.</summary>
    public static int TargetKey(int output) => 1 + output;

    /// <summary>The key of the moments of its residuals.</summary>
    public int ResidualKey(int output) => 1 + outputs + output;

    public int NumberKey(int slot) => 1 + 2 * outputs + slot;

    public int TextKey(int slot) => NumberKey(slots + slot);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int KeyOf(Feature feature) => feature.IsText ? TextKey(feature.Slot) : NumberKey(feature.Slot);

    public FeatureState? Find(int key) => _byKey[key];

    /// <summary>The state of a key, made if need be, and listed as changed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public FeatureState Change(int key) => _byKey[key] is { IsListed: true } state ? state : ListAsChanged(key);

    /// <summary>The keys that have changed since the last call.</summary>
    public int[] TakeChanged()
    {
        int[] keys = _changed.Count == 0 ? [] : new int[_changed.Count];
        for (int k = 0; k < keys.Length; k++)
            (keys[k], _changed[k].IsListed) = (_changed[k].Key, false);
        _changed.Clear();
        return keys;
    }

    /// <summary>Writes the scores of a row. Any thread may call it.</summary>
    public void Score(ReadOnlySpan<Feature> row, Span<double> scores)
    {
        lock (Gate)
            Score(row, scores, cuts: true);
    }

    /// <summary>The same for the thread that changes the model. Returns whether a value lies beyond its range.</summary>
    public bool Score(ReadOnlySpan<Feature> row, Span<double> scores, bool cuts)
    {
        bool isBeyond = false;
        for (int output = 0; output < outputs; output++)
            scores[output] = _byKey[Intercept]?.Weights[output].Played ?? 0;
        foreach (Feature feature in row)
        {
            if (_byKey[KeyOf(feature)] is not { Weights: var weights } state)
                continue;
            for (int output = 0; output < outputs; output++)
                scores[output] += weights[output].Played;
            if (feature.IsText)
                continue;
            double cut = state.Moments.Cut(feature.Value);
            double centred = (cuts ? cut : feature.Value) - state.Moments.Mean;
            isBeyond |= cut != feature.Value && state.Moments.Spread > 0;
            for (int output = 0; output < outputs; output++)
                scores[output] += weights[outputs + output].Played * centred;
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
        for (int output = 0; output < outputs; output++)
        {
            double intercept = _byKey[Intercept]?.Weights[output].Played ?? 0;
            for (int slot = 0; slot < slots; slot++)
            {
                FeatureState? number = _byKey[NumberKey(slot)];
                double weight = number?.Weights[outputs + output].Played ?? _byKey[TextKey(slot)]?.Weights[output].Played ?? 0;
                x[output * width + slot] = weight;
                intercept += number is null ? 0 : number.Weights[output].Played - weight * number.Moments.Mean;
            }
            if (hasBias)
                x[output * width + slots] = intercept;
        }
    }

    /// <summary>The distance of some states' weights from the own ones, and whether they are the longer of the two.</summary>
    public (double Distance, bool AreLonger) Compare(IEnumerable<FeatureState> heard)
    {
        (double squares, double excess) = (0, 0);
        foreach (FeatureState state in heard)
            for (int k = 0; k < state.Weights.Length; k++)
            {
                (double theirs, double ours) = (state.Weights[k].Played, _byKey[state.Key]?.Weights[k].Played ?? 0);
                squares += (theirs - ours) * (theirs - ours);
                excess += theirs * theirs - ours * ours;
            }
        return (Math.Sqrt(squares), excess > 0);
    }

    /// <summary>Merges the states of another node into those of <paramref name="node"/>.</summary>
    public void Merge(IEnumerable<FeatureState> heard, int node)
    {
        lock (Gate)
            foreach (FeatureState state in heard)
            {
                if (_byKey[state.Key] is not { } own)
                    _states.Add(_byKey[state.Key] = state);
                else if (!own.Merge(state, node))
                    continue;
                Change(state.Key);
            }
    }

    /// <summary>Puts other states in the place of all. Of two with the same key, the later one counts.</summary>
    public void Replace(IEnumerable<FeatureState> states)
    {
        lock (Gate)
        {
            Array.Clear(_byKey);
            _states.Clear();
            _changed.Clear();
            Merge(states.Reverse().DistinctBy(state => state.Key).Reverse(), node: 0);
        }
    }

    /// <summary>Writes the states of some keys, until the keys end.</summary>
    public void Write(BinaryWriter to, IEnumerable<int> keys)
    {
        foreach (int key in keys)
        {
            to.Write7BitEncodedInt(key + 1);
            _byKey[key]!.Write(to, hasMoments: key < TextKey(0));
        }
        to.Write7BitEncodedInt(0);
    }

    /// <summary>Reads what <see cref="Write"/> of a model of the same size wrote, without taking it in.</summary>
    /// <exception cref="InvalidDataException">The bytes are no such states.</exception>
    public List<FeatureState> Read(BinaryReader from)
    {
        List<FeatureState> states = [];
        while (from.Read7BitEncodedInt() - 1 is var key and not -1)
        {
            states.Add((uint)key < _byKey.Length ? Blank(key) : throw new InvalidDataException("a feature has no slot"));
            states[^1].Read(from, hasMoments: key < TextKey(0));
        }
        return states;
    }

    /// <summary>A state without rows, which is no part of the model.</summary>
    public FeatureState Blank(int key) =>
        new(
            key,
            key == Intercept || key >= TextKey(0) ? outputs
                : key >= NumberKey(0) ? 2 * outputs
                : 0
        );

    private FeatureState ListAsChanged(int key)
    {
        if (_byKey[key] is not { } state)
            _states.Add(state = _byKey[key] = Blank(key));
        _changed.Add(state);
        state.IsListed = true;
        return state;
    }
}
