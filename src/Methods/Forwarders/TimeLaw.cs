using System.ComponentModel;
using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>The earlier name of <see cref="DurationDistribution"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record TimeLaw
{
    public abstract bool IsRandom { get; }

    public abstract double Draw(int client, double time, ref Draws draws);

    public virtual double Mean(int client, double time) => time;

    public abstract double? Ticks(int client, double time, double interval, int rounds);

    public static implicit operator DurationDistribution(TimeLaw earlier) =>
        earlier is OfDistribution known ? known.Distribution : new OfLaw(earlier);

    public static implicit operator TimeLaw(DurationDistribution present) => present is OfLaw own ? own.Law : new OfDistribution(present);

    private sealed record OfDistribution(DurationDistribution Distribution) : TimeLaw
    {
        public override bool IsRandom => Distribution.IsRandom;

        public override double Draw(int client, double time, ref Draws draws) => Distribution.Draw(client, time, ref draws);

        public override double Mean(int client, double time) => Distribution.Mean(client, time);

        public override double? Ticks(int client, double time, double interval, int rounds) =>
            Distribution.Ticks(client, time, interval, rounds);
    }

    private sealed record OfLaw(TimeLaw Law) : DurationDistribution
    {
        public override bool IsRandom => Law.IsRandom;

        public override double Draw(int client, double time, ref Draws draws) => Law.Draw(client, time, ref draws);

        public override double Mean(int client, double time) => Law.Mean(client, time);

        public override double? Ticks(int client, double time, double interval, int rounds) => Law.Ticks(client, time, interval, rounds);
    }
}
