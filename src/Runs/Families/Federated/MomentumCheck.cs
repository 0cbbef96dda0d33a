using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Families.Federated;

/// <summary>Old updates and momentum amplify each other. For clients with fixed periods, the limit is known before the run.</summary>
internal static class MomentumCheck
{
    /// <summary>A sentence where the given steps are beyond the limit for curvatures up to <paramref name="l"/>; else null.</summary>
    public static string? Note(Experiment experiment, Federation federation, double l)
    {
        (FederatedMethod method, LocalUpdate local) = (federation.Method, federation.Method.Local);
        bool isPeriodic = method.Trigger is CohortTrigger { Sampling.Kind: SamplingKind.All } || method.Trigger is TimerTrigger && !federation.Times.IsRandom && method.Weights is not EstimatedWeights;
        if (method.Server.Limit is not { } limit || !isPeriodic || ((ServerOptions)experiment.Method).Local.Rate is null) return null;
        double share = local.Share(l);
        double largest = limit.Of(federation.UpdatesPerRound[0].Zip(federation.Weights[0], (φ, weight) => ((int)Math.Round(1 / φ), weight)), method.ServerRate * share) / share;
        return double.IsFinite(largest)
            ? $"the run may diverge: with these clients, momentum is stable up to a server-step-size of {NumberFormat.Number(largest)}; try half of that{(method.Trigger is TimerTrigger && limit.Every == 1 ? ", or server: delayed-nesterov" : "")}"
            : null;
    }
}
