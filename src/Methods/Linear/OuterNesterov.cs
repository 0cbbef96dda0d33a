using Gossip.Core;

namespace Gossip.Methods.Linear;

/// <summary>
/// Nesterov's momentum at every exchange: NoLoCo (Kolehmainen et al., 2025) and DecentLaM (Yuan et al., ICCV 2021) without rounds.
/// q is the model after the last exchange. With x the mean of both ends,
/// <code>D = x − q,   b ← βb + D,   q ← q + η(D + βb),   x ← q</code>
/// </summary>
/// <param name="Rate">η.</param>
/// <param name="Beta">β.</param>
[Choice("nesterov", "Nesterov's momentum at every exchange (after NoLoCo, 2025); measured, not proven")]
internal sealed record OuterNesterov(
    [Key("the factor of the outer step", Name = "step-size", Above = 0)] double Rate = 0.3,
    [Key("the decay of the direction per exchange", Least = 0, Below = 1)] double Beta = 0.9) : OuterRule
{
    /// <inheritdoc/>
    public override double Gain => Rate / (1 - Beta);

    /// <inheritdoc/>
    public override LinearMethod Create(double rate)
    {
        double η = Rate, β = Beta, ν = η * (1 + β);
        return GossipSgd.Create(rate).WithRows(["q", "b"], [1, 0]) with
        {
            ExchangeMatrix = new[,] { { ν, 1 - ν, η * β * β }, { ν, 1 - ν, η * β * β }, { 1, -1, β } },
            ExchangeGain = [-ν / 2, -ν / 2, -0.5],
        };
    }
}
