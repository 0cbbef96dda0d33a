using Gossip.Core;
using Gossip.Methods.Federated;

/// <summary>The round times of untuned.py, in which the first clients are slower for a while. All times vary by a tenth.</summary>
[Choice("slowdown", "the first clients are slower for some rounds")]
public sealed record Slowdown(
    [Key("how many clients")] int Slowed = 1,
    [Key("their first slow round")] int First = 0,
    [Key("the number of slow rounds")] int Length = 1,
    [Key("how many times as long such a round takes")] double Factor = 10
) : DurationDistribution
{
    public override bool IsRandom => true;

    public override double Draw(int client, double time, ref Draws draws)
    {
        // Each local round has four places in its client's random stream.
        long round = draws.Position / 4;
        bool isSlow = client < Slowed && round >= First && round < First + Length;
        return time * (isSlow ? Factor : 1) * (0.9 + 0.2 * draws.Uniform());
    }

    public override double? Ticks(int client, double time, double interval, int rounds) => null;
}
