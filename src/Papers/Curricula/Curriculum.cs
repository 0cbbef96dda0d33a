using Gossip.Core;
using Gossip.Methods.Federated;

namespace Gossip.Papers.Curricula;

/// <summary>
/// Rows and clients in the order of their losses under the server's model (Vahidian et al., <i>When do curricula work in federated learning?</i>, ICCV 2023).
/// Step k of K uses the first s(k) = ⌊bn + (1 − b)n·pace(k/(aK))⌋ of n. Rows are paced over the steps of each local round, and clients over the first rounds.
/// </summary>
[Choice("curriculum", "easy rows or clients first, and then more and more of them (Vahidian et al., 2023)")]
internal sealed record Curriculum(
    [Key("the rows that a local round begins with: easy | anti (hard ones) | random | all")] Ranking Rows = Ranking.Easy,
    [Key("the clients that a run begins with: all | easy | anti (hard ones) | random")] Ranking Clients = Ranking.All,
    [Key("how more come into play: linear | quad | sqrt | step | exp | log")] Pacing Pacing = Pacing.Linear,
    [Key("the fraction of the steps or rounds after which all are in play", Name = "a", Above = 0, Most = 1)] double A = 0.8,
    [Key("the fraction that is in play at first", Name = "b", Above = 0, Most = 1)] double B = 0.2,
    [Key("the rounds over which clients are paced; default 100", Least = 1)] int? Rounds = null) : Protocol
{
    /// <inheritdoc/>
    public override bool ChoosesClients => Clients != Ranking.All;

    /// <summary>s(k), from 1 to n: how many of n items are in play at step k (from 0 on) of so many.</summary>
    public int InPlay(int n, long k, int steps)
    {
        double first = B * n, rest = n - first, t = A * steps;
        return (int)Math.Clamp(first + Pacing switch
        {
            Pacing.Linear => rest / t * k,
            Pacing.Quad => rest / (t * t) * ((double)k * k),
            Pacing.Sqrt => rest / Math.Sqrt(t) * Math.Sqrt(k),
            Pacing.Step => k < t ? 0 : n,
            Pacing.Exp => rest / (Math.Exp(10) - 1) * (Math.Exp(10 * k / t) - 1),
            _ => rest * (1 + Math.Log(k / t + Math.Exp(-10)) / 10),
        }, 1, n);
    }

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(FedAvg method, ProtocolFacts facts)
    {
        if (Rows == Ranking.All && !ChoosesClients) yield return new("method.protocol.rows", "easy, anti or random, or an order of clients");
        if (Rounds is not null && !ChoosesClients) yield return new("method.protocol.rounds", "an order of clients as well: rows are paced over the steps of each round");
        if (Rows is Ranking.Easy or Ranking.Anti && facts.Losses(0) is null) yield return new("method.protocol.rows", "random or all: this loss does not tell the losses of its rows");
        if (Rows != Ranking.All && facts.Local.Steps == 1) yield return new("method.local.steps", "2 or more: rows come into play over the steps of a local round");
        if (ChoosesClients && method.Weights is not UnbiasedWeights) yield return new("method.aggregation-weights", "unbiased: the clients in play share the weight of all");
    }

    /// <inheritdoc/>
    public override ProtocolRun Start(ProtocolFacts facts) => new CurriculumRun(this, facts);
}
