using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Federated.Servers;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What <c>method.combine: latest-models</c> refuses, beyond what asynchronous FedAvg refuses under both rules.</summary>
internal static class LatestModelsRules
{
    public static Rule[] All =>
        [
            Refuse(
                "latest-models-with-other-weights",
                Reason.NoEffect,
                "method.aggregation-weights=estimated",
                (_, method) => method.Weights is not UnbiasedWeights,
                new("method.aggregation-weights", "no such key with combine: latest-models, where clients.weights alone gives the shares")
            ),
            Refuse(
                "latest-models-with-server-optimizer",
                Reason.Unsound,
                "method.server=adam",
                (_, method) => method.Server is not PlainServer,
                new("method.server.kind", "plain: combine: latest-models has its own momentum")
            ),
            Refuse(
                "latest-models-with-dropped-updates",
                Reason.Unsound,
                "method.max-staleness=9",
                (_, method) => method.MaxStaleness is not null,
                new("method.max-staleness", "no limit with combine: latest-models, where a dropped update leaves an even older one")
            ),
            Refuse(
                "latest-models-with-discounts",
                Reason.NoEffect,
                "method.staleness-exponent=1",
                (_, method) => method.StalenessExponent > 0,
                new("method.staleness-exponent", "no exponent with combine: latest-models, where every client keeps its share")
            ),
            Refuse(
                "latest-models-with-fedspeed",
                Reason.Unsound,
                "method.local.correction=fedspeed",
                (_, method) => method.Local.Correction is FedSpeed,
                new("method.local.correction", "scaffold or fedprox with combine: latest-models; fedspeed does not send the client's model")
            ),
            Refuse(
                "latest-models-with-two-momenta",
                Reason.Unsound,
                "method.local={ optimizer: momentum, state: keep }",
                (_, method) => method is { Local.State: OptimizerState.Keep, Momentum: not 0 },
                new("method.local.state", "restart, or method.momentum: 0; a kept optimizer and the server's momentum amplify each other")
            ),
            Refuse(
                "latest-models-with-private-clients",
                Reason.NotBuilt,
                "privacy={ noise: 1, protects: clients }",
                (e, _) => e.Privacy is { IsOfRows: false },
                new("privacy.protects", "rows, or method.combine: differences; the noise does not cover a table of latest models")
            ),
            Refuse(
                "latest-models-with-changing-weights",
                Reason.NotBuilt,
                "clients={ count: 4, weights: samples, reweighting: { kind: temperature, first-tau: 9, cooldown: 2 } }",
                (e, _) => e.Clients.Reweighting?.Detour(e.Clients.Given ?? [1]) is not null,
                new("clients.reweighting.kind", "weights that stay the same during the run, or method.combine: differences")
            ),
        ];

    /// <summary>The keys that would be refused if an experiment of asynchronous FedAvg took latest models.</summary>
    public static IEnumerable<string> Obstacles(Experiment experiment) =>
        experiment.Method is AsyncFedAvg method
            ? All.Select(rule => rule.Ask(experiment with { Method = method with { Combine = CombineRule.LatestModels } })?.Key)
                .OfType<string>()
                .Where(key => !experiment.Source.IsDefault(key))
            : [];

    private static Rule<AsyncFedAvg> Refuse(
        string name,
        Reason why,
        string example,
        Func<Experiment, AsyncFedAvg, bool> isBroken,
        Objection objection
    ) =>
        new(name, why)
        {
            Example = Example.Server("method={ name: async-fedavg, combine: latest-models }", example),
            Check = (e, method) => method.Combine == CombineRule.LatestModels && isBroken(e, method) ? objection : null,
        };
}
