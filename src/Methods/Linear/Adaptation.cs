using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Methods.Linear;

/// <summary>What a runtime needs for a method whose constants follow <see cref="AdaptiveStage"/>.</summary>
/// <param name="MethodOf">The method for a μ and an L.</param>
internal sealed record Adaptation(Func<double, double, LinearMethod> MethodOf)
{
    /// <summary>The numbers of <see cref="Tally"/>.</summary>
    public const int TallyLength = 3;

    /// <summary>The L/μ that the excess loss is estimated with where μ is unknown, without and with whitening.</summary>
    private const double HiddenCondition = 1e7,
        WhitenedCondition = 1e3;

    /// <summary>The objective's own μ; 0 where it has none.</summary>
    public double Mu { get; init; }

    /// <summary>The coordinates in which the method runs; null for the model's own.</summary>
    public Whitening? Whitening { get; init; }

    /// <summary>Whether gradients or messages are float32.</summary>
    public bool IsSingle { get; init; }

    /// <summary>The relative error of a gradient, with that of its sum over the rows.</summary>
    public double Rounding => IsSingle ? 1e-6 : 1e-13;

    /// <summary>The least curvature to reckon with beside an L. A flat direction shows only when the steep ones have converged.</summary>
    public double FlattestBeside(double l) =>
        Whitening is { IsWhole: true } ? l / WhitenedCondition
        : Whitening is null && Mu > 1e-14 * l ? Mu
        : l / HiddenCondition;

    /// <summary>The loss of a node; NaN where its code has none. A device computes its own.</summary>
    public static double ValueOf(IObjective objective, ReadOnlySpan<double> x)
    {
        if (DeviceObjective.Behind(objective) is not { } rows)
            return objective is IUserObjective own ? own.ProbeValue(x) : objective.Value(x);
        double penalty = rows.L2 / 2 * Vectors.Dot(x, x) - FreeIntercepts.Of(objective).Penalty(x);
        return WeightedRows.Split(objective).Weight * rows.Device.Score(x).Loss + penalty;
    }

    /// <summary>What a node adds to a sum beside its preconditioned gradient: its loss, and the gradient's length.</summary>
    public double[] Tally(double value, ReadOnlyMemory<double> gradient) =>
        [double.IsFinite(value) ? value : 0, double.IsFinite(value) ? 0 : 1, PooledPoint.LengthOf(Turned(gradient))];

    /// <summary>The sums at a point, from the means of the nodes' preconditioned gradients and of their <see cref="Tally"/>.</summary>
    public PooledPoint Pooled(ReadOnlyMemory<double> x, ReadOnlyMemory<double> gradient, ReadOnlySpan<double> tally) =>
        new(Turned(x), Turned(gradient), tally[1] > 0 ? double.NaN : tally[0], tally[2], this);

    /// <summary>The first point of a stage, of which only the loss is remembered.</summary>
    public PooledPoint Remembered(ReadOnlyMemory<double> x, AdaptiveStage stage) => new(Turned(x), default, stage.Value, 0, this);

    /// <summary>A vector in the coordinates in which the method runs. It is a copy only where these are not the model's own.</summary>
    public ReadOnlyMemory<double> Turned(ReadOnlyMemory<double> vector)
    {
        if (Whitening is null)
            return vector;
        double[] turned = Padding.Copy(vector.Span);
        Whitening.Turn(turned);
        return turned;
    }
}
