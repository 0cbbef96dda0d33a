using Gossip.Core;
using Gossip.Methods.Federated.Servers;
using Gossip.Methods.Trust;


namespace Gossip.Methods.Federated;

/// <summary>
/// A federated method as a value: a server owns the model x, clients work on copies of it and send differences back.
/// With ωᵢ what client i's update counts, a round of the server is
/// <code>x ← x + η_g Σᵢ ωᵢ (x_K,ᵢ − x_base,ᵢ)</code>
/// where x_base,ᵢ is the model that client i started from and x_K,ᵢ the one it ended at. <see cref="Combine"/> offers
/// another rule. When a round ends, what an update counts and what a client does are three independent choices.
/// (Fraboni, Vidal, Kameni and Lorenzi, <i>A general theory for federated optimization with asynchronous and heterogeneous
/// clients updates</i>, JMLR 24(110), 2023.)
/// </summary>
public sealed record FederatedMethod
{
    internal const double UsualMomentum = 0.9;

    /// <summary>The name an experiment file knows it by.</summary>
    public required string Name { get; init; }

    /// <summary>What ends a round.</summary>
    public required Trigger Trigger { get; init; }

    /// <summary>What an update counts.</summary>
    public required WeightPolicy Weights { get; init; }

    /// <summary>What a client does with the model it receives.</summary>
    public required LocalUpdate Local { get; init; }

    /// <summary>η_g, the server's rate.</summary>
    public double ServerRate { get; init; } = 1;

    /// <summary>What the server makes of what a round has gathered.</summary>
    public ServerRule Server { get; init; } = new PlainServer();

    /// <summary>
    /// How updates become the model. Latest models need a buffer of one without limits on staleness, unbiased weights and a plain server.
    /// They go with no aggregator and no privacy of clients.
    /// </summary>
    public CombineRule Combine { get; init; }

    /// <summary>The largest β of <see cref="CombineRule.LatestModels"/>, from 0 to 0.9.</summary>
    public double Momentum { get; init; } = UsualMomentum;

    internal bool KeepsLatestModels => Combine == CombineRule.LatestModels;

    /// <summary>The entries of a table of latest models: one for each client, or for each place at work where these are few.</summary>
    internal int TablePlaces(int clients) =>
        KeepsLatestModels && Trigger is BufferTrigger { Concurrency: { } places } && SampledClients.AreFew(places, clients)
            ? places
            : clients;

    /// <summary>The odds with which idle clients get a free place, of which the largest are 1.</summary>
    internal double[] OddsOfDraws(IReadOnlyList<double> importance) =>
        TablePlaces(importance.Count) < importance.Count ? SampledClients.OddsByWeight(importance) : [.. importance.Select(_ => 1.0)];

    /// <summary>What replaces the weighted mean of a round's updates; null for nothing. It needs one update of a client in a round at most.</summary>
    public Aggregator? Aggregator { get; init; }

    /// <summary>
    /// A penalty or a set r that all clients know; null for none. Clients take proximal steps but send only the sum of their gradient steps,
    /// and a round ends with x ← prox_tr(x + η_g Σ ωᵢδᵢ), t = η_g Σ ωᵢ η_l Kᵢ. Only for plain steps of clients and server.
    /// </summary>
    public IProximal? Term { get; init; }

    /// <summary>What hides clients in the server's models; null for nothing. Not with an aggregator.</summary>
    public ClientPrivacy? Privacy { get; init; }

    /// <summary>Lies, and on a graph their clipping; null for none.</summary>
    public Distrust? Distrust { get; init; }

    /// <summary>What else happens in a round; null for nothing. Only for cohorts of one server, in virtual time.</summary>
    public ProtocolFacts? Protocol { get; init; }

    /// <summary>See <see cref="Reweighting.Detour"/>. Only for unbiased weights at one server.</summary>
    public Func<long, double[]?>? Detour { get; init; }

    /// <summary>The most updates that a round can have.</summary>
    public int MostUpdates(int clients) => Trigger switch { BufferTrigger buffer => buffer.Size, CohortTrigger { Sampling: { Kind: SamplingKind.Uniform, Size: var m } } => m, _ => clients };

    /// <summary>How many numbers a server keeps for its privacy or its aggregator.</summary>
    public int KeptNumbers(int clients, int dimension) => Privacy is not null ? clients + 2 : Aggregator is null ? 0 : checked((1 + MostUpdates(clients)) * Padding.Of(dimension) + 1);

    /// <summary>FedAvg: a round ends when all of its clients are back.</summary>
    public static FederatedMethod FedAvg(LocalUpdate local, ClientSampling sampling = default) =>
        new() { Name = "fedavg", Trigger = new CohortTrigger(sampling), Weights = new UnbiasedWeights(), Local = local };

    /// <summary>Asynchronous FedAvg: every update is a round of its own.</summary>
    public static FederatedMethod AsyncFedAvg(LocalUpdate local) =>
        new() { Name = "async-fedavg", Trigger = new BufferTrigger(1), Weights = new UnbiasedWeights(), Local = local };

    /// <summary>FedFix: a round ends every <paramref name="interval"/>, with whatever has come.</summary>
    public static FederatedMethod FedFix(LocalUpdate local, double interval) =>
        new() { Name = "fedfix", Trigger = new TimerTrigger(interval), Weights = new UnbiasedWeights(), Local = local };

    /// <summary>
    /// FedBuff: a round ends with its <paramref name="size"/>-th update. Its clients wait for the end, or
    /// <paramref name="restartsAtOnce"/> (Nguyen et al., AISTATS 2022).
    /// </summary>
    public static FederatedMethod FedBuff(LocalUpdate local, int size, bool restartsAtOnce = false) =>
        new() { Name = "fedbuff", Trigger = new BufferTrigger(size, restartsAtOnce), Weights = new IdenticalWeights(), Local = local };
}
