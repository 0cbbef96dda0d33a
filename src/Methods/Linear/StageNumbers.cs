using Named = System.Collections.Generic.Dictionary<string, double>;

namespace Gossip.Methods.Linear;

/// <summary>
/// An <see cref="AdaptiveStage"/> as numbers. Checkpoints keep each with its name, so a rule may gain or lose some: a number that a
/// checkpoint lacks gets the default that <see cref="Of(Named)"/> gives it. Messages carry the numbers alone.
/// </summary>
internal static class StageNumbers
{
    /// <summary>A checkpoint with more names is damaged.</summary>
    private const int MostNames = 1000;

    private static readonly string[] s_names = [.. NamedOf(new() { L = 0, Mu = 0 }).Keys];

    /// <summary>The order of the numbers in node checkpoints and in checkpoints of version 4.</summary>
    private static readonly string[] s_unnamed =
    [
        .. "L mu start length has-value value has-momentum is-at-rest last-secant margin least-L".Split(' '),
        .. "gain gap gradient-noise loss-noise bound held-stages".Split(' '),
    ];

    /// <summary>The length of <see cref="ToArray"/>.</summary>
    public static int Count => s_names.Length;

    /// <summary>The numbers of a message, which are all finite; zeros for no stage.</summary>
    public static double[] ToArray(AdaptiveStage? stage) => stage is null ? new double[Count] : [.. NamedOf(stage).Values];

    /// <summary>Reads what <see cref="ToArray"/> gave, also after rounding.</summary>
    public static AdaptiveStage? Of(ReadOnlySpan<double> numbers) => Of(s_names.Zip(numbers[..Count].ToArray()).ToDictionary());

    public static void Write(BinaryWriter to, AdaptiveStage? stage)
    {
        Named named = stage is null ? [] : NamedOf(stage);
        to.Write(named.Count);
        foreach ((string name, double number) in named)
        {
            to.Write(name);
            to.Write(number);
        }
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static AdaptiveStage? Read(BinaryReader from)
    {
        int count = from.ReadInt32();
        if (count is < 0 or > MostNames)
            throw new InvalidDataException($"a stage of {count} numbers");
        Named named = [];
        for (int k = 0; k < count; k++)
            named[from.ReadString()] = from.ReadDouble();
        return Of(named);
    }

    /// <summary>Reads a stage of the checkpoints of version 4.</summary>
    public static AdaptiveStage? ReadUnnamed(BinaryReader from)
    {
        Named named = s_unnamed.ToDictionary(name => name, _ => from.ReadDouble());
        return Of(named) is { } stage ? stage with { Excess = ExcessLoss.FractionOf(named["bound"], stage) } : null;
    }

    private static Named NamedOf(AdaptiveStage stage)
    {
        bool hasValue = Math.Abs(stage.Value) < AdaptiveStage.Largest;
        return new()
        {
            ["L"] = stage.L,
            ["mu"] = stage.Mu,
            ["start"] = stage.Start,
            ["length"] = stage.Length,
            ["has-value"] = hasValue ? 1 : 0,
            ["value"] = hasValue ? stage.Value : 0,
            ["has-momentum"] = stage.HasMomentum ? 1 : 0,
            ["is-at-rest"] = stage.IsAtRest ? 1 : 0,
            ["last-secant"] = stage.LastSecant,
            ["held-stages"] = stage.HeldStages,
            ["margin"] = stage.Margin,
            ["least-L"] = stage.LeastL,
            ["gain"] = stage.Gain,
            ["gap"] = stage.Gap,
            ["gradient-noise"] = stage.GradientNoise,
            ["loss-noise"] = stage.LossNoise,
            // An estimate that is no number must not turn into 0 on its way.
            ["excess"] = stage.Excess <= 1 ? stage.Excess : 1,
            ["has-lag"] = stage.Lag is null ? 0 : 1,
            ["slowest-coordinate"] = stage.Lag?.Slowest ?? 0,
            ["slowest-fraction"] = stage.Lag?.Fraction ?? 0,
            ["steepest-coordinate"] = stage.Lag?.Steepest ?? 0,
            ["relative-scale"] = stage.Lag?.RelativeScale ?? 0,
            // Checkpoints hold a number in this place, which nothing reads.
            ["excess-with-coordinates"] = 0,
            ["dependent-column"] = stage.Lag?.Dependent ?? -1,
        };
    }

    private static AdaptiveStage? Of(Named named)
    {
        AdaptiveStage usual = new() { L = Number("L"), Mu = Number("mu") };
        if (!(usual.L > 0))
            return null;
        return usual with
        {
            Start = Number("start"),
            Length = Number("length"),
            Value = Holds("has-value") ? Number("value") : double.NaN,
            HasMomentum = Holds("has-momentum"),
            IsAtRest = Holds("is-at-rest"),
            LastSecant = Number("last-secant"),
            HeldStages = Whole("held-stages"),
            Margin = Number("margin", usual.Margin),
            LeastL = Number("least-L"),
            Gain = Number("gain"),
            Gap = Number("gap"),
            GradientNoise = Number("gradient-noise"),
            LossNoise = Number("loss-noise"),
            Excess = Number("excess", 1),
            Lag = Holds("has-lag") ? Lag() : null,
        };

        CoordinateLag Lag() =>
            new(Whole("slowest-coordinate"), Number("slowest-fraction"), Whole("steepest-coordinate"), Number("relative-scale"))
            {
                Dependent = Number("dependent-column", -1) > -0.5 ? Whole("dependent-column") : null,
            };

        double Number(string name, double otherwise = 0) => named.GetValueOrDefault(name, otherwise);

        bool Holds(string name) => Number(name) > 0.5;

        int Whole(string name) => (int)Math.Round(Number(name));
    }
}
