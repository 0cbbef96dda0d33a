using Gossip.Core;

namespace Gossip.Objectives.Streams;

/// <summary>How the mean of a synthetic stream moves.</summary>
public abstract record DriftModel
{
    /// <summary>How far the means are from the origin.</summary>
    internal const double Level = 0.5;

    /// <summary>μ = ½e₁ for ever.</summary>
    public static DriftModel Iid { get; } = new Steady();

    /// <summary>±a·e₁ in turns: an adversary for those who expect the last gradient again.</summary>
    public static DriftModel Alternating(double size) => new Turns(size);

    /// <summary>½(cos 2πt/T, sin 2πt/T, 0, …): once round.</summary>
    public static DriftModel Circular { get; } = new Circle();

    /// <summary>½e₁ with its sign changed between P segments of equal length.</summary>
    public static DriftModel Shift(int segments) => new Segments(segments);

    /// <summary>½e₁, but −½e₁ in C evenly spaced rounds.</summary>
    public static DriftModel Corrupt(int rounds) => new Corrupted(rounds);

    /// <summary>
    /// d classes, class k around ½e_k, whose shares rise and fall so many times: π_k ∝ exp(2 cos 2π(periods·t/T − k/d)), μ = ½π.
    /// </summary>
    public static DriftModel LabelShift(double periods) => new Labels(periods);

    /// <summary>Whether a draw is around ½e_k for a class k of share 2μ_k, and not around μ itself.</summary>
    public virtual bool HasClasses => false;

    /// <summary>What draws vary beside their noise, E|b − μ|² of the classes.</summary>
    public virtual double Spread(ReadOnlySpan<double> mean) => 0;

    /// <summary>Writes μ of round t = 0, …, T − 1 in d dimensions; where only the first two entries move, the others are zero and left alone.</summary>
    public abstract void Mean(long t, long rounds, Span<double> mean);

    /// <summary>The largest |μ|.</summary>
    public virtual double Largest => Level;

    /// <summary>Whether all losses are drawn first, and then come in a random order, each once a pass.</summary>
    public virtual bool IsPool => false;

    [Choice("iid", "a constant mean")]
    private record Steady : DriftModel
    {
        public override void Mean(long t, long rounds, Span<double> mean) => mean[0] = Level;
    }

    [Choice("random-order", "a constant mean; a pool of losses in random order, each once per pass")]
    private sealed record Pool : Steady
    {
        public override bool IsPool => true;
    }

    [Choice("alternating", "the mean changes sign every round: the worst case for last-gradient hints")]
    private sealed record Turns([Key("the mean's distance from 0", Name = "amplitude", Least = 0)] double Size) : DriftModel
    {
        public override double Largest => Math.Abs(Size);

        public override void Mean(long t, long rounds, Span<double> mean) => mean[0] = t % 2 == 0 ? Size : -Size;
    }

    [Choice("drift", "the mean moves around a circle once")]
    private sealed record Circle : DriftModel
    {
        public override void Mean(long t, long rounds, Span<double> mean)
        {
            double angle = 2 * Math.PI * t / rounds;
            (mean[0], mean[1]) = (Level * Math.Cos(angle), Level * Math.Sin(angle));
        }
    }

    [Choice("shift", "the mean changes sign a few times")]
    private sealed record Segments([Key("the number of segments", Name = "segments", Least = 1)] int Count) : DriftModel
    {
        public override void Mean(long t, long rounds, Span<double> mean) => mean[0] = t * Count / rounds % 2 == 0 ? Level : -Level;
    }

    [Choice("label-shift", "class fractions rise and fall")]
    private sealed record Labels(
        [Key("the number of periods of each class's fraction", Above = 0)]
        double Periods) : DriftModel
    {
        private const double Sharpness = 2;

        public override bool HasClasses => true;

        public override double Spread(ReadOnlySpan<double> mean)
        {
            double square = 0;
            foreach (double each in mean) square += each * each;
            return Level * Level - square;
        }

        public override void Mean(long t, long rounds, Span<double> mean)
        {
            double total = 0;
            for (int k = 0; k < mean.Length; k++) total += mean[k] = Math.Exp(Sharpness * Math.Cos(2 * Math.PI * (Periods * t / rounds - (double)k / mean.Length)));
            for (int k = 0; k < mean.Length; k++) mean[k] *= Level / total;
        }
    }

    [Choice("corrupt", "the mean has the wrong sign in some rounds")]
    private sealed record Corrupted([Key("the number of corrupted rounds", Name = "corrupted-rounds", Least = 0)] int Count) : DriftModel
    {
        public override void Mean(long t, long rounds, Span<double> mean) => mean[0] = t * Count % rounds < Count ? -Level : Level;
    }
}
