namespace Gossip.Methods.Federated;

/// <summary>What the server adds while clients are at work: the staler their models are, the smaller their steps must be.</summary>
internal static class Overlap
{
    /// <summary>What is nearer to 1 is 1 but for rounding: all wait for all.</summary>
    public const double Slack = 1e-9;

    /// <summary>
    /// Σᵢ q̃ᵢ Σⱼ dⱼ max(φⱼ/φᵢ, 1): what is added between a client's receiving a model and its update's counting, on average. It is 1 where all wait for all,
    /// and M for M equal clients in turn.
    /// </summary>
    /// <param name="trigger">What ends a round.</param>
    /// <param name="weights">dᵢ.</param>
    /// <param name="updates">φᵢ.</param>
    public static double Of(Trigger trigger, IReadOnlyList<double> weights, IReadOnlyList<double> updates)
    {
        if (trigger is CohortTrigger { Sampling: var sampling })
            return sampling.Kind == SamplingKind.All ? weights.Sum() : weights.OrderDescending().Take(sampling.Size).Sum();
        double oftener = 0, rarer = weights.Sum(), sum = 0;
        // from the client that is heard most on
        foreach (int i in Enumerable.Range(0, weights.Count).Where(i => updates[i] > 0).OrderByDescending(i => updates[i]))
        {
            double counts = weights[i] * updates[i];
            sum += counts * (oftener / updates[i] + rarer);
            oftener += counts;
            rarer -= weights[i];
        }
        return oftener > 0 ? sum / oftener : 1;
    }

    /// <summary>Half of the largest η_g η_l L K that is stable: for M equal clients in turn, whose overlap is M, that is 2 sin(π/(2(2M − 1))).</summary>
    public static double Bearable(double overlap) => Math.Sin(Math.PI / (2 * (2 * Math.Max(1, overlap) - 1)));
}
