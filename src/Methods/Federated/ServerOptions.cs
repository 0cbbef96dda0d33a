using Gossip.Core;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Federated.Servers;
using Gossip.Methods.Trust;

namespace Gossip.Methods.Federated;

/// <summary>A method with a server and clients.</summary>
[Choice("a method with a server", "exchanges in rounds, without rates")]
public abstract record ServerOptions : MethodOptions, IChecked
{
    /// <summary>What an update counts.</summary>
    [Key("the weight of an update: unbiased (default; from the clients' times) | estimated (from participation so far; the default with"
        + " measured round times) | identical | normalised (for fedavg: they add up to 1 in each round) | a list of the clients' weights"
        + " in the result, summing to 1", Name = "aggregation-weights")]
    public WeightPolicy Weights { get; init; } = new UnbiasedWeights();

    /// <summary>η_g; null takes the usual one of the server's rule.</summary>
    [Key("the factor of the aggregated update; default 1, for nesterov and delayed-nesterov 0.7, for adam, yogi and adagrad 0.03; for "
        + "adam less with stale models", Name = "server-step-size", Above = 0)]
    public double? ServerRate { get; init; }

    /// <summary>What the server does with what a round has gathered.</summary>
    [Key("how the server applies the aggregated update", Word = "kind")]
    public ServerRule Server { get; init; } = new PlainServer();

    /// <summary>What replaces the weighted mean of updates; null for nothing.</summary>
    [Key("a rule that withstands lying clients; default: the weighted mean (docs/how-to/lying-nodes.md)", Word = "kind")]
    public Aggregator? Aggregator { get; init; }

    /// <summary>What a client does with the model that it receives.</summary>
    [Key("how clients train the model")]
    public LocalOptions Local { get; init; } = new();

    /// <summary>What ends a round.</summary>
    public abstract Trigger Trigger { get; }

    /// <summary>
    /// What ends a round where every node of a graph is the server of its neighbourhood: a common end that nobody has to announce. Null where there is none.
    /// </summary>
    /// <param name="times">How long clients take.</param>
    public virtual TimerTrigger? OnGraph(ClientDurations times) => null;

    /// <summary>The same for so many clients: shares of them become numbers.</summary>
    public virtual ServerOptions For(int clients) => this;

    /// <summary>What is wrong for so many clients; nothing where all is well.</summary>
    /// <param name="clients">M.</param>
    /// <param name="isOnGraph">Whether there is a graph in the place of one server.</param>
    public virtual IEnumerable<Mistake> Mistakes(int clients, bool isOnGraph) => [];

    /// <summary>The method but for what clients do, which is found when it is known how often they are heard.</summary>
    /// <param name="trigger">What ends a round.</param>
    public FederatedMethod Build(Trigger trigger) => new()
    {
        Name = Name,
        Trigger = trigger,
        Weights = Weights,
        Server = Server,
        Combine = (this as AsyncFedAvg)?.Combine ?? CombineRule.Differences,
        Momentum = (this as AsyncFedAvg)?.Momentum ?? FederatedMethod.UsualMomentum,
        Aggregator = Aggregator,
        ServerRate = ServerRate ?? Server.UsualRate,
        Local = new() { Rate = double.NaN },
    };

    /// <inheritdoc/>
    public virtual IEnumerable<Mistake> Mistakes()
    {
        if (Local.Correction is Scaffold && Weights is GivenWeights) yield return new("aggregation-weights", "unbiased: with scaffold, clients.weights decides the shares");
        if (Local.BatchNoise is not null && Trigger is not CohortTrigger) yield return new("name", "fedavg: local.batch-noise needs the updates of one model");
        if (ServerRate is not null && Server is SeaServer { Diameter: not null }) yield return new("server-step-size", "no server-step-size: the diameter determines the steps");
    }
}
