using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Federated;

/// <summary>Unbiased weights make up for the rounds that a client misses. So they lengthen a step size that was tuned for plain FedAvg.</summary>
internal static class OvershootCheck
{
    /// <summary>Weights with a smaller <see cref="Overlap"/> are stable even if each local round reaches its client's optimum.</summary>
    private const double Harmless = 2 + Overlap.Slack;

    /// <summary>A sentence where the weights make the given step too long for curvatures up to <paramref name="l"/>, which may be unknown; else null.</summary>
    public static string? Note(Experiment experiment, Federation federation, double l)
    {
        (FederatedMethod method, double overlap) = (federation.Method, federation.ExpectedOverlap());
        if (
            experiment.Profile.Local!.Rate is null
            || experiment.Source.IsDefault("method.local.step-size")
            || method.Server.IsNormalised
            || Cure(experiment, federation) is not { } cure
        )
            return null;
        bool isSampled = method.Trigger is CohortTrigger;
        double limit = isSampled ? 2 / overlap : 2 * Overlap.Bearable(overlap);
        if (method.ServerRate * method.Local.Share(l) <= limit)
            return null;
        string sum = NumberFormat.Number(overlap);
        string cause = isSampled ? $"a sampled round can add up to {sum}" : $"the updates during one local round add up to {sum}";
        return $"method.local.step-size may be too long, because the weights of {cause} instead of 1; {cure}";
    }

    /// <summary>The key that keeps the weights from overshooting; null where they cannot overshoot.</summary>
    public static string? Cure(Experiment experiment, Federation federation) =>
        federation.ExpectedOverlap() <= Harmless ? null
        : federation.Method.Trigger is not CohortTrigger ? StaleUpdates.Cure(experiment)
        : experiment is { Privacy.IsOfRows: false } or { Exchange.Secure: true } or { Method: FedAvg { Protocol: not null } }
            ? "a larger method.sample evens the aggregation-weights"
        : "method.aggregation-weights: normalised takes the usual mean of each round's clients";
}
