using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>
/// Chooses how many units of time the gradients of one node last, in proportion to their seconds. Exchanges go on during that span.
/// <para>
/// A method bears the longest span only at a minority of the nodes. But if all slow down at once, each takes itself for the only one, until
/// it hears the others' figures. So a node keeps its mean span at the typical one, unless it has been slow for longer than such news takes.
/// </para>
/// </summary>
/// <param name="delays">The spans that the method bears.</param>
/// <param name="expected">The seconds of a gradient until one has been timed.</param>
internal sealed class GradientSpans(DelayTolerance delays, double expected)
{
    /// <summary>A gradient of at most so many seconds is cheaper than a message, and has the span 0.</summary>
    public const double Cheap = ClusterPace.ShortestMessage;

    /// <summary>Fewer dear gradients in a row may be cheap ones that lost their processor.</summary>
    private const int DearRun = 4;

    /// <summary>After so many gradients and seconds, the table of paces has the figures of all who slowed down together with this node.</summary>
    private const int NewsGradients = 8;
    private const double NewsSeconds = 2;

    /// <summary>Until then, so many gradients in a row may have the longest span.</summary>
    private const int Burst = 5;

    private readonly TrimmedMean _ages = new();
    private int _dear = expected > DearRun * Cheap ? DearRun : 0;
    private bool _isFirst = true;
    private (int Gradients, double Seconds) _slowFor;

    /// <summary>The units by which the last spans were longer than typical ones.</summary>
    private double _debt;

    /// <summary>The spans that the method bears now.</summary>
    public DelayTolerance Delays { get; set; } = delays;

    public bool IsCheap => _dear < DearRun;

    /// <summary>The seconds of the last gradient, from its point to its result, with the wait for a thread.</summary>
    public double Last { get; private set; } = expected;

    /// <summary>The usual seconds of a gradient, which the other nodes hear.</summary>
    public double Usual => IsCheap ? Cheap : Math.Max(Cheap, _ages.Value > 0 ? _ages.Value : Last);

    /// <summary>The longest span that the next gradient may have.</summary>
    public double Longest =>
        IsCheap ? 0
        : _slowFor is { Gradients: >= NewsGradients, Seconds: >= NewsSeconds } ? Delays.LongestGradient
        : Math.Min(Delays.LongestGradient, Delays.TypicalGradient + MostDebt - _debt);

    private double MostDebt => Burst * (Delays.LongestGradient - Delays.TypicalGradient);

    /// <summary>The span of a gradient of so many seconds, where a unit takes so many.</summary>
    public double Of(double seconds, double unit) => Math.Min(Longest, seconds / unit);

    /// <summary>Counts a gradient that has been applied.</summary>
    /// <param name="computing">The seconds of its computation.</param>
    /// <param name="age">The seconds from its point to its result.</param>
    /// <param name="span">The units that it has lasted.</param>
    /// <param name="unit">The seconds of a unit.</param>
    public void Add(double computing, double age, double span, double unit)
    {
        // All processes have heard the expected seconds before the start.
        if (_isFirst && IsSlow(Last))
            _slowFor = (NewsGradients, NewsSeconds);
        _isFirst = false;
        _ages.Add(Last = age);
        _dear = computing > Cheap ? Math.Min(DearRun, _dear + 1) : 0;
        _debt = Math.Clamp(_debt + span - Delays.TypicalGradient, 0, MostDebt);
        _slowFor = IsSlow(age) ? (Math.Min(NewsGradients, _slowFor.Gradients + 1), _slowFor.Seconds + age) : default;

        // A node that is about as fast as the median must not count as slow when all slow down.
        bool IsSlow(double seconds) => seconds / unit > Delays.TypicalGradient + (Delays.LongestGradient - Delays.TypicalGradient) / 5;
    }
}
