namespace Gossip.Methods.Fits;

/// <summary>
/// Holds the gradients of a line search against its values. Along a convex step, the rise of the values lies between those of the slopes at
/// both ends. A step that breaks this is tried again, shorter. A wrong gradient then misses by the same share of each length, which
/// neither rounding nor a concave stretch does.
/// </summary>
/// <param name="rounding">The relative error of a value, as long as no larger one has shown.</param>
internal sealed class SlopeCheck(double rounding)
{
    /// <summary>The factor by which a doubtful step shrinks.</summary>
    public const double Shrinking = 0.25;

    /// <summary>The lengths at which a wrong gradient must show.</summary>
    private const int Lengths = 3;

    /// <summary>No rounding is above this share of the values, even where code in float32 does not say so.</summary>
    private const double MostRounding = 1e-5;

    private double _noise;
    private int _doubts;
    private double _firstMiss;
    private double _firstShare;

    /// <summary>Whether the last step is to be tried again, shorter.</summary>
    public bool IsInDoubt => _doubts > 0;

    /// <summary>The slope of the values over that of the gradient, once the two are known to differ; else null.</summary>
    public double? WrongRatio { get; private set; }

    /// <summary>A change of a value that rounding explains.</summary>
    public double NoiseOf(double value) => Math.Max(_noise, rounding * Math.Abs(value));

    /// <summary>The rise along a step. Near the optimum, values blur, and the trapezoid rule takes their place.</summary>
    /// <param name="before">The value at the step's start.</param>
    /// <param name="after">The value at its end.</param>
    /// <param name="atStart">The gradient at its start, times the step.</param>
    /// <param name="atEnd">The gradient at its end, times the step.</param>
    /// <param name="gain">How far the values have fallen in all steps. Terms of that size may cancel in a value.</param>
    public double Rise(double before, double after, double atStart, double atEnd, double gain)
    {
        double rise = after - before;
        double trapezoid = (atStart + atEnd) / 2;
        double miss = rise - trapezoid;
        bool isOutside = Math.Abs(miss) > Math.Abs(atEnd - atStart) + NoiseOf(before);
        double share = miss / atStart;
        if (!IsInDoubt)
            (_firstMiss, _firstShare) = (Math.Abs(miss), share);
        bool isAlike = !IsInDoubt || (rise != 0 && Math.Abs(share - _firstShare) <= 0.1 * Math.Abs(_firstShare));
        if (IsInDoubt && !isAlike && _firstMiss <= MostRounding * (Math.Abs(before) + gain))
            _noise = Math.Max(_noise, 4 * _firstMiss);
        _doubts = isOutside && isAlike ? _doubts + 1 : 0;
        if (_doubts == Lengths)
            WrongRatio = rise / trapezoid;
        return Math.Abs(miss) <= NoiseOf(before) ? trapezoid : rise;
    }
}
