using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Servers;
using Gossip.Nodes.Engines.Federated.Secure;
using Gossip.Topology;

namespace Gossip.Runs.Families.Federated;

/// <summary>From the section <c>method</c> to a federated method.</summary>
internal static class FederatedMethods
{
    /// <summary>
    /// The method for so many clients, which talk with one server, or on a graph. What clients do is yet to be filled in: their steps follow
    /// from how often they are heard (<see cref="LocalUpdates"/>).
    /// </summary>
    public static FederatedMethod Of(Experiment experiment, int clients, ClientDurations times, Graph? graph)
    {
        ServerOptions options = ((ServerOptions)experiment.Method).For(clients);
        foreach (Mistake mistake in options.Mistakes(clients, graph is not null)) throw Wrong(mistake.Key, mistake.Expected);
        if (options.Weights is GivenWeights given) Clients.Fitting(experiment, "method.aggregation-weights", given.Shares, clients);
        if (graph is null) return Checked(experiment, options.Build(options.Trigger), clients);
        if (options.Weights is GivenWeights) throw Wrong("aggregation-weights", "unbiased, estimated or identical: on a graph, Metropolis weights apply");
        if (options.Server is not PlainServer) throw Wrong("server", "plain: servers on a graph average their models, but not an optimizer's state");
        return options.Build(options.OnGraph(times) ?? throw Wrong("name", times.IsRandom && options is FedAvg
            ? "fedfix with an interval: on a graph, random times require rounds of a fixed duration"
            : $"fedfix or fedavg, with synchronised rounds, or ad-psgd or a2cid2, without rounds; for {options.Name}, replace graph by clients: {{ count: {clients} }}"));

        InputException Wrong(string key, string expected) => InputException.At(experiment.Place("method", key), experiment.Source.Found($"method.{key}"), expected);
    }

    private static FederatedMethod Checked(Experiment experiment, FederatedMethod method, int clients)
    {
        int n = method.MostUpdates(clients);
        if (method.Aggregator?.Quorum > n) throw experiment.Refusal("method.aggregator.liars", $"fewer: this rule then needs {method.Aggregator.Quorum} updates in a round, which has {n}");
        if (method.Aggregator is { TakesWeights: false } rule && experiment.Clients is { Given: not null } or { CountsRows: true })
            throw experiment.Refusal("clients.weights", $"no weights: the aggregator {Catalogue.NameOf(rule)} counts all updates alike");
        return experiment.Exchange.Secure != true || n >= SecureAggregation.LeastClients ? method
            : throw experiment.Refusal("exchange.secure", $"false, or {SecureAggregation.LeastClients} or more clients a round, not {n}");
    }
}
