using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Features.Privacy;

/// <summary>What secure aggregation does not go with.</summary>
internal static class SecureSumRules
{
    public static Rule[] All => [.. OfMethods(), .. Rule.At(Moment.Start, OfPlaces())];

    private static Rule[] OfMethods() =>
        [
            new Rule<MethodOptions>("secure-pairs", Reason.Unsound)
            {
                Example = Example.Graph("exchange.secure=true"),
                Check = (e, _) =>
                    e.Exchange.Secure == true && !e.Profile.IsFit && (e.Profile.IsOnGraph || e.Graph.Specs.Count > 0)
                        ? new("exchange.secure", "false: who knows the mean of two vectors and one of them knows the other; use privacy")
                        : null,
            },
            new Rule<MethodOptions>("secure-without-cohort", Reason.NotBuilt)
            {
                Example = Example.Server("exchange.secure=true", "method=async-fedavg"),
                Check = (e, method) =>
                    e.Exchange.Secure == true && !e.Profile.IsFit && method is not FedAvg
                        ? new("exchange.secure", "false, or fedavg: masks need a cohort that waits for all its clients")
                        : null,
            },
            new Rule<ServerOptions>("secure-and-screened", Reason.Unsound)
            {
                Example = Example.Server("exchange.secure=true", "method.aggregator={ kind: median, liars: 1 }"),
                Check = (e, method) =>
                    e.Exchange.Secure == true && (method.Aggregator is not null || e.Cluster.Screening is not null)
                        ? new("exchange.secure", "false: aggregators and screening must see single updates")
                        : null,
            },
            new Rule<ServerOptions>("secure-random-cohort", Reason.NotBuilt)
            {
                Example = Example.Server("exchange.secure=true", "method.sampling=poisson", "method.sample=3"),
                Check = (e, method) =>
                    e.Exchange.Secure == true && method is FedAvg { Sampling: SamplingKind.Multinomial or SamplingKind.Poisson }
                        ? new("method.sampling", "uniform: secure aggregation needs a fixed number of different clients")
                        : null,
            },
            new Rule<ServerOptions>("secure-estimated-weights", Reason.NotBuilt)
            {
                Example = Example.Server("exchange.secure=true", "method.aggregation-weights=estimated"),
                Check = (e, method) =>
                    e.Exchange.Secure == true && method.Weights is EstimatedWeights
                        ? new("method.aggregation-weights", "unbiased: clients weigh their updates before they mask them")
                        : null,
            },
            new Rule<ServerOptions>("secure-and-compressed", Reason.NotBuilt)
            {
                Example = Example.Server("exchange.secure=true", "exchange.bits=4"),
                Check = (e, _) =>
                    e.Exchange.Secure == true && e.Exchange.Bits is not null
                        ? new("exchange.bits", "null: masks cancel only in sums of exact numbers")
                        : null,
            },
        ];

    private static Rule[] OfPlaces() =>
        [
            new Rule<ServerOptions>("secure-in-one-process", Reason.NoEffect)
            {
                Where = RunsOn.OneProcess,
                Example = Example.Server("exchange.secure=true"),
                Check = (e, _) =>
                    e.Exchange.Secure == true
                        ? new("exchange.secure", "false, or 'gossip cluster': one process sees all updates anyway")
                        : null,
            },
        ];
}
