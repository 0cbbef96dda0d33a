using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Online;
using Gossip.Methods.Rounds;
using Gossip.Methods.Trust;

namespace Gossip.Experiments.Trust;

/// <summary>Combinations that would break a promise of privacy or robustness, each with its reason.</summary>
internal static class TrustRules
{
    public static void Refuse(Experiment e)
    {
        foreach (Mistake mistake in (Mistake[])[.. OfPrivacy(e), .. OfAggregator(e), .. OfClipping(e), .. OfAttack(e), .. OfSecureSums(e)]) throw e.Refusal(mistake.Key, mistake.Expected);
    }

    /// <summary>What only a simulation may do.</summary>
    public static void RefuseInRealTime(Experiment e)
    {
        if (e.Privacy?.Generator == PrivacySettings.Seed) throw e.Refusal("privacy.generator", "system: every process knows the seed, and could subtract the noise");
        if (e.Nodes.Attack is LittleIsEnough || e is { Nodes.Attack: SignFlip or InnerProduct or Silent, Method: GossipOptions })
            throw e.Refusal("nodes.attack.kind", "another attack, or virtual time: in real time, a liar does not see the honest messages in advance");
    }

    /// <summary>The key whose default is computed from the rows, or from <see cref="PublicCurvature"/> with secret noise; null where steps are given. Learners tell theirs, see <see cref="Online.OnlineFacts.FromRows"/>.</summary>
    public static string? StepKeyFromData(Experiment e) => e.Method switch
    {
        ServerOptions { Local: { Rate: null, Optimizer.IsNormalised: true } } => "method.local.step-size",
        ServerOptions { Local: { Rate: null, Optimizer: not ProgramOptimizer } } or GossipOptions { StepSize: null } when e.Problem.L is null => "problem.l",
        _ => null,
    };

    /// <summary>The key that ends a run by what is measured on the rows; null where only counts do.</summary>
    public static string? StopKeyFromData(Experiment e) => e.Stop.Error is not null ? "stop.error"
        : e.Stop.Goals?.Keys.Select(Column.Of).Where(goal => !goal.IsCount && goal.Name is not ("epsilon" or "consensus_distance" or "simulated_time")).Select(goal => $"stop.{goal.Key}").FirstOrDefault();

    private static IEnumerable<Mistake> OfPrivacy(Experiment e)
    {
        if (e.Privacy is not { } privacy) yield break;
        if (e.Problem.Network is not null && StepKeyFromData(e) is not null)
            yield return new(e.Method is ServerOptions ? "method.local.step-size" : "method.step-size", "a number, such as 0.1: a search for it would spend privacy that is not counted");
        if (privacy.Epsilon is not null && e.Method is not LearnerOptions && e.Stop.Time is null && !e.Stop.Asks("rounds")) yield return new("stop.time", "a time: the noise for privacy.epsilon depends on the length of the run");
        if (e.HasSecretNoise && StopKeyFromData(e) is { } end) yield return new(end, "null, and stop.time: an end that is measured on the rows tells of them without noise");
        if (e.Method is ServerOptions { Local.BatchNoise: not null }) yield return new("method.local.batch-noise", "none with privacy: the variance of the rows is sent without noise");
        if (e.Method is ServerOptions { Local.Optimizer: ProgramOptimizer } && privacy.IsOfRows) yield return new("method.local.optimizer", "another optimizer, or privacy.protects: clients: the program's own steps have no noise");
        if (e.Method is GossipOptions gossip && (gossip.Is(Traits.Dual) || gossip.Is(Traits.Averages))) yield return new("method.name", "a method with gradients, such as dadao: this one sends what it has solved from its rows, without noise");
        if (e.Method is Nids { LargestStepSize: not null }) yield return new("method.largest-step-size", "none with privacy: each node would derive its step from its rows");
        if (e.Problem.Stream is { OfRows: null }) yield return new("problem.stream.file", "a file, or live lines: privacy protects rows");
        if (e.Problem.Stream is { LabelShiftPeriods: > 0 }) yield return new("problem.stream.label-shift-periods", "none with privacy: one label would change the order of all rows");
        if (e.Problem is { Stream.IsLive: true, Standardise: true }) yield return new("problem.standardise", "false with privacy: each line would change the features of all later ones");
        if (e.Method is LearnerOptions { Optimism: Expectation.Hint or Expectation.MiddleGradient }) yield return new("method.optimism", "another one with privacy: this hint has no noise");
        if (privacy.IsOfRows) yield break;
        if (e.Method is not ServerOptions) yield return new("privacy.protects", "rows: only a server can hide whole clients");
        if (e.Method is ServerOptions { Aggregator: not null }) yield return new("method.aggregator.kind", "none, or privacy.protects: rows: the noise covers one client's part in a sum, and in no other rule");
        if (e.Method is ServerOptions { Local.Correction: Scaffold }) yield return new("method.local.correction", "another one: scaffold's controls are sent without noise");
        if (e.Method is FedAvg { Sampling: SamplingKind.Multinomial }) yield return new("method.sampling", "poisson or uniform: a client that is drawn twice would count twice");
        if (e.Method is FedAvg { Sampling: SamplingKind.Poisson, Weights: EstimatedWeights }) yield return new("method.aggregation-weights", "unbiased: estimated weights would tell who was chosen");
        if (e is { Method: FedAvg { Sampling: SamplingKind.Poisson }, HasSecretNoise: true, Record.Events: true }) yield return new("record.events", "false: the events would tell who was chosen");
        if (privacy.AdaptiveClip && (e.Method is not FedAvg || e.Graph.Specs.Count > 0 || e.Exchange.Secure == true)) yield return new("privacy.adaptive-clip", "false: it needs fedavg with one server that sees the lengths of updates");
        if (e.Graph.Specs.Count > 0 && e.Stop.Asks("epsilon")) yield return new("stop.epsilon", "privacy.epsilon: no server on a graph knows what the others have spent");
    }

    private static IEnumerable<Mistake> OfAggregator(Experiment e)
    {
        if (e.Method is not ServerOptions { Aggregator: not null } method) yield break;
        if (e.Graph.Specs.Count > 0) yield return new("method.aggregator.kind", "none on a graph; use exchange.clip");
        if (method is AsyncFedAvg) yield return new("method.name", "fedavg, fedfix or fedbuff: an aggregator needs several updates side by side");
        if (method is FedBuff { Clients: BufferedClients.Continue }) yield return new("method.clients", "wait: a fast liar could fill the buffer");
        if (method is FedAvg { Sampling: SamplingKind.Multinomial }) yield return new("method.sampling", "uniform: a liar could be drawn many times");
        if (method.Local.NeedsOneProcess is { } key) yield return new($"method.local.{key}", "none with an aggregator: it sends further numbers, which nothing checks");
        if (method.Weights is GivenWeights || e.Clients is { Given: not null } or { CountsRows: true }) yield return new(method.Weights is GivenWeights ? "method.aggregation-weights" : "clients.weights", "no weights: an aggregator counts all updates alike");
    }

    private static IEnumerable<Mistake> OfClipping(Experiment e)
    {
        if (e.Exchange.Radius is null) yield break;
        string key = e.Exchange.Clip is null ? "exchange.adaptive-clip" : "exchange.clip";
        if (e.Method is ServerOptions && e.Graph.Specs.Count == 0) yield return new(key, "none: with one server, use method.aggregator");
        if (e.Method is GossipOptions method && !method.Is(Traits.Clips)) yield return new(key, "none, or dgd or plain ad-psgd: in methods that keep a sum or a momentum, clipped lies add up (docs/how-to/lying-nodes.md)");
        if (e.Exchange.Clip is null && e.Method is not RoundOptions) yield return new(key, "exchange.clip: only dgd compares all neighbours at once");
        if (e.Exchange.Bits is not null) yield return new("exchange.bits", "null with a clip: both ends of a compressed exchange must apply the same difference");
    }

    private static IEnumerable<Mistake> OfAttack(Experiment e)
    {
        if (e.Nodes.Attack is not { } attack) yield break;
        if (attack.Nodes.Count == 0 || attack.Nodes.Distinct().Count() < attack.Nodes.Count) yield return new("nodes.attack.nodes", "one or more different nodes, such as [3]");
        if (e.Method is AllReduceGd or AllReduceNesterov || e.Method is GossipOptions method && (method.Is(Traits.Dual) || method.Is(Traits.Averages))) yield return new("nodes.attack.kind", $"none: {e.Method.Name} has no simulated attacks");
        if (e is { Method: GossipOptions, Exchange.Bits: not null }) yield return new("exchange.bits", "null with an attack: compressed exchanges have no simulated attacks");
        if (e.Problem.IsDispatch || e.Source.IsGiven("local.domain")) yield return new("nodes.attack.kind", "none: the honest nodes alone do not know all constraints");
        if (attack is Equivocating && e.Graph.Specs.Count == 0) yield return new("nodes.attack.kind", "another attack: a single server hears only one story");
        if (attack.FlipsLabels && (e.Problem.Program is not null || e.Problem.Loss == "quadratic")) yield return new("nodes.attack.kind", "another attack: Gossip has no labels of this loss");
        if (attack.Slowness > 1 && (e.Runtime.IsVirtualCluster || e.Clients is { IsMeasured: true } or { File: not null })) yield return new("nodes.attack.kind", "another attack: the times of this run cannot be stretched");
    }

    private static IEnumerable<Mistake> OfSecureSums(Experiment e)
    {
        if (e.Exchange.Secure != true) yield break;
        if (e.Method is GossipOptions || e.Graph.Specs.Count > 0) yield return new("exchange.secure", "false: who knows the mean of two vectors and one of them knows the other; use privacy");
        if (e.Method is not FedAvg) yield return new("exchange.secure", "false, or fedavg: masks need a cohort that waits for all its clients");
        if (e.Method is FedAvg { Aggregator: not null } || e.Cluster.Screening is not null) yield return new("exchange.secure", "false: aggregators and screening must see single updates");
        if (e.Method is FedAvg { Sampling: SamplingKind.Multinomial or SamplingKind.Poisson }) yield return new("method.sampling", "uniform: secure aggregation needs a fixed number of different clients");
        if (e.Method is FedAvg { Weights: EstimatedWeights }) yield return new("method.aggregation-weights", "unbiased: clients weigh their updates before they mask them");
        if (e.Exchange.Bits is not null) yield return new("exchange.bits", "null: masked updates have 32 bits per number");
    }
}
