using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Online;
using Gossip.Methods.Rounds;
using Gossip.Methods.Trust;

namespace Gossip.Runs.Support.Contracts;

/// <summary>
/// What code that serves all families may know of a method. It asks for a property here, and not for the method's family,
/// so a new family adds one case to <see cref="Of"/>.
/// </summary>
internal sealed record MethodProfile
{
    /// <summary>Whether nodes on a graph minimise the sum of their objectives. Their weights are then part of the objectives.</summary>
    public bool IsOnGraph { get; private init; }

    /// <summary>Whether clients send their updates to servers.</summary>
    public bool HasServer { get; private init; }

    /// <summary>Whether a server ends its rounds without waiting for particular clients.</summary>
    public bool HasAsynchronousRounds { get; private init; }

    /// <summary>Whether the server's model is the mean of a table with every client's latest model.</summary>
    public bool KeepsLatestModels { get; private init; }

    /// <summary>Whether it adds momentum to the mean of latest models.</summary>
    public bool HasMomentumOfLatestModels { get; private init; }

    /// <summary>The most clients that train at once; null for all.</summary>
    public int? Concurrency { get; private init; }

    /// <summary>Whether the server adds each update to its model as it arrives.</summary>
    public bool AddsEachUpdate { get; private init; }

    /// <summary>Whether the server weighs the clients' updates by a given list.</summary>
    public bool HasGivenWeights { get; private init; }

    /// <summary>Whether nodes learn from streams, and are measured by their regret.</summary>
    public bool IsOnline { get; private init; }

    /// <summary>Whether the nodes fit their pooled rows by sums, and end by themselves.</summary>
    public bool IsFit { get; private init; }

    /// <summary>Whether the nodes are networks that train as peers, each with an optimizer of its own.</summary>
    public bool IsOfPeers { get; private init; }

    /// <summary>Whether the processes of a cluster need no host of nodes, and end by themselves with an agreed result.</summary>
    public bool EndsByItself => IsFit || IsOfPeers;

    /// <summary>Whether a run ends at its optimum without any goal, so that its time is only a limit.</summary>
    public bool HasOwnEnd => IsFit;

    /// <summary>Whether every member sees the totals of masked sums, so that all members must be in each of them.</summary>
    public bool MasksAmongAll => IsFit;

    /// <summary>Whether objectives hold a copy of their rows. A fit computes on the tables themselves.</summary>
    public bool CopiesRows => !IsFit;

    /// <summary>Whether every node takes one step and one exchange in each unit of time.</summary>
    public bool IsInRounds { get; private init; }

    /// <summary>Whether all nodes exchange at once, so that a graph's given rounds of weights apply.</summary>
    public bool MixesInStep { get; private init; }

    /// <summary>Whether the rates of the edges set its clocks, or the weights of its gossip steps.</summary>
    public bool UsesRates { get; private init; }

    /// <summary>Whether nodes take gradients between their exchanges.</summary>
    public bool TakesGradients { get; private init; } = true;

    /// <summary>The gradients of a node on a graph in a unit of time.</summary>
    public int LocalSteps { get; private init; } = 1;

    /// <summary>Whether a node that takes more gradients counts for more in the model, unless that is corrected.</summary>
    public bool CountsGradients { get; private init; }

    /// <summary>Whether dual rows carry each node's pull on the model, so that the others can keep it while the node is away.</summary>
    public bool KeepsPullOfAbsent { get; private init; }

    /// <summary>The largest χ₁χ₂ of the edges' rates that the method converges with.</summary>
    public double LargestChiProduct { get; private init; } = double.PositiveInfinity;

    /// <summary>The given step size of a method on a graph; null where it has none, or derives it.</summary>
    public double? StepSize { get; private init; }

    /// <summary>How clients train; null without a server.</summary>
    public LocalOptions? Local { get; private init; }

    /// <summary>The rule by which a server withstands liars; null for none.</summary>
    public Aggregator? Aggregator { get; private init; }

    /// <summary>The schedule of the step sizes; null where the method has none.</summary>
    public IScheduled? Scheduled { get; private init; }

    private Traits Traits { get; init; }

    public static MethodProfile Of(MethodOptions method) =>
        method switch
        {
            GossipOptions graph => new()
            {
                IsOnGraph = true,
                IsOfPeers = graph is Methods.Peers.PeerMethod,
                IsInRounds = graph is RoundOptions,
                MixesInStep = graph is RoundOptions,
                UsesRates = graph is not RoundOptions { Weights: GossipWeights.Metropolis },
                Traits = graph.Traits,
                TakesGradients = graph.TakesGradients,
                LocalSteps = (graph as DecentralizedSgd)?.LocalSteps ?? 1,
                CountsGradients = graph is Methods.Linear.EventOptions && graph.Is(Traits.Biased),
                KeepsPullOfAbsent = graph is Methods.Linear.EventOptions { TakesGradients: true } && !graph.Is(Traits.Biased),
                LargestChiProduct = graph.LargestChiProduct,
                StepSize = graph.StepSize,
                Scheduled = graph as IScheduled,
            },
            ServerOptions server => new()
            {
                HasServer = true,
                HasAsynchronousRounds = server.Trigger is not CohortTrigger,
                Concurrency = (server as AsyncFedAvg)?.Concurrency ?? (server as FedBuff)?.Concurrency,
                KeepsLatestModels = server is AsyncFedAvg { Combine: CombineRule.LatestModels },
                HasMomentumOfLatestModels = server is AsyncFedAvg { Combine: CombineRule.LatestModels, Momentum: not 0 },
                AddsEachUpdate = server is AsyncFedAvg { Combine: not CombineRule.LatestModels },
                HasGivenWeights = server.Weights is GivenWeights,
                Local = server.Local,
                Aggregator = server.Aggregator,
                Scheduled = server.Local,
            },
            LearnerOptions learner => new()
            {
                IsOnline = true,
                MixesInStep = learner.Pace != LearnerSchedule.Asynchronous,
                UsesRates = learner.Pace == LearnerSchedule.Asynchronous,
                CountsGradients = learner.Pace == LearnerSchedule.Asynchronous,
                Scheduled = learner as IScheduled,
            },
            Methods.Fits.FitOptions => new() { IsFit = true, Traits = Traits.Proximal },
            _ => new(),
        };

    /// <summary>Whether the method has some traits. Only methods on a graph have any.</summary>
    public bool Is(Traits traits) => (Traits & traits) == traits;
}
