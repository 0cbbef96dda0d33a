using System.Globalization;
using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>dᵢ = qᵢ/φᵢ with φᵢ the updates of client i per round, known from its times: the rounds minimise Σ qᵢ fᵢ.</summary>
/// <param name="Shares">qᵢ of each client, which sum to 1 but for rounding.</param>
[Choice("given", "a given weight in the result per client")]
internal sealed record GivenWeights([Key("one number per client; the numbers sum to 1", Least = 0)] IReadOnlyList<double> Shares)
    : WeightPolicy, IChecked
{
    /// <summary>Numbers as people type them: 0.3333333 three times is meant to be 1.</summary>
    private const double Slack = 1e-6;

    /// <summary>qᵢ of each client; they sum to 1.</summary>
    public IReadOnlyList<double> Expected { get; } = [.. Shares.Select(each => each / Shares.Sum())];

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (!(Math.Abs(Shares.Sum() - 1) <= Slack))
            yield return new("shares", string.Create(CultureInfo.InvariantCulture, $"numbers ≥ 0 with sum 1; the sum is {Math.Round(Shares.Sum(), 12)}"));
    }
}
