namespace Gossip.Methods.Online;

/// <summary>
/// The mean and the spread of the recent values of a number, and the range in which a value is believed. A repeated value never shrinks
/// the spread, so a number that is mostly 0, or stuck, keeps its unit. Checkpoints hold the fields in this order.
/// </summary>
internal struct RunningMoments
{
    /// <summary>The range reaches so many spreads to each side of the mean.</summary>
    public const double Spreads = 10;

    /// <summary>Values fade over so many later ones.</summary>
    private const double Memory = 300;

    /// <summary>The range shrinks so many times more slowly than the moments fade.</summary>
    private const double RangeMemory = 20;

    /// <summary>A range that was left open is measured after so many changes.</summary>
    private const double ChangesToMeasure = 30;

    /// <summary>Its spread can serve as a unit after so many.</summary>
    private const double ChangesForUnit = 10;

    /// <summary>So many tiny changes in a row show that the spread comes from bad values.</summary>
    private const double LongCalm = 6;

    /// <summary>While a number has changed only n times, its range reaches this multiple of √n spreads.</summary>
    private const double EarlySpreads = 1.5;

    public double Mean;
    public double Spread;
    public double Low;
    public double High;

    /// <summary>The largest recent spread, on which a slope has been tried.</summary>
    public double Peak;

    private double _values;
    private double _changes;
    private double _last;
    private double _calm;

    /// <summary>Whether every value is believed, since a weight was given for a number that has hardly been seen.</summary>
    public readonly bool IsOpen => High == double.MaxValue;

    /// <summary>Whether the spread has proved far too large, and is falling quickly.</summary>
    public readonly bool IsRecovering => _calm >= LongCalm;

    /// <summary>Whether a slope may be learned. A given slope is not put at risk for the spread of the first few values.</summary>
    public readonly bool HasUnit => !IsOpen || _changes >= ChangesForUnit;

    public readonly bool IsEmpty => _values == 0;

    /// <summary>The moments of a number of which only a centre is known.</summary>
    public static RunningMoments Open(double mean) =>
        new()
        {
            Mean = mean,
            Low = double.MinValue,
            High = double.MaxValue,
        };

    /// <summary>The moments of a number of which only the largest absolute value is known; 0 where it has had none.</summary>
    public static RunningMoments UpTo(double size) =>
        size == 0 ? Open(0) : Open(0) with { Spread = size / 2, _values = ChangesForUnit, _changes = ChangesForUnit };

    /// <summary>The moments of a number whose range an exported model states.</summary>
    public static RunningMoments Within(double mean, double low, double high) =>
        new()
        {
            Mean = mean,
            Spread = Math.Max(0, Math.Min(mean - low, high - mean)) / Spreads,
            Peak = (high - low) / Spreads,
            Low = low,
            High = high,
            _values = ChangesToMeasure,
            _changes = ChangesToMeasure,
            _last = mean,
        };

    /// <summary>The nearest value within the range.</summary>
    public readonly double Cut(double value) =>
        value < Low ? Low
        : value > High ? High
        : value;

    /// <summary>Widens the range for a value that has proved right, and for its like.</summary>
    public void WidenRangeFor(double value)
    {
        double beyond = Mean + 2 * (value - Mean);
        (Low, High) = (Math.Min(Low, beyond), Math.Max(High, beyond));
        Peak = Math.Max(Peak, Math.Abs(value - Mean));
    }

    /// <summary>Takes in a value, and returns what it has counted as. Unless it <paramref name="centres"/>, the mean stays 0.</summary>
    public double Add(double value, bool centres)
    {
        if (IsEmpty && centres)
            Begin(value);
        double change = Math.Abs(value - _last);
        bool hasChanged = change > 1e-13 * Math.Abs(value) + 1 / SparseLearner.LargestNumber;
        _last = centres ? value : 0;
        if (hasChanged)
            CountCalm(change);
        if (_changes > 2 && Spread > 0 && Cut(value) != value)
            value = Math.Clamp(value, Math.Min(Low, Mean - Spreads * Spread), Math.Max(High, Mean + Spreads * Spread));

        double before = value - Mean;
        _values += _values < Memory ? 1 : 0;
        Mean += centres ? before * ShareOf(_values) : 0;
        if (!hasChanged && Math.Abs(before) <= Spread)
            return value;
        _changes += _changes < Memory ? 1 : 0;
        double variance = Spread * Spread;
        Spread = Math.Sqrt(variance + (before * (value - Mean) - variance) * ShareOf(_changes));
        MoveRange();
        return value;
    }

    /// <summary>Pools them with the moments of other rows, which get a share of the say.</summary>
    public void Pool(in RunningMoments other, double share)
    {
        double apart = other.Mean - Mean;
        double within = double.Lerp(Spread * Spread, other.Spread * other.Spread, share);
        (Mean, Spread) = (Mean + share * apart, Math.Sqrt(within + share * (1 - share) * apart * apart));
        (Low, High) = (Math.Min(Low, other.Low), Math.Max(High, other.High));
        (_values, _changes) = (Math.Max(_values, other._values), Math.Max(_changes, other._changes));
        (Peak, _calm) = (Math.Max(Spread, Math.Max(Peak, other.Peak)), Math.Max(_calm, other._calm));
    }

    /// <summary>The share of the newest of so many values. A full memory needs no division.</summary>
    private static double ShareOf(double count) => count < Memory ? 1 / count : 1 / Memory;

    private void Begin(double value)
    {
        Mean = _last = value;
        if (!IsOpen)
            Low = High = value;
    }

    /// <summary>Even a steady trend has a spread of only as many changes as are remembered. After a long calm, the past counts as one value.</summary>
    private void CountCalm(double change)
    {
        _calm = 3 * (_changes + 1) * change < Spread ? _calm + 1 : 0;
        if (IsRecovering)
            _values = _changes = 1;
    }

    private void MoveRange()
    {
        if (IsOpen && _changes < ChangesToMeasure)
            return;
        if (IsOpen || IsRecovering)
            (Low, High, Peak) = (Mean, Mean, IsOpen ? 2 * Spread : Spread);
        double reach = Spread * (_changes < Memory ? Math.Min(Spreads, EarlySpreads * Math.Sqrt(_changes)) : Spreads);
        double fade = ShareOf(_changes) * (1 / RangeMemory);
        Low = double.MinNative(Mean - reach, Low + fade * (Mean - Low));
        High = double.MaxNative(Mean + reach, High + fade * (Mean - High));
        Peak = Peak > 2 * Spread ? (1 - fade) * Peak : double.MaxNative(Peak, Spread);
    }
}
