using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;
using Gossip.Objectives;
using Gossip.Objectives.Privacy;

namespace Gossip.Runs.Families.Federated;

/// <summary>From <c>method.protocol</c> to a part of the federation, with the checks that need its rows and times.</summary>
internal static class Protocols
{
    /// <summary>The method with its protocol, where it has one.</summary>
    public static FederatedMethod In(Experiment e, Federation federation)
    {
        if (e.Method is not FedAvg { Protocol: { } protocol } method) return federation.Method;
        ProtocolFacts facts = new(protocol, federation.Objectives, federation.Importance, federation.Method.Local, federation.Seed);
        foreach (Mistake mistake in Mistakes(e, method, federation)) throw e.Refusal(mistake.Key, mistake.Expected);
        foreach (Mistake mistake in protocol.Mistakes(method, facts)) throw e.Refusal(mistake.Key, mistake.Expected);
        return federation.Method with { Protocol = facts };
    }

    private static IEnumerable<Mistake> Mistakes(Experiment e, FedAvg method, Federation federation)
    {
        (Protocol protocol, string name) = (method.Protocol!, Catalogue.NameOf(method.Protocol!));
        if (!federation.Objectives.All(f => Minibatch.WholeOf(f) is IFiniteSum && RowByRow.Of(f) is not null)) yield return new("problem.loss", $"a built-in loss that is a mean over rows: {name} works on rows");
        if (e.Audit is not null) yield return new("method.protocol.kind", "none: an audit cannot attack the noise of a protocol");
        if (protocol.ChoosesClients && federation.Times.IsRandom) yield return new("clients.distribution", $"its default: {name} asks all clients, and chooses among them by the model");
    }
}
