using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>
/// The rounds of <see cref="GrowingLearner"/> for a linear model of live rows, in any units. A round touches only the weights of the row's
/// features, and each weight expects its own last gradient. A radius is measured in units of the largest value of its feature so far
/// (docs/methods/online.md, "Live rows").
/// <para>One thread may learn while any number of others call <see cref="Score"/>, which takes no lock.</para>
/// </summary>
internal sealed class SparseLearner
{
    /// <summary>The limit of the size of features, targets and weights of rows. It keeps squared gradients finite.</summary>
    public const double LargestNumber = 1e30;

    /// <summary>Sums of such squares can still be squared, as the length of a shared vector needs.</summary>
    private const double LargestGradient = 1e70;

    /// <summary>c, the largest share of its radius that a weight moves in a round.</summary>
    private const double C = 0.5;

    /// <summary>The first radii around a given start are this share of the usual ones, since the start is taken to be good.</summary>
    private const double NearStart = 1.0 / 16;

    private readonly RowLoss _loss;
    private readonly Labels _labels;
    private readonly int _slots;
    private readonly int _outputs;
    private readonly bool _hasBias;
    private readonly double _firstShare;
    private readonly (double Old, double New) _optimism;
    private readonly Coordinate[] _coordinates;
    private readonly double[] _played;
    private readonly double[] _scores;
    private readonly double[] _shrunk;
    private readonly double[] _slopes;

    /// <summary>The largest distance of a target from the start's prediction, in which numeric targets are measured.</summary>
    private double _targetSize;

    /// <summary>A learner before its first round.</summary>
    /// <param name="loss">The loss of a row.</param>
    /// <param name="labels">What its targets are.</param>
    /// <param name="slots">The weights of one output, with that of the bias as the last.</param>
    /// <param name="hasBias">Whether the learner adds the feature 1 to every row.</param>
    /// <param name="options">The method, for its optimism.</param>
    /// <param name="start">The first weights, output after output; empty for zeros.</param>
    public SparseLearner(RowLoss loss, Labels labels, int slots, bool hasBias, LearnerOptions options, ReadOnlySpan<double> start)
    {
        (_loss, _labels, _slots, _outputs, _hasBias) = (loss, labels, slots, loss.DimensionFor(1), hasBias);
        (_coordinates, _played) = (new Coordinate[Dimension], new double[Padding.Of(Dimension)]);
        (_scores, _shrunk, _slopes) = (new double[_outputs], new double[_outputs], new double[_outputs]);
        _optimism = options.Optimism switch
        {
            Expectation.LastGradient => (0, 1),
            Expectation.Average => (options.Decay, 1 - options.Decay),
            _ => (0, 0),
        };
        _firstShare = start.ContainsAnyExcept(0.0) ? NearStart : 1;
        for (int k = 0; k < Math.Min(start.Length, Dimension); k++)
            _played[k] = _coordinates[k].Hidden = _coordinates[k].Centre = start[k];
    }

    /// <summary>d.</summary>
    public int Dimension => _slots * _outputs;

    /// <summary>The weights that predict, output after output, padded.</summary>
    public ReadOnlySpan<double> Point => _played;

    /// <summary>All that it knows of each weight.</summary>
    public Span<Coordinate> Coordinates => _coordinates;

    /// <summary>Writes ⟨a, x⟩ of a row a for each output.</summary>
    public void Score(ReadOnlySpan<Feature> row, Span<double> scores)
    {
        for (int output = 0; output < _outputs; output++)
        {
            ReadOnlySpan<double> x = _played.AsSpan(output * _slots, _slots);
            double sum = _hasBias ? x[^1] : 0;
            foreach (Feature feature in row)
                sum += x[feature.Slot] * feature.Value;
            scores[output] = sum;
        }
    }

    /// <summary>Plays a round on a row with its targets, whose loss has a weight.</summary>
    public void Learn(ReadOnlySpan<Feature> row, ReadOnlySpan<double> y, double weight)
    {
        if (weight == 0)
            return;
        Score(row, _scores);
        FollowSizes(row, y);
        double unit = _firstShare * UnitOfScores(row, y);
        Array.Clear(_slopes);
        _loss.AddGradient(_scores, [1], y, 1, _slopes);
        for (int output = 0; output < _outputs; output++)
        {
            // One prediction of exp(t) that is far too high must not shorten all later steps.
            double slope = weight * (_labels == Labels.Counts ? Math.Min(_slopes[output], 1 + _targetSize) : _slopes[output]);
            if (_hasBias)
                Step((output + 1) * _slots - 1, 1, slope, unit);
            foreach (Feature feature in row)
                Step(output * _slots + feature.Slot, feature.Value, slope, unit);
        }
    }

    /// <summary>Sets a weight to what was learned elsewhere. Its hint is about the own rows, and is forgotten.</summary>
    public void Place(int k, double hidden) => (_played[k], _coordinates[k].Hidden, _coordinates[k].Hint) = (hidden, hidden, 0);

    /// <summary>Writes all that going on needs. Weights that are still zero take no room.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(_targetSize);
        List<int> used = [];
        for (int k = 0; k < _coordinates.Length; k++)
            if (_coordinates[k] is not { Rows: 0, Hidden: 0, Centre: 0 })
                used.Add(k);
        to.Write(used.Count);
        foreach (int k in used)
        {
            to.Write(k);
            to.Write(_played[k]);
            to.Write(MemoryMarshal.AsBytes(Coordinates.Slice(k, 1)));
        }
    }

    /// <summary>Reads what <see cref="Save"/> of an equal learner wrote.</summary>
    public void Load(BinaryReader from)
    {
        _targetSize = from.ReadDouble();
        Array.Clear(_coordinates);
        Array.Clear(_played);
        for (int left = from.ReadInt32(); left > 0; left--)
        {
            int k = from.ReadInt32();
            Span<Coordinate> coordinate = Coordinates.Slice(k, 1);
            _played[k] = from.ReadDouble();
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(coordinate));
        }
    }

    /// <summary>Takes over the vectors that a <see cref="GrowingLearner"/> has saved. Its weights count as learned elsewhere.</summary>
    public void LoadDense(BinaryReader from)
    {
        double[][] saved = [.. Enumerable.Range(0, 6).Select(_ => new double[_played.Length])];
        from.ReadNumbers(saved);
        (double[] radii, double[] hidden, double[] played) = (saved[0], saved[1], saved[2]);
        (double[] hints, double[] deviations, double[] largest) = (saved[3], saved[4], saved[5]);
        played.CopyTo(_played, 0);
        for (int k = 0; k < Dimension; k++)
            _coordinates[k] = new()
            {
                Radius = radii[k],
                Hidden = hidden[k],
                Hint = hints[k],
                Deviation = deviations[k],
                Largest = largest[k],
            };
    }

    /// <summary>
    /// A feature that grows beyond its size makes its radius smaller. Its weight shrinks too where that predicts this row better: a weight
    /// that was learned on tiny values is mostly noise.
    /// </summary>
    private void FollowSizes(ReadOnlySpan<Feature> row, ReadOnlySpan<double> y)
    {
        bool grows = false;
        foreach (Feature feature in row)
            grows |= Math.Abs(feature.Value) > _coordinates[feature.Slot].Size;
        if (!grows)
            return;
        _scores.CopyTo(_shrunk, 0);
        for (int output = 0; output < _outputs; output++)
            foreach (Feature feature in row)
                _shrunk[output] -= feature.Value * Excess(output * _slots + feature.Slot, feature.Value);
        bool shrinks = _loss.Value(_shrunk, [1], y) < _loss.Value(_scores, [1], y);
        for (int output = 0; output < _outputs; output++)
            foreach (Feature feature in row)
                Grow(output * _slots + feature.Slot, Math.Abs(feature.Value), shrinks);
        Score(row, _scores);
    }

    /// <summary>What shrinking would take from a played weight, for a value of its feature.</summary>
    private double Excess(int k, double value)
    {
        ref Coordinate w = ref _coordinates[k];
        return w.MayShrink && Math.Abs(value) > w.Size ? (_played[k] - w.Centre) * (1 - w.Size / Math.Abs(value)) : 0;
    }

    private void Grow(int k, double size, bool shrinks)
    {
        ref Coordinate w = ref _coordinates[k];
        if (size <= w.Size || IsNegligible(size))
            return;
        double share = w.Size / size;
        if (shrinks && w.MayShrink)
        {
            _played[k] -= Excess(k, size);
            w.Hidden = w.Centre + share * (w.Hidden - w.Centre);
        }
        (w.Size, w.Radius) = (size, share * w.Radius);
    }

    /// <summary>The usual size of a score. Log-odds and logarithms of counts have no unit.</summary>
    private double UnitOfScores(ReadOnlySpan<Feature> row, ReadOnlySpan<double> y)
    {
        if (_labels == Labels.Counts)
            _targetSize = Math.Max(_targetSize, y[0]);
        if (_labels is not (Labels.Numbers or Labels.Vectors))
            return 1;
        for (int output = 0; output < _outputs; output++)
        {
            ReadOnlySpan<Coordinate> w = _coordinates.AsSpan(output * _slots, _slots);
            double ofStart = _hasBias ? w[^1].Centre : 0;
            foreach (Feature feature in row)
                ofStart += w[feature.Slot].Centre * feature.Value;
            _targetSize = Math.Max(_targetSize, Math.Abs(y[output] - ofStart));
        }
        return _targetSize;
    }

    /// <summary>Both halves of a round for one weight, whose feature has the value a.</summary>
    private void Step(int k, double a, double slope, double unit)
    {
        if (IsNegligible(a))
            return;
        ref Coordinate w = ref _coordinates[k];
        double g = Math.Clamp(slope * a, -LargestGradient, LargestGradient);
        double miss = (g - w.Hint) * (g - w.Hint);
        w.Size = Math.Max(w.Size, Math.Abs(a));
        w.Rows++;
        w.Deviation += miss;
        w.OwnDeviation += miss;
        w.Largest = Math.Max(w.Largest, g * g);
        w.Radius = Math.Max(w.Radius, unit / w.Size);
        if (w.Largest == 0 || w.Radius == 0)
            return;
        double share = C / Math.Sqrt(w.Largest + w.Deviation);
        w.Cover();
        w.Hidden -= share * w.Radius * g;
        w.Cover();
        w.Hint = _optimism.Old * w.Hint + _optimism.New * g;
        _played[k] = w.Hidden - share * w.Radius * w.Hint;
    }

    private static bool IsNegligible(double value) => Math.Abs(value) < 1 / LargestNumber;

    /// <summary>The state of one weight. Checkpoints hold these numbers in this order.</summary>
    internal struct Coordinate
    {
        /// <summary>x̂.</summary>
        public double Hidden;

        /// <summary>The start, around which the box lies.</summary>
        public double Centre;

        /// <summary>r.</summary>
        public double Radius;

        /// <summary>The largest absolute value of the feature so far.</summary>
        public double Size;

        /// <summary>M.</summary>
        public double Hint;

        /// <summary>max g².</summary>
        public double Largest;

        /// <summary>Σ (g − M)². On a graph, it is the mean over the nodes.</summary>
        public double Deviation;

        /// <summary>Σ (g − M)² of the own rows.</summary>
        public double OwnDeviation;

        /// <summary>The rows that had the feature. On a graph, it is the mean over the nodes.</summary>
        public double Rows;

        /// <summary>Whether the weight rests on the own rows, so that <see cref="Size"/> tells on which values it was learned.</summary>
        public readonly bool MayShrink => Size > 0 && 2 * OwnDeviation >= Deviation;

        /// <summary>Doubles the radius until the box holds the weight.</summary>
        public void Cover()
        {
            while (Math.Abs(Hidden - Centre) > Radius)
                Radius *= 2;
        }
    }
}
