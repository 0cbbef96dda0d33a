using Gossip.Core;
using Gossip.Methods.Federated;

namespace Gossip.Papers;

/// <summary>
/// pᵢ(τ) = nᵢ^(1/τ)/Σⱼ nⱼ^(1/τ) (Li et al., <i>Upsample or upweight? Balanced training on heavily imbalanced datasets</i>, 2024).
/// Multinomial sampling draws clients by it, and all else weighs them by it. Cooldown begins at another temperature, and drops to τ once.
/// </summary>
/// <param name="Tau">τ of the goal.</param>
/// <param name="FirstTau">τ of the first rounds.</param>
/// <param name="Cooldown">How many these are; null for none.</param>
[Choice("temperature", "weights to the power 1/tau, between rows and clients counting alike; Cooldown (Li et al., 2024)")]
internal sealed record Temperature(
    [Key("the temperature: 1 keeps the weights, and a large one makes them equal", Above = 0)] double Tau = 2,
    [Key("the temperature until the cooldown; default 5", Above = 0)] double? FirstTau = null,
    [Key("the rounds after which the temperature drops from first-tau to tau", Least = 1)] int? Cooldown = null) : Reweighting, IChecked
{
    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes() => FirstTau is not null && Cooldown is null ? [new("first-tau", "cooldown as well")] : [];

    /// <inheritdoc/>
    public override IReadOnlyList<double> Goal(IReadOnlyList<double> given) => Shares(given, Tau);

    /// <inheritdoc/>
    public override Func<long, double[]?>? Detour(IReadOnlyList<double> given)
    {
        double[] hot = Shares(given, FirstTau ?? 5);
        return Cooldown is null ? null : round => round < Cooldown ? hot : null;
    }

    private static double[] Shares(IReadOnlyList<double> n, double τ)
    {
        // relative to the largest, so that a small τ does not turn all into zero
        double most = n.Max();
        double[] p = [.. n.Select(each => Math.Pow(each / most, 1 / τ))];
        double sum = p.Sum();
        return [.. p.Select(each => each / sum)];
    }
}
