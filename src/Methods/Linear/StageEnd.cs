using Gossip.Core;

namespace Gossip.Methods.Linear;

/// <summary>The points at which the end of a stage may need the nodes' gradients.</summary>
internal enum StagePoint
{
    /// <summary>The mean of the nodes' estimates.</summary>
    Mean,

    /// <summary>The point to go back to if the loss has not fallen.</summary>
    Fallback,
}

/// <summary>
/// The steps with which a stage ends, in a simulation and on a cluster. The runtime only takes the sums, whose lengths do not depend on
/// the number of the nodes.
/// <list type="number">
/// <item>The nodes agree on their mean estimate, their mean momentum and the steepest secant. These make this object.</item>
/// <item>While a point is <see cref="Awaited"/>, each node takes its loss and its gradient there, and the means go to <see cref="Take"/>.
/// The fallback is spared where the loss has clearly fallen.</item>
/// <item><see cref="Decide"/> gives the next stage, and the point from which all nodes start it.</item>
/// </list>
/// </summary>
/// <param name="adaptation">What is known of the objective.</param>
/// <param name="stage">The stage that ends; null before the first.</param>
internal sealed class StageEnd(Adaptation adaptation, AdaptiveStage? stage)
{
    private PooledPoint? _atMean;
    private PooledPoint? _atFallback;

    public required ReadOnlyMemory<double> Mean { get; init; }

    /// <summary>The mean of x̃ − x.</summary>
    public required ReadOnlyMemory<double> Momentum { get; init; }

    /// <summary>The largest <see cref="AdaptiveStage.SteepnessOf"/> at any node.</summary>
    public required double Secant { get; init; }

    /// <summary>Empty where there is none.</summary>
    public required ReadOnlyMemory<double> Fallback { get; init; }

    /// <summary>Whether the fallback is the first point of the stage, whose loss is known. After an accident, it may not be.</summary>
    public bool FallsBackToStart { get; init; } = true;

    /// <summary>Whether nodes have come, gone or moved during the stage.</summary>
    public bool IsDisturbed { get; init; }

    /// <summary>The point whose sums are needed next; null once all are known.</summary>
    public StagePoint? Awaited =>
        _atMean is null ? StagePoint.Mean
        : HasFallback && _atFallback is null && !(FallsBackToStart && stage!.IsClearlyAbove(_atMean)) ? StagePoint.Fallback
        : null;

    /// <summary>Whether a gradient at the awaited point may fail without ending the run.</summary>
    public bool MayOverflow => Awaited == StagePoint.Mean && HasFallback;

    private bool HasFallback => stage is not null && !Fallback.IsEmpty;

    public ReadOnlyMemory<double> this[StagePoint point] => point == StagePoint.Mean ? Mean : Fallback;

    /// <summary>Takes the means of the preconditioned gradients at the awaited point, and of each <see cref="Adaptation.Tally"/>.</summary>
    public void Take(ReadOnlyMemory<double> gradient, ReadOnlyMemory<double> tally)
    {
        StagePoint point = Awaited!.Value;
        PooledPoint pooled = adaptation.Pooled(this[point], gradient, tally);
        if (point == StagePoint.Mean)
            _atMean = pooled;
        else
            _atFallback = pooled;
    }

    /// <summary>The next stage, which begins at a time.</summary>
    public NextStage Decide(double time)
    {
        AdaptiveStage? ended = IsDisturbed ? stage?.Disturbed() : stage;
        (AdaptiveStage next, bool isUndone) = HasFallback
            ? ended!.Next(
                _atFallback ?? adaptation.Remembered(Fallback, ended),
                _atMean!,
                adaptation.Turned(Momentum),
                Secant,
                time,
                IsDisturbed
            )
            : (ended?.From(_atMean!, time) ?? AdaptiveStage.First(_atMean!, time), false);
        PooledPoint at = isUndone ? _atFallback! : _atMean!;
        double[] scales = LongVectors.Copy(at.Scales.Span);
        // A point that has overflown would spoil all later sums.
        if (!Array.TrueForAll(scales, double.IsFinite))
            Array.Clear(scales);
        return new(ExcessLoss.Judge(next, at), isUndone ? StagePoint.Fallback : StagePoint.Mean, scales);
    }
}

/// <summary>What the nodes go on with.</summary>
/// <param name="Stage">The stage.</param>
/// <param name="Point">Its first point.</param>
/// <param name="Scales">The <see cref="PooledPoint.Scales"/> there, for the next <see cref="Adaptation.Tally"/>.</param>
internal sealed record NextStage(AdaptiveStage Stage, StagePoint Point, double[] Scales);
