using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Messages;
using Gossip.Methods.Rounds;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>Which methods can shorten what they send, by <c>exchange.bits</c> or by <c>messages</c>.</summary>
internal static class CompressionRules
{
    public static Rule[] All => [.. Rule.At(Moment.Keys, OfKeys()), .. Rule.At(Moment.Start, OfPlaces())];

    private static Rule[] OfKeys() =>
        [
            new Rule<ServerOptions>("bits-of-servers-on-graph", Reason.NotBuilt)
            {
                Example = Example.Server("graph=ring:4", "exchange.bits=4"),
                Check = (e, _) =>
                    e.Exchange.Bits is not null && e.Graph.Specs.Count > 0
                        ? new("exchange.bits", "no bits: servers on a graph send whole models; one server or ad-psgd can compress")
                        : null,
            },
            new Rule<GossipOptions>("messages-of-coded-method", Reason.NoEffect)
            {
                Example = Example.Graph("method=lead", "messages=float32"),
                Check = (e, method) =>
                    e.Messages is not null && method.Is(Traits.SendsDifferences)
                        ? new("messages", $"no messages: {method.Name} is compressed by exchange.bits")
                        : null,
            },
            new Rule<GossipOptions>("bits-of-whole-vectors", Reason.Unsound)
            {
                Example = Example.Graph("method=extra", "exchange.bits=4"),
                Check = (e, method) =>
                    e.Exchange.Bits is not null && SendsWholeVectors(method)
                        ? new("exchange.bits", $"no bits: {method.Name} sends whole vectors; dadao and lead can compress")
                        : null,
            },
            new Rule<MethodOptions>("bits-and-messages", Reason.NoEffect)
            {
                Example = Example.Graph("exchange.bits=4", "messages=float32"),
                Check = (e, _) =>
                    e.Exchange.Bits is not null && e.Messages is not null
                        ? new("exchange.bits", "either bits or messages: both shorten what nodes send")
                        : null,
            },
        ];

    private static Rule[] OfPlaces() =>
        [
            new Rule<GossipOptions>("messages-in-real-time", Reason.NotBuilt)
            {
                Where = RunsOn.RealTime,
                Example = Example.Graph("messages=dither"),
                Check = (e, _) =>
                    e.Messages is not (null or SinglePrecision)
                        ? new("messages", "float32, or runtime.time: virtual: in real time, there is no other compression")
                        {
                            Found = $"'{Catalogue.NameOf(e.Messages)}'",
                        }
                        : null,
            },
            new Rule<MethodOptions>("messages-of-servers-and-learners-in-real-time", Reason.NotBuilt)
            {
                Where = RunsOn.RealTime,
                Example = Example.Server("messages=float32"),
                Check = (e, method) =>
                    !e.Profile.IsOnGraph && e.Messages is not null && KeyOfMessages(e) is var key
                        ? new(key, $"no {key.Split('.')[^1]}: in real time, {method.Name} sends full vectors")
                        {
                            Found = $"'{Catalogue.NameOf(e.Messages)}'",
                        }
                        : null,
            },
        ];

    private static bool SendsWholeVectors(GossipOptions method) =>
        method.Is(Traits.Dual) || method is RoundOptions && !method.Is(Traits.SendsDifferences);

    private static string KeyOfMessages(Experiment e) => e.Source.Has("messages") ? "messages" : "problem.dtype";
}
