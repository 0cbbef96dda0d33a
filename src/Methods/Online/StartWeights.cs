using Gossip.Core;

namespace Gossip.Methods.Online;

/// <summary>Makes a <see cref="LiveModel"/> of weights that were learned elsewhere: by another run or learner.</summary>
/// <param name="model">The model, which has no states yet.</param>
/// <param name="hasBias">Whether a vector of weights has the intercept after the slots of each output.</param>
/// <param name="hasTexts">Whether features may be texts. A plain weight does not tell, so it then counts for a text and for a number.</param>
internal sealed class StartWeights(LiveModel model, bool hasBias, bool hasTexts)
{
    /// <summary>The sum of (g − M)² of a given weight. It is taken to be good, so it takes the short steps of an old learner.</summary>
    private const double Trust = 2000;

    public LiveModel Model => model;

    private int Width => model.Slots + (hasBias ? 1 : 0);

    /// <summary>Trusts the weights that a model has been given, and every value of their numbers.</summary>
    public static void TrustAll(LiveModel model)
    {
        foreach (FeatureState state in model.States)
        {
            bool isGiven = false;
            foreach (Weight weight in state.Weights)
                isGiven |= weight.Played != 0;
            if (!isGiven)
                continue;
            foreach (ref Weight weight in state.Weights)
                weight.Deviation = Trust;
            if (state.Key >= model.NumberKey(0) && state.Key < model.TextKey(0))
                state.Moments = RunningMoments.Open(0);
        }
    }

    /// <summary>Adds to what the intercept or a feature gives by being there.</summary>
    public void AddLevel(int key, int output, double level) => Add(key, output, level, Trust);

    /// <summary>Adds slope·(value − mean) for the number of a slot.</summary>
    public void AddSlope(int slot, int output, double slope, RunningMoments moments) =>
        Add(model.NumberKey(slot), model.Outputs + output, slope, Trust).Moments = moments;

    /// <summary>Adds a vector x, output after output, whose scores are ⟨a, x⟩.</summary>
    public StartWeights AddVector(ReadOnlySpan<double> x)
    {
        for (int k = 0; k < Math.Min(x.Length, Width * model.Outputs); k++)
            if (x[k] != 0)
                AddPlain(k, x[k], Trust, size: 0);
        return this;
    }

    /// <summary>Gives the classes after the first <paramref name="known"/> ones their start.</summary>
    public void AppendClasses(int known)
    {
        foreach (FeatureState state in model.States)
            state.AppendClasses(known);
    }

    /// <summary>Reads the state that a <see cref="GrowingLearner"/> has saved after some rounds.</summary>
    public void ReadDense(BinaryReader from, long rounds)
    {
        const int Vectors = 6;
        const int Played = 2;
        double[][] saved = [.. Enumerable.Range(0, Vectors).Select(_ => new double[Padding.Of(Width * model.Outputs)])];
        from.ReadNumbers(saved);
        AddVector(saved[Played]).Model.Change(LiveModel.Intercept);
        foreach (FeatureState state in model.States)
            state.CountRows(node: 0, rounds, time: 0);
    }

    /// <summary>Reads an unmarked sparse learner, as that of a node. Returns the slots that have had another value than 1.</summary>
    public HashSet<int> ReadSparse(BinaryReader from, int node)
    {
        (double targetSize, _) = (from.ReadDouble(), from.ReadDouble());
        HashSet<int> numbers = [];
        double[] fields = new double[10];
        for (int left = from.ReadInt32(); left > 0; left--)
        {
            (int k, double played) = (from.ReadInt32(), from.ReadDouble());
            foreach (ref double field in fields.AsSpan())
                field = from.ReadDouble();
            (double size, double deviation, long rows) = (fields[3], fields[6], (long)Math.Ceiling(fields[8]));
            if (size is not (0 or 1))
                numbers.Add(k % Width);
            // Only the sums of scores without a unit mean the same today. Radii were about √2 times smaller.
            double sum = targetSize == 0 && size > 0 ? Math.Min(Trust, 2 * deviation / (size * size)) : Trust;
            foreach (FeatureState state in AddPlain(k, played, sum, size).Append(model.Change(LiveModel.Intercept)))
                state.CountRows(node, Math.Max(0, rows - state.Rows), time: 0);
        }
        return numbers;
    }

    private FeatureState[] AddPlain(int k, double weight, double deviation, double size)
    {
        (int output, int slot) = Math.DivRem(k, Width);
        if (slot == model.Slots)
            return [Add(LiveModel.Intercept, output, weight, deviation)];
        AddLevel(model.NumberKey(slot), output, 0);
        FeatureState number = Add(model.NumberKey(slot), model.Outputs + output, weight, deviation);
        number.Moments = RunningMoments.UpTo(size);
        return hasTexts ? [number, Add(model.TextKey(slot), output, weight, deviation)] : [number];
    }

    private FeatureState Add(int key, int place, double weight, double deviation)
    {
        FeatureState state = model.Change(key);
        state.Weights[place].Add(weight);
        state.Weights[place].Deviation = deviation;
        return state;
    }
}
