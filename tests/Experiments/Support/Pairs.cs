using Gossip.Core;
using Gossip.Methods;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Tests;

/// <summary>Every built-in method, alone and with every feature.</summary>
internal static class Pairs
{
    public static IReadOnlyList<(string Name, string Change)> Features { get; } =
    [
        ("weights", "clients.weights=samples"),
        ("penalty", "problem.regulariser={ l1: 0.1 }"),
        ("bounds", "problem.domain=nonnegative"),
        ("bits", "exchange.bits=4"),
        ("dither", "messages=dither"),
        ("privacy", "privacy={ noise: 1, clip: 1 }"),
        ("secure sums", "exchange.secure=true"),
        ("clip", "exchange.clip=1"),
        ("aggregator", "method.aggregator={ kind: median, liars: 1 }"),
        ("attack", "nodes.attack={ kind: constant, nodes: [0] }"),
        ("changing graph", "graph={ schedule: [ring:4, star:4], every: 1 }"),
        ("slow links", "links.latency=1"),
        ("downtime", "nodes.downtime.fraction=0.1"),
    ];

    /// <summary>The plain experiment of each method. Learners are on a graph with clocks, since only these run on clusters.</summary>
    public static IEnumerable<(string Name, Example Alone)> Methods() =>
        from entry in Catalogue.Of<MethodOptions>()
        let method = (MethodOptions)entry.Make(_ => null)
        where Catalogue.AddedBy(method.GetType()) is null
        let alone = Alone(entry.Name, MethodProfile.Of(method))
        orderby alone.Family, entry.Name
        select (entry.Name, alone);

    public static Example With(this Example example, string change) => example with { Changes = [.. example.Changes, change] };

    private static Example Alone(string name, MethodProfile method) =>
        name switch
        {
            "fedbuff" => Example.Server("method={ name: fedbuff, buffer: 3 }"),
            "fedfix" => Example.Server("method={ name: fedfix, interval: 1 }"),
            "oftl" => Example.Learner("method={ name: oftl, strong-convexity: 1 }"),
            "ader" or "sea-ensemble" => Example.Learner($"method={name}"),
            _ when method.IsOfPeers => Example.Network($"method={{ name: {name} }}"),
            _ when method.HasServer => Example.Server($"method={name}"),
            _ when method.IsOnline => Example.Learner($"method={{ name: {name}, schedule: asynchronous }}", "graph=ring:4"),
            _ => Example.Graph($"method={name}"),
        };
}
