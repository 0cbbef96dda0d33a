using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Methods.Linear;

/// <summary>What a runtime needs for a method whose constants follow <see cref="AdaptiveStage"/>.</summary>
/// <param name="MethodOf">The method for a μ and an L.</param>
internal sealed record Adaptation(Func<double, double, LinearMethod> MethodOf)
{
    /// <summary>The numbers of a <see cref="Tally"/> before its vectors.</summary>
    private const int TallyHead = 3;

    /// <summary>The objective's own μ; 0 where it has none.</summary>
    public double Mu { get; init; }

    /// <summary>Whether that μ is only a guess, as beside a free intercept.</summary>
    public bool IsMuGuessed { get; init; }

    /// <summary>The coordinates in which the method runs; null for the model's own.</summary>
    public Whitening? Whitening { get; init; }

    /// <summary>Whether gradients or messages are float32.</summary>
    public bool IsSingle { get; init; }

    /// <summary>The relative error of a gradient, with that of its sum over the rows.</summary>
    public double Rounding => IsSingle ? 1e-6 : Math.Max(1e-13, Whitening?.GradientError ?? 0);

    /// <inheritdoc cref="Curvature.LeastScales"/>
    public double[]? LeastScales { get; init; }

    /// <summary>The vectors in a <see cref="Tally"/>.</summary>
    public int TallyVectors => Whitening is null ? 1 : 2;

    /// <summary>The loss of a node; NaN where its code has none. A device computes its own.</summary>
    public static double ValueOf(IObjective objective, ReadOnlySpan<double> x)
    {
        if (DeviceObjective.Behind(objective) is not { } rows)
            return objective is IUserObjective own ? own.ProbeValue(x) : objective.Value(x);
        double penalty = rows.L2 / 2 * Vectors.Dot(x, x) - FreeIntercepts.Of(objective).Penalty(x);
        return WeightedRows.Split(objective).Weight * rows.Device.Score(x).Loss + penalty;
    }

    /// <summary>The length of a <see cref="Tally"/> for a model of so many numbers.</summary>
    public int TallyLength(int dimension) => TallyHead + TallyVectors * dimension;

    /// <summary>
    /// What a node adds to a sum beside its preconditioned gradient: its loss, the gradient's length, the scale of each coordinate, and
    /// with whitening the plain gradient.
    /// </summary>
    /// <param name="value">The node's loss.</param>
    /// <param name="gradient">Its preconditioned gradient.</param>
    /// <param name="plain">Its gradient before that, of length d.</param>
    /// <param name="scales">The <see cref="PooledPoint.Scales"/> at the first point of the stage; empty where they are not known.</param>
    public double[] Tally(double value, ReadOnlyMemory<double> gradient, ReadOnlySpan<double> plain, ReadOnlySpan<double> scales)
    {
        double[] tally = LongVectors.New(TallyLength(plain.Length));
        tally[0] = double.IsFinite(value) ? value : 0;
        tally[1] = double.IsFinite(value) ? 0 : 1;
        tally[2] = PooledPoint.LengthOf(Turned(gradient));
        for (int c = 0; c < plain.Length; c++)
            tally[TallyHead + c] = Math.Max(Math.Abs(plain[c]), Math.Max(scales.IsEmpty ? 0 : scales[c], LeastScales?[c] ?? 0));
        if (Whitening is not null)
            plain.CopyTo(tally.AsSpan(TallyHead + plain.Length));
        return tally;
    }

    /// <summary>The sums at a point, from the means of the nodes' preconditioned gradients and of their <see cref="Tally"/>.</summary>
    public PooledPoint Pooled(ReadOnlyMemory<double> x, ReadOnlyMemory<double> gradient, ReadOnlyMemory<double> tally)
    {
        ReadOnlySpan<double> head = tally.Span[..TallyHead];
        int dimension = (tally.Length - TallyHead) / TallyVectors;
        return new(Turned(x), Turned(gradient), head[1] > 0 ? double.NaN : head[0], head[2], this)
        {
            Scales = tally.Slice(TallyHead, dimension),
            PlainGradient = Whitening is null ? gradient : tally[(TallyHead + dimension)..],
        };
    }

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
