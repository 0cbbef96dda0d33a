using System.Runtime.CompilerServices;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>
/// Optimistic mirror descent for a linear model of live rows, wherever their zero lies and in any units (docs/methods/online.md, "Live
/// rows"). A round touches only the weights of the row's features. Its mirror map measures a number from its running mean, in units of
/// its running spread. The weights stay in the units of the rows, so a change of that map changes no prediction.
/// </summary>
internal sealed class SparseLearner
{
    /// <summary>What a user is told of the first outlier.</summary>
    public const string OutlierNote =
        "a number lay over ten standard deviations from its mean, and was cut to that distance; such values count fully once they keep coming";

    /// <summary>The limit of the size of features, targets and weights of rows. It keeps their squares finite.</summary>
    public const double LargestNumber = 1e30;

    /// <summary>c, the largest share of its radius that a weight moves in a round.</summary>
    private const double C = 0.5;

    /// <summary>δ, which keeps the steps bounded where the gradients vanish.</summary>
    private const double Delta = 0.1;

    /// <summary>A weight's sum of (g − M)² fades over so many of its rounds.</summary>
    private const double Memory = 4000;

    /// <summary>So much of that sum never fades, so that it remembers some dozens of a rare class's rows.</summary>
    private const double Lasting = 100;

    /// <summary>The calibration takes that sum to begin here, which keeps its steps short before a rare class has come.</summary>
    private const double FirstDeviation = 4;

    /// <summary>A row counts as at most so many rows of the usual weight.</summary>
    private const double HeaviestRow = 1e4;

    /// <summary>A model is young for so many rows. Its ranges are still narrow, and it starts anew if its first targets prove bad.</summary>
    private const double YoungRows = 100;

    /// <summary>Except for classes, a radius is at most so many usual residuals. Longer steps would add more noise than the rows have.</summary>
    private const double WidestRadius = 8;

    /// <summary>
    /// For probabilities and counts, the intercept's radius is at most this. It would otherwise grow as positives get rarer, so that the
    /// intercept would rise faster than it falls.
    /// </summary>
    private const double WidestRadiusOfIntercept = 4;

    /// <summary>Where step sizes are pooled, every radius for numbers and counts is so many usual residuals.</summary>
    private const double PooledRadius = 4;

    /// <summary>The <see cref="TargetScale"/> counts as at most so many of a node's usual residuals.</summary>
    private const double WidestAgreedUnit = 3;

    /// <summary>L for probabilities. Their curvature p(1 − p) is twice as large only at even odds.</summary>
    private const double UsualCurvature = 1.0 / 8;

    /// <summary>A residual of so many usual ones is a surprise. It is put down to a feature that has come with so many surprises in a row.</summary>
    private const double Surprising = 5;
    private const double SurprisesToBlame = 3;

    /// <summary>A row is left out if its target refutes a value that was cut: so many rows at once, and this share of all.</summary>
    private const double MostRefuted = 10;
    private const double RefutedShare = 0.05;

    private readonly RowLoss _loss;
    private readonly Labels _labels;
    private readonly int _outputs;
    private readonly (double Old, double New) _optimism;
    private readonly IEnumerable<FeatureState> _start;
    private readonly double[] _predicted;
    private readonly double[] _scores;
    private readonly double[] _slopes;
    private readonly double[] _lags;
    private readonly double[] _blended;
    private readonly double[] _trusted;
    private readonly (double Value, double Unit)[] _residuals;
    private readonly WeightAverage _average;
    private readonly ScoreTrust _trust;

    /// <summary>The levels of the row's numbers, as far as all rows have them. Those of a start may cancel most of its intercept.</summary>
    private readonly double[] _commonLevels;
    private Term[] _terms = [];
    private int _termCount;

    /// <summary>The rows of the model, with the present one.</summary>
    private long _rows;

    /// <summary>See <see cref="WeightAverage.RecencyAfter"/>; 0 where there is no mean.</summary>
    private double _recency;

    /// <summary>A learner before its first round.</summary>
    /// <param name="loss">The loss of a row.</param>
    /// <param name="labels">What its targets are.</param>
    /// <param name="start">The first model, which is copied.</param>
    /// <param name="hasBias">Whether the model has an intercept. Without one, numbers are measured from zero.</param>
    /// <param name="options">The method, for its optimism.</param>
    public SparseLearner(RowLoss loss, Labels labels, LiveModel start, bool hasBias, LearnerOptions options)
    {
        (_loss, _labels, _outputs, _start, HasBias) = (loss, labels, start.Outputs, start.States, hasBias);
        (_predicted, _scores, _slopes) = (new double[_outputs], new double[_outputs], new double[_outputs]);
        _commonLevels = new double[_outputs];
        _optimism = options.Optimism switch
        {
            Expectation.LastGradient => (0, 1),
            Expectation.Average => (options.Decay, 1 - options.Decay),
            _ => (0, 0),
        };
        _lags = new double[_outputs];
        _blended = new double[_outputs];
        _trusted = new double[_outputs];
        _residuals = new (double, double)[_outputs];
        _trust = new(loss, _outputs, hasBias, isOfCounts: labels == Labels.Counts);
        LearnsTrust = HasProbabilities || !HasClasses;
        Model = new(start.Slots, _outputs) { IsAveraged = HasProbabilities };
        _average = new(loss, Model);
        ReturnToStart();
    }

    public LiveModel Model { get; }

    public bool HasBias { get; }

    /// <summary>Whether numbers come measured already, so that it keeps no moments and cuts none. Their ranges must be open.</summary>
    public bool HasFixedUnits { get; init; }

    /// <summary>Whether it has a <see cref="ScoreTrust"/>.</summary>
    public bool LearnsTrust { get; set; }

    /// <summary>Whether it has learned the next rows before.</summary>
    public bool RepeatsRows { get; set; }

    /// <summary>The rows that were left out lately, less the fraction that is allowed.</summary>
    public double Refuted { get; set; }

    /// <summary>
    /// The mean z² of each slot over the rows of all nodes, where neighbours average the weights; else null. The step sizes are then
    /// pooled: they follow from these and from the shared weights. By its own rows, a node with one class, small residuals or a rare
    /// text would take longer steps than the others, and outweigh them.
    /// </summary>
    public double[]? MeanSquares { get; init; }

    /// <summary>
    /// A size of the targets on which all nodes agree; null where the loss needs none. For counts, it stands for the curvature. For
    /// Huber's loss, it replaces a node's own unit of residuals, unless that is far smaller.
    /// </summary>
    public double? TargetScale { get; init; }

    /// <summary>Whether pooled step sizes stay ready for a drift. Otherwise they keep falling, as does the noise of clocks.</summary>
    public bool ExpectsDrift { get; init; } = true;

    /// <summary>A factor of all its step sizes.</summary>
    public double Pace { get; set; } = 1;

    /// <summary>How often it has returned to its start, which changes all weights.</summary>
    public int Starts { get; private set; }

    /// <summary>The node whose rows it learns.</summary>
    public int Node { get; init; }

    /// <summary>
    /// A node has two places in version vectors, and changes between them at each start. After a crash, other nodes may have counted more
    /// of its rows than its checkpoint has, and would take its new rows for those.
    /// </summary>
    public bool IsOddStart { get; set; }

    /// <summary>Its present place in version vectors.</summary>
    public int Author => 2 * Node + (IsOddStart ? 1 : 0);

    /// <summary>The time of the next rows, in seconds since 1970. Only merges use it.</summary>
    public double Time { get; set; }

    /// <summary>The rows of which a number was cut, since this learner was made.</summary>
    public long Outliers { get; private set; }

    private bool HasNumericTargets => _labels is Labels.Numbers or Labels.Vectors;

    private bool HasClasses => _labels is Labels.Signs or Labels.Classes;

    private bool IsPooled => MeanSquares is not null;

    private bool HasProbabilities => _loss is LogisticRowLoss or SoftmaxRowLoss;

    /// <summary>The usual square of a scaled slope. For probabilities, it is p(1 − p) where all classes are equally likely.</summary>
    private double UsualSquare =>
        !HasProbabilities ? 1
        : _outputs == 1 ? 0.25
        : (1 - 1.0 / _outputs) / _outputs;

    /// <summary>Plays a round on a row with its targets, whose loss has a weight. Returns the scores before that, until the next call.</summary>
    /// <remarks>
    /// If the row was predicted earlier, the trust judges the blended scores that were <paramref name="served"/> then. Newer weights have
    /// followed a drift since, and would seem better than any prediction can be.
    /// </remarks>
    public double[] Learn(ReadOnlySpan<Feature> row, ReadOnlySpan<double> y, double weight, ReadOnlySpan<double> served = default)
    {
        Model.Prefetch(row);
        bool isBeyond = Model.ScoreLast(row, _predicted, _lags, cuts: true);
        _predicted.CopyTo(_blended, 0);
        Model.AddBlend(_blended, _lags);
        _blended.CopyTo(_trusted, 0);
        Model.Rescale(_trusted);
        if (weight < 2 / LargestNumber)
            return _trusted;
        bool isBelieved = isBeyond && IsExplainedUncut(row, y);
        bool isOutlier = isBeyond && !isBelieved && Model.Rows >= YoungRows;
        Outliers += isOutlier ? 1 : 0;
        Refuted = Math.Max(0, Refuted - RefutedShare);
        if (isOutlier && Refuted < MostRefuted && HasSurprisingResidual(y))
        {
            Refuted++;
            return _trusted;
        }
        Array.Clear(_slopes);
        if (!isBelieved)
            _predicted.CopyTo(_scores, 0);
        double paid = HasNumericTargets ? 0 : _loss.AddGradient(_scores, [1], y, 1, _slopes);
        lock (Model.Gate)
        {
            FeatureState intercept = CountRow(LiveModel.Intercept);
            intercept.Moments.Add(weight, centres: false);
            weight = Math.Min(weight / intercept.Moments.Spread, HeaviestRow);
            ListTerms(row, intercept, isBelieved);
            for (int output = 0; output < _outputs; output++)
            {
                Slope slope = HasNumericTargets ? MeasureResidual(output, y[output], isBelieved) : MeasureScore(output, y[0]);
                _residuals[output] = (slope.Value, slope.Unit);
                Step(output, slope, weight);
            }
            if (!served.IsEmpty)
                Recall(served);
            if (LearnsTrust && HasNumericTargets)
                ScoreShrinkage.Learn(CountRow(Model.TrustKey), _scores, _residuals, weight, HasBias);
            if (HasNumericTargets && Model.Rows < YoungRows && HasHadBadTarget())
                ReturnToStart();
            if (Model.IsAveraged)
                FollowWithMean(y, paid, weight);
            if (LearnsTrust && !HasNumericTargets)
                _trust.Learn(CountRow(Model.TrustKey), _blended, y, weight, RepeatsRows);
        }
        return _trusted;
    }

    /// <summary>Puts the scores that were served in the place of those that the trust would judge.</summary>
    private void Recall(ReadOnlySpan<double> served)
    {
        for (int output = 0; HasNumericTargets && output < _outputs; output++)
        {
            double change = served[output] - _blended[output];
            _scores[output] += change;
            _residuals[output].Value += _residuals[output].Unit > 0 ? change / _residuals[output].Unit : 0;
        }
        served.CopyTo(_blended);
    }

    /// <summary>Compares the mean of the weights with the last point on a row, and calibrates it.</summary>
    private void FollowWithMean(ReadOnlySpan<double> y, double paid, double weight)
    {
        ref double lead = ref CountRow(LiveModel.Lead).Moments.Mean;
        lead = _average.Judge(lead, _scores, _lags, y, paid, weight);
        for (int output = 0; HasBias && output < _outputs; output++)
        {
            // The intercept's (g − M)² is about 2p(1 − p) in each of the rounds that its sum remembers.
            double sum = Model[LiveModel.Intercept].Weights[output].Deviation;
            double curvature = Math.Max((sum + FirstDeviation) / Model.Rows, (sum - Lasting) / Memory) / 2;
            _average.Calibrate(output, _slopes[output], _lags[output], curvature, weight);
        }
    }

    /// <summary>Whether the targets bear out the values that lie beyond their ranges. A class would do so by chance.</summary>
    private bool IsExplainedUncut(ReadOnlySpan<Feature> row, ReadOnlySpan<double> y)
    {
        if (!HasNumericTargets)
            return false;
        Model.ScoreLast(row, _scores, _lags, cuts: false);
        return 4 * _loss.Value(_scores, [1], y) < _loss.Value(_predicted, [1], y);
    }

    private bool HasSurprisingResidual(ReadOnlySpan<double> y)
    {
        for (int output = 0; HasNumericTargets && output < _outputs; output++)
            if (Math.Abs(_predicted[output] - y[output]) > Surprising * Model.Find(Model.ResidualKey(output))?.Moments.Spread)
                return true;
        return false;
    }

    private FeatureState CountRow(int key)
    {
        FeatureState state = Model.Change(key);
        state.CountRows(Author, 1, Time);
        return state;
    }

    /// <summary>Lists the coordinates of a row, and lets its numbers move their moments.</summary>
    private void ListTerms(ReadOnlySpan<Feature> row, FeatureState intercept, bool isBelieved)
    {
        _termCount = 0;
        _rows = intercept.Rows;
        _recency = Model.IsAveraged ? WeightAverage.RecencyAfter(_rows) : 0;
        if (_terms.Length <= 2 * row.Length)
            _terms = new Term[2 * row.Length + 1];
        Array.Clear(_commonLevels);
        if (HasBias)
            AddTerm(intercept, first: 0, z: 1);
        foreach (Feature feature in row)
            Model.Change(Model.KeyOf(feature)).Repeats++;
        foreach (Feature feature in row)
        {
            FeatureState state = Model[Model.KeyOf(feature)];
            if (state.Repeats > 0)
                state.CountRows(Author, 1, Time);
            if (!feature.IsText && HasFixedUnits)
                AddTerm(state, first: _outputs, z: feature.Value);
            else if (!feature.IsText)
                ListNumber(state, feature.Value, intercept, isBelieved);
            else if (state.Repeats > 0)
                AddTerm(state, first: 0, z: state.Repeats);
            state.Repeats = 0;
        }
    }

    /// <summary>The level of a number is learned as far as rows lack it. Otherwise it would only repeat the intercept.</summary>
    private void ListNumber(FeatureState state, double value, FeatureState intercept, bool isBelieved)
    {
        ref RunningMoments moments = ref state.Moments;
        if (isBelieved)
            moments.WidenRangeFor(value);
        (double mean, double peak, bool isCut) = (moments.Mean, moments.IsOpen ? 0 : moments.Peak, moments.Cut(value) != value);
        double absence = state.Rows < intercept.Rows ? 1 - (double)state.Rows / intercept.Rows : 0;
        bool wasOpen = moments.IsOpen;
        value = moments.Add(value, centres: HasBias);
        for (int output = 0; output < _outputs; output++)
        {
            ref Weight slope = ref state.Weights[_outputs + output];
            // A slope that was learned on smaller values may be mostly noise.
            if (peak > 0 && moments.Peak > peak && (isCut || !IsEvident(slope.Hidden * peak, output)))
            {
                slope.Scale(peak / moments.Peak);
                if (Model.IsAveraged)
                    slope.Lag *= peak / moments.Peak;
            }
            double shift = slope.Hidden * (moments.Mean - mean);
            ref Weight level = ref state.Weights[output];
            // The level of a given number takes all shifts, until it is known whether every row has the number.
            double common =
                !wasOpen ? (1 - absence) * shift
                : !moments.IsOpen && absence == 0 ? shift + level.Hidden
                : 0;
            level.Add(shift);
            level.Add(-common);
            intercept.Weights[output].Add(common);
            _commonLevels[output] += (1 - absence) * level.Hidden;
        }
        if (HasBias && absence > 0)
            AddTerm(state, first: 0, z: 1, pace: absence);
        if (2 * moments.Spread is > 0 and var unit && moments.HasUnit)
            AddTerm(state, first: _outputs, z: (value - moments.Mean) / unit, unit);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddTerm(FeatureState state, int first, double z, double unit = 1, double pace = 1)
    {
        ref Term term = ref _terms[_termCount++];
        (Weight[] weights, int offset) = state.Location;
        (term.Weights, term.First, term.Z, term.Unit, term.Pace) = (weights, offset + first, z, unit, pace);
        term.Key = state.Key;
        term.MeanRate = WeightAverage.RateAt(state.Rows, _recency);
    }

    /// <summary>Whether an effect on a numeric target stands out from the residuals.</summary>
    private bool IsEvident(double effect, int output) =>
        HasNumericTargets && Math.Abs(effect) > 2 * Model.Find(Model.ResidualKey(output))?.Moments.Spread;

    /// <summary>Measures a round on classes or counts, whose scores have no unit.</summary>
    private Slope MeasureScore(int output, double y)
    {
        double slope = Math.Clamp(_slopes[output], -LargestNumber, LargestNumber);
        if (HasProbabilities)
            return new(slope, Unit: 1, L: UsualCurvature);
        if (_labels != Labels.Counts)
            return new(slope, Unit: 1, L: _loss.Smoothness(1) * Math.Min(1, Math.Abs(slope)));
        ref RunningMoments slopes = ref CountRow(Model.ResidualKey(output)).Moments;
        slopes.Add(slope, centres: false);
        double size = Math.Max(1, slopes.Spread);
        double cut = Math.Clamp(slope, -RunningMoments.Spreads * size, RunningMoments.Spreads * size);
        double predicted = y + slope;
        // The curvature is the predicted count. On the way up to a target, it is their logarithmic mean. It is the same for 0 and 1.
        double target = Math.Max(1, y);
        double curvature =
            target > 2 * predicted ? (target - predicted) / (Math.Log(target) - _scores[output]) : Math.Max(target, predicted);
        return new(cut / size, Unit: size / (TargetScale ?? Math.Max(size, predicted)), L: 2 * curvature / size);
    }

    /// <summary>Lets a numeric target move its moments, and measures the round in their units. The first target becomes the intercept.</summary>
    private Slope MeasureResidual(int output, double y, bool isBelieved)
    {
        ref RunningMoments targets = ref CountRow(LiveModel.TargetKey(output)).Moments;
        ref Weight intercept = ref Model[LiveModel.Intercept].Weights[output];
        // Neighbours would take over a bad first target, and never forget it.
        bool isFirst = targets.IsEmpty && HasBias && intercept.Deviation == 0 && !IsPooled;
        double residual = _scores[output] - y;
        if (isBelieved && !targets.IsEmpty)
            targets.WidenRangeFor(y);
        bool isUsual = targets.Add(y, centres: HasBias) == y && Math.Abs(residual) <= targets.High - targets.Low;
        if (isFirst)
            intercept.Add(-residual);
        if (isFirst || Math.Abs(residual) < 1 / LargestNumber)
            return default;

        ref RunningMoments residuals = ref CountRow(Model.ResidualKey(output)).Moments;
        // A node may meet a feature only with its outliers. Pooled steps of rare features are long anyway.
        if (!IsPooled)
            BlameRareFeatures(output, residual, residuals);
        // Where most targets are 0, the others have rare large residuals. To cut these would bias the mean.
        if (isUsual)
            residuals.WidenRangeFor(residual);
        double cut = residuals.Add(residual, centres: false);
        double unit = TargetScale is { } agreed ? Math.Min(agreed, WidestAgreedUnit * residuals.Spread) : residuals.Spread;
        double usualSlope = SlopeAt(unit);
        if (usualSlope == 0)
            return default;
        double slope = SlopeAt(cut) / usualSlope;
        // L is that of the parabola that touches the loss here. It counts twice, since a round takes two steps.
        return new(slope, unit, L: 2 * slope / cut) { Centre = targets.Mean };
    }

    /// <summary>
    /// A rare feature with a large effect looks like a bad target each time, and steps of the usual size would never reach that effect.
    /// But its surprises have one sign, and come with each of its rows. Its weight then takes up to half of the residual.
    /// </summary>
    private void BlameRareFeatures(int output, double residual, in RunningMoments residuals)
    {
        double limit = Surprising * residuals.Spread;
        bool isSurprise = Math.Abs(residual) > limit;
        ref double wasSurprise = ref Model[LiveModel.Intercept].Weights[output].Surprises;
        // A run of bad targets comes with all features, so only its first row counts.
        if (isSurprise && wasSurprise != 0)
            return;
        wasSurprise = isSurprise ? 1 : 0;
        foreach (ref Term term in _terms.AsSpan()[(HasBias ? 1 : 0).._termCount])
        {
            // A number near its mean is not there, as it were.
            if (Math.Abs(term.Z) < 0.25)
                continue;
            ref Weight w = ref term.Weights[term.First + output];
            double sign = isSurprise ? Math.CopySign(1, residual * term.Z) : 0;
            w.Surprises = sign + (sign * w.Surprises > 0 ? w.Surprises : 0);
            if (Math.Abs(w.Surprises) < SurprisesToBlame)
                continue;
            double taken = Math.CopySign(Math.Min(Math.Abs(residual) / 2, Math.ScaleB(limit, (int)Math.Abs(w.Surprises))), residual);
            w.Add(-taken / (term.Z * term.Unit));
            residual -= taken;
        }
    }

    /// <summary>The derivative of the loss of a numeric target at a residual.</summary>
    private double SlopeAt(double residual)
    {
        if (_labels == Labels.Vectors)
            return residual;
        Span<double> slope = [0];
        _loss.AddGradient([residual], [1], [0], 1, slope);
        return slope[0];
    }

    /// <summary>
    /// Both halves of a round for one output. Its step sizes shrink together, which keeps the step below 1/L of the row.
    /// For probabilities and counts, the step sizes allow for a slope of 1 whatever the label, and for more only if more has come.
    /// Otherwise rare labels, whose slopes are large, would count less and be predicted too seldom.
    /// </summary>
    private void Step(int output, Slope slope, double weight)
    {
        if (slope.Unit == 0)
            return;
        Span<Term> terms = _terms.AsSpan(0, _termCount);
        (double length, double size) = (0, 0);
        double widest = HasClasses ? double.MaxValue : WidestRadius * slope.Unit;
        double centre = HasBias ? slope.Centre - _commonLevels[output] : 0;
        bool isBlind = HasProbabilities || _labels == Labels.Counts;
        double limit = isBlind && HasBias ? Math.Min(widest, WidestRadiusOfIntercept) : widest;
        // A weight may depend on the label too, so a light row takes the step sizes of a usual one.
        double load = isBlind ? Math.Max(1, weight) : weight;
        double allowed = IsPooled ? load : load * Math.Max(1, Math.Abs(slope.Value));
        double c = C * Pace;
        foreach (ref Term term in terms)
        {
            ref Weight w = ref term.Weights[term.First + output];
            double g = weight * slope.Value * term.Z;
            double earlier = w.Deviation;
            double faded = double.MaxNative(0, earlier - Lasting) * (1 / Memory);
            // Pooled steps leave only the trust in a start in this sum.
            if (IsPooled)
                earlier = Math.Max(earlier, PooledDeviation(term.Key));
            else
                w.Deviation += (g - w.Hint) * (g - w.Hint) - faded;
            double squares = isBlind || IsPooled ? Delta + allowed * allowed * term.Z * term.Z + earlier : Delta + g * g + w.Deviation;
            // The slope was divided by the node's own unit, which a fixed multiple of that unit cancels.
            double r =
                IsPooled && !HasClasses
                    ? PooledRadius * slope.Unit
                    : double.MinNative(limit, double.MaxNative(slope.Unit, 2 * Math.Abs(w.Hidden - centre) * term.Unit));
            term.StepSize = term.Pace * c * r / Math.Sqrt(squares);
            length += term.StepSize * term.Z * term.Z;
            size += term.Pace * term.Z * term.Z;
            (centre, limit) = (0, widest);
        }
        double curvature = load * slope.L;
        double bound = 1 / (1 + curvature * length);
        if (HasNumericTargets && HasBias)
        {
            // The other step sizes depend on the target, which would bias the mean. So the intercept takes them to be like its own.
            double first = curvature * terms[0].StepSize;
            double own = 1 / (1 + first * size);
            bound = own * (1 + first * (size - 1)) / (1 + curvature * (length - terms[0].StepSize));
            Move(ref terms[0], output, weight * slope.Value, own);
            terms = terms[1..];
        }
        foreach (ref Term term in terms)
            Move(ref term, output, weight * slope.Value, bound);
    }

    /// <summary>The sum of g² that a feature would have by now, on rows of all nodes with usual slopes.</summary>
    private double PooledDeviation(int key)
    {
        double meanSquare = key == LiveModel.Intercept ? 1 : MeanSquares![(key - Model.NumberKey(0)) % Model.Slots];
        double sum = meanSquare * (_rows - 1);
        return UsualSquare * (ExpectsDrift ? Math.Min(sum, Memory) : sum);
    }

    /// <summary>Takes both steps of one weight, with its step size shrunk by a factor.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Move(ref Term term, int output, double slope, double factor)
    {
        ref Weight w = ref term.Weights[term.First + output];
        double g = slope * term.Z;
        double η = factor * term.StepSize / term.Unit;
        w.Hidden -= η * g;
        w.Hint = _optimism.Old * w.Hint + _optimism.New * g;
        double played = w.Hidden - η * w.Hint;
        if (term.MeanRate > 0)
            w.Lag = (1 - term.MeanRate) * (w.Lag + w.Played - played);
        w.Played = played;
    }

    private bool HasHadBadTarget() => Enumerable.Range(0, _outputs).Any(output => Model[LiveModel.TargetKey(output)].Moments.IsRecovering);

    /// <summary>Forgets all that it has learned. That counts as a row of each feature, so that other nodes follow.</summary>
    private void ReturnToStart()
    {
        Starts++;
        foreach (FeatureState state in Model.States)
            CountRow(state.Key).ClearNumbers();
        foreach (FeatureState state in _start)
            Model.Change(state.Key).CopyNumbers(state);
    }

    /// <summary>A coordinate of the present row.</summary>
    private struct Term
    {
        /// <summary>The key of its feature.</summary>
        public int Key;

        /// <summary>The array that holds the weights of its feature.</summary>
        public Weight[] Weights;

        /// <summary>The place of its weight for the first output.</summary>
        public int First;

        /// <summary>Its value, in its <see cref="Unit"/>.</summary>
        public double Z;
        public double Unit;

        /// <summary>A factor of its step size.</summary>
        public double Pace;

        /// <summary>The weight of this round in the mean of its weights; 0 where there is no mean.</summary>
        public double MeanRate;

        /// <summary>η′ for the present output.</summary>
        public double StepSize;
    }

    /// <summary>The derivative of a row's loss by one score, with the loss scaled so that this is usually about 1.</summary>
    /// <param name="Value">The derivative.</param>
    /// <param name="Unit">The usual size of a change of the score; 0 where nothing is to be learned.</param>
    /// <param name="L">The curvature of the scaled loss.</param>
    private readonly record struct Slope(double Value, double Unit, double L)
    {
        /// <summary>The point from which the radius of the intercept is measured.</summary>
        public double Centre { get; init; }
    }
}
