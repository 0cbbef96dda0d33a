using System.Globalization;

namespace Gossip.Nodes.Live;

/// <summary>
/// Keeps the unit of time long enough: ten one-way delays of an exchange, one gradient with room to spare, and long
/// against the lateness of the clocks and mailboxes. Every message says what its sender asks for: the most of what it needs itself and of
/// what it has heard others ask, the latter a little faded. So a need spreads at once, and dies away when nobody has it.
/// Without <see cref="Overlap"/>, the unit is as long as a gradient and the exchanges of the busiest node, one after another.
/// </summary>
internal sealed class TimeScaleController : IDisposable
{
    /// <summary>A unit is at least so many round trips: ten one-way delays.</summary>
    public const double PerRoundTrip = 5;

    /// <summary>A unit is at least so many gradients.</summary>
    public const double PerGradient = 1.25;

    private const int Period = 250, FirstPeriods = 8;
    private const double PerLateness = 3, Echo = 0.92, Longest = 3600;
    private readonly MethodClock _clock;
    private readonly ClockThread _clocks;
    private readonly HostOptions _options;
    private readonly Action<string> _notice;
    private readonly Timer _timer;
    private double _gradient, _roundTrip, _inTurn, _stable, _lag, _heard, _waiting, _expected;
    private int _periods;
    private bool _isOutside, _hasExplained;

    public TimeScaleController(MethodClock clock, ClockThread clocks, HostOptions options, Action<string> notice)
    {
        (_clock, _clocks, _options, _notice) = (clock, clocks, options, notice);
        Asked = options.Unit;
        _timer = new Timer(_ => Adapt(), null, Period, Period);
    }

    /// <summary>Whether nodes are taken to exchange with all neighbours while they compute.</summary>
    public bool Overlap { get; set; } = true;

    /// <summary>Whether the method needs <see cref="NodeLoad.Stable"/>.</summary>
    public bool IsAccelerated { get; set; }

    /// <summary>The unit over the shortest that is safe here.</summary>
    public double Margin { get; private set; } = 1;

    /// <summary>The unit this process asks for, which its messages carry.</summary>
    public double Asked { get; private set; }

    /// <summary>The unit that this process's own gradients and exchanges need.</summary>
    public double OfWork { get; private set; }

    /// <summary>The same of the slowest other process, see <see cref="SlowUnits"/>.</summary>
    public double OfOthers { get; set; }

    /// <summary>The seconds of a gradient that was timed before the start. They hold until a node has timed one of its own.</summary>
    public double Expected => _expected;

    /// <summary>Sets <see cref="Expected"/>.</summary>
    public void Expect(double gradientSeconds) => _gradient = _expected = gradientSeconds;

    /// <summary>A node's figures, in seconds: how long its gradients, the slowest of its exchanges, and its messages in the mailbox take, each smoothed.</summary>
    public void Learn(double gradientSeconds, double roundTrip, double lag)
    {
        if (gradientSeconds > 0) _expected = 0;
        AtomicMax.To(ref _lag, lag);
        AtomicMax.To(ref _gradient, gradientSeconds);
        AtomicMax.To(ref _roundTrip, roundTrip);
    }

    /// <summary>The seconds of a node's gradient, and of its exchanges in a unit.</summary>
    public void Learn(double gradientSeconds, NodeLoad load)
    {
        AtomicMax.To(ref _inTurn, gradientSeconds + load.Sum);
        if (IsAccelerated) AtomicMax.To(ref _stable, load.Stable);
    }

    /// <summary>The unit that the sender of a message asks for.</summary>
    public void Hear(double unit)
    {
        if (!double.IsFinite(unit)) return;
        AtomicMax.To(ref _heard, unit);
        // at the start, a fast process would spend many units before it has adapted to a slow one
        if (_periods < FirstPeriods && unit > 4 * _clock.Unit) _clock.SetUnit(Math.Min(Longest, unit));
    }

    /// <summary>
    /// Members or links have come. Their exchanges are slow at first, over connections that are being made, and nobody has measured
    /// them yet: the unit is at least the one that a run begins with, and shrinks from there.
    /// </summary>
    public void BeginAnew()
    {
        Hear(_options.Unit);
        if (_clock.Unit < _options.Unit) _clock.SetUnit(_options.Unit);
    }

    public void Dispose() => _timer.Dispose();

    private void Adapt()
    {
        if (!_clock.IsRunning) return; // nothing happens that could be measured
        _clock.CatchUp(Period * 1e-3);
        _periods = Math.Min(FirstPeriods, _periods + 1);
        AtomicMax.To(ref _gradient, _expected);
        // a hiccup now and then does no harm, a mailbox that grows does
        _waiting += (_clocks.Waiting - _waiting) / 4;
        double late = _clocks.Lateness + Math.Max(_lag, _waiting);
        OfWork = Math.Max(Overlap ? PerRoundTrip * _roundTrip : _inTurn, Math.Max(_stable, PerGradient * _gradient));
        double need = Math.Max(_options.LeastUnit, Math.Max(OfWork, PerLateness * late));
        double unit = _clock.Unit;
        Margin = unit / need;
        Asked = Math.Min(Longest, Math.Max(Math.Max(need, OfOthers), Echo * _heard));
        if (Asked > unit || Asked < (Overlap ? 0.9 : 1) * unit) _clock.SetUnit(Math.Clamp(Asked, unit / 2, 4 * unit));
        bool isOutside = Margin < 0.5;
        if (isOutside && !_isOutside)
            _notice(string.Create(CultureInfo.InvariantCulture, $"outside the safe region: the unit is {unit * 1e3:0.##} ms, but {need * 1e3:0.##} ms are needed (exchange {_roundTrip * 1e3:0.##} ms, gradient {_gradient * 1e3:0.##} ms, clocks {late * 1e3:0.##} ms late); slowing down"));
        _isOutside = isOutside;
        if (!Overlap && !_hasExplained && _stable >= need && _stable > 1.1 * _inTurn)
        {
            _hasExplained = true;
            _notice(string.Create(CultureInfo.InvariantCulture, $"exchanges dominate: the method needs a unit of {_stable * 1e3:0.##} ms to stay stable, although the busiest node needs only {_inTurn * 1e3:0.##} ms"));
        }
        (_gradient, _roundTrip, _inTurn, _stable, _lag, _heard) = (0.5 * _gradient, 0.5 * _roundTrip, 0.5 * _inTurn, 0.5 * _stable, 0.5 * _lag, 0);
    }
}
