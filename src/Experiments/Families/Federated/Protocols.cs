using Gossip.Core;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Nodes.Federated;
using Gossip.Objectives;
using Gossip.Objectives.Privacy;

namespace Gossip.Experiments.Federated;

/// <summary>From <c>method.protocol</c> to a part of the federation, with all that cannot go with it.</summary>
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
        (Protocol protocol, LocalOptions local, string name) = (method.Protocol!, method.Local, Catalogue.NameOf(method.Protocol!));
        if (e.Runtime.Kind == RuntimeSettings.Cluster || federation.Graph is not null) yield return new("method.protocol.kind", ClusterRules.OnlyInOneProcess);
        if (!federation.Objectives.All(f => Minibatch.WholeOf(f) is IFiniteSum && RowByRow.Of(f) is not null)) yield return new("problem.loss", $"a built-in loss that is a mean over rows: {name} works on rows");
        if (e.Privacy is not null && !protocol.IsPrivate) yield return new("method.protocol.kind", $"none with privacy: {name} reads the rows without noise");
        if (e.Privacy is { IsOfRows: false }) yield return new("privacy.protects", $"rows: {name} does not hide whole clients");
        if (e.Audit is not null) yield return new("method.protocol.kind", "none: an audit cannot attack the noise of a protocol");
        if (e.HasSimulatedMachines) yield return new("method.protocol.kind", "none with simulated links: they would not carry its further messages");
        if (local.BatchNoise is not null) yield return new("method.local.batch-noise", $"none: {name} chooses the rows");
        if (local.Optimizer is ProgramOptimizer or { HasOwnDirection: true }) yield return new("method.local.optimizer", $"one that follows plain gradients: {name} makes these");
        if (protocol.SendsGradients)
            foreach (string key in Given(("method.local.steps", local.Steps > 1), ("method.local.epochs", local.Epochs is not null), ("method.local.optimizer", local.Optimizer is not Sgd),
                ("method.local.correction", local.Correction is not NoCorrection), ("method.local.clip", local.Clip is not null), ("method.local.decay", local.Decay > 0), ("method.local.warm-up", local.WarmUp > 0), ("method.local.shape.kind", local.Shape is not null),
                ("method.local.batch", local.Batch is not null), ("problem.batch", e.Problem.Batch is not null), ("method.aggregator.kind", method.Aggregator is not null),
                ("nodes.attack.kind", e.Nodes.Attack is not null), ("exchange.bits", e.Exchange.Bits is not null), ("messages.name", e.Messages is not null)))
                yield return new(key, $"its default: with {name}, each client sends one plain gradient of rows that the protocol chooses");
        if (protocol.ChoosesClients)
            foreach (string key in Given(("method.sampling", method.Sampling is not (null or SamplingKind.All)), ("clients.round-times", e.Clients.Spread != 0), ("clients.lost-updates", e.Clients.LostUpdates > 0),
                ("clients.distribution", federation.Times.IsRandom), ("record.events", e.Record.Events == true), ("method.aggregator.kind", method.Aggregator is not null), ("nodes.attack.kind", e.Nodes.Attack is not null)))
                yield return new(key, $"its default: {name} asks all clients, and chooses among them by the model");

        static IEnumerable<string> Given(params (string Key, bool IsGiven)[] keys) => keys.Where(each => each.IsGiven).Select(each => each.Key);
    }
}
