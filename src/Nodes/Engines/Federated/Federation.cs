using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Servers;
using Gossip.Methods.Messages;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>
/// What a federated runtime runs: a method, clients with their objectives and times, and one server; or, with a graph, a server
/// at every node, which hears its own client and its neighbours'.
/// </summary>
internal sealed record Federation
{
    /// <summary>The method.</summary>
    public required FederatedMethod Method { get; init; }

    /// <summary>Client i's objective; all of one dimension.</summary>
    public required IReadOnlyList<IObjective> Objectives { get; init; }

    /// <summary>pᵢ, what each client's objective counts in the goal; they sum to 1.</summary>
    public required IReadOnlyList<double> Importance { get; init; }

    /// <summary>How long the clients' local rounds take.</summary>
    public required ClientDurations Times { get; init; }

    /// <summary>Who hears whom; null where one server hears all.</summary>
    public Graph? Graph { get; init; }

    /// <summary>d, what an update of a client counts at a server: by server, then by client among those that it hears, ascending. See <see cref="ForHorizon"/>.</summary>
    public required IReadOnlyList<double[]> Weights { get; init; }

    /// <summary>φ, how many updates of a client a round of a server has on average; shaped as <see cref="Weights"/>.</summary>
    public required IReadOnlyList<double[]> UpdatesPerRound { get; init; }

    /// <summary>The mean factor by which staleness lowers each client's weight; null where it does not.</summary>
    internal double[]? Discounts { get; private init; }

    /// <summary>The share of each client's updates that are not dropped as stale; null without a limit on staleness.</summary>
    internal double[]? AppliedShares { get; init; }

    /// <summary>The clients that lose so many updates as stale that their weights cannot make up for it.</summary>
    internal IEnumerable<int> ShutOut => Enumerable.Range(0, Clients).Where(client => AppliedShares?[client] * Weighting.MostCompensation < 1);

    /// <summary>The root seed of times and cohorts.</summary>
    public required ulong Seed { get; init; }

    /// <summary>What clients' updates go through before they leave; null where they travel as they are.</summary>
    public Outbox? Outbox { get; init; }

    /// <summary>How models and updates are compressed, each against the last one of the same client; null for not at all. Only with one server.</summary>
    public Compression? Compression { get; init; }

    /// <summary>The first model that counts for the mean of the models: model n is that after n rounds.</summary>
    public long AverageFrom { get; init; }

    /// <summary>The models that count for it instead, where the first is not known beforehand.</summary>
    public AveragedShare? Averaged { get; init; }

    /// <summary>Number of clients M.</summary>
    public int Clients => Objectives.Count;

    /// <summary>Dimension d of the problem.</summary>
    public int Dimension => Objectives[0].Dimension;

    /// <summary>Whether a model counts for the mean.</summary>
    public bool IsAveraged(long model) => Averaged?.Has(model) ?? model >= AverageFrom;

    /// <summary>What the clients that a server hears ought to count there: their importance, or on a graph the row W_i of Metropolis' weights.</summary>
    public IReadOnlyList<double> ImportanceAt(int server) => Graph is null ? Importance : MixingWeights.Row(Graph, server).Weights;

    /// <summary>q̃ᵢ as expected: what the rounds minimise is Σ q̃ᵢ fᵢ.</summary>
    public double[] ExpectedSurrogate() => SamplesLatestModels ? SurrogateOf([Importance]) : SurrogateOf(UpdatesPerRound.Select((φ, s) => (IReadOnlyList<double>)[.. ExpectedWeights(s).Select((d, i) => d * φ[i] * (Discounts?[i] ?? 1))]));

    /// <summary>G, the largest <see cref="Overlap"/> at any server. It is 1 where the model is a mean of the clients' models.</summary>
    public double ExpectedOverlap() =>
        Method.KeepsLatestModels || Method.Weights is NormalisedWeights ? 1 : UpdatesPerRound.Select((φ, s) => Overlap.Of(Method.Trigger, ExpectedWeights(s), φ)).Max();

    /// <summary>q̃ᵢ of what the clients have counted at the servers in the rounds that have ended.</summary>
    public double[] RealisedSurrogate(FederationState state) => SurrogateOf(
        state.Servers.Select(s => (IReadOnlyList<double>)[.. s.Weight.Select(w => s.Rounds > 0 ? w / s.Rounds : 0)]),
        state.Server.Latest?.Influences);

    /// <summary>Whether the model is the mean of the latest updates of a small sample of the clients.</summary>
    internal bool SamplesLatestModels => Method.TablePlaces(Clients) < Clients;

    /// <summary>
    /// A federation with the weights that its method asks for. What has no closed form is counted on the schedule up to
    /// <paramref name="horizon"/>.
    /// </summary>
    /// <param name="method">The method.</param>
    /// <param name="objectives">Client i's objective.</param>
    /// <param name="times">The clients' times.</param>
    /// <param name="horizon">How long it is going to run.</param>
    /// <param name="seed">The root seed.</param>
    /// <param name="importance">pᵢ; 1/M each where it is null. On a graph all count the same.</param>
    /// <param name="graph">A connected graph of the clients; null for one server. Its rounds end by a timer.</param>
    /// <param name="played">Told the times of rounds while these are counted.</param>
    public static Federation ForHorizon(
        FederatedMethod method, IReadOnlyList<IObjective> objectives, ClientDurations times, double horizon, ulong seed = 1, IReadOnlyList<double>? importance = null,
        Graph? graph = null, Action<double>? played = null)
    {
        int clients = objectives.Count;
        importance ??= [.. Enumerable.Repeat(1.0 / clients, clients)];
        if (times.Clients != clients || importance.Count != clients || (graph is not null && graph.Nodes != clients))
            throw new ArgumentException($"{clients} objectives, {times.Clients} times, {importance.Count} importances and {graph?.Nodes ?? clients} nodes do not match");
        if (graph is not null && method.Trigger is not TimerTrigger) throw new ArgumentException("on a graph all rounds end by a timer");
        if (method.Trigger is BufferTrigger { Size: var c } && (c < 1 || c > clients)) throw new ArgumentException($"a buffer of {c} for {clients} clients");
        if (method.Trigger is BufferTrigger { Concurrency: < 1 } or BufferTrigger { MaxStaleness: < 0 }) throw new ArgumentException("a concurrency below 1, or a staleness below 0, admits no update");
        if (method.Weights is NormalisedWeights && method is not { Trigger: CohortTrigger, Privacy: null }) throw new ArgumentException("normalised weights need cohorts, and no privacy of clients");
        bool isPlain = method is { Trigger: BufferTrigger { Size: 1, MaxStaleness: null, StalenessExponent: 0 }, Weights: UnbiasedWeights, Server: PlainServer, Aggregator: null, Privacy: null, Detour: null, Momentum: >= 0 and <= FederatedMethod.UsualMomentum };
        if (method.KeepsLatestModels && !isPlain) throw new ArgumentException("latest models need asynchronous FedAvg with its usual weights, a plain server and a momentum from 0 to 0.9");
        ClientRouting around = ClientRouting.Of(graph, clients);
        horizon = Math.Min(horizon, FederationSchedule.TimeToCount(method, times));
        double[]? closed = Participation.Expected(method.Trigger, times, Weighting.Expected(method.Weights, importance));
        FederationSchedule? counted = closed is null ? FederationSchedule.Of(method, times, importance, seed, horizon, graph, played) : null;
        double[][] updates = counted?.UpdatesPerRound() ?? [.. around.Clients.Select(heard => heard.Select(i => closed![i]).ToArray())];
        return new()
        {
            Method = method,
            Objectives = objectives,
            Importance = importance,
            Times = times,
            Graph = graph,
            Weights = [.. updates.Select((φ, s) => Weighting.Of(method, graph is null ? importance : MixingWeights.Row(graph, s).Weights, Floored(φ, counted?.AppliedShares)))],
            UpdatesPerRound = updates,
            AppliedShares = counted?.AppliedShares,
            Discounts = FederationSchedule.Discounts(method, times, importance, seed, horizon),
            Seed = seed,
        };
    }

    /// <summary>Refuses a table of latest models that, with one update of each client, would take more than three quarters of the memory.</summary>
    internal void RequireRoomForTable()
    {
        long vectors = Clients + 1L + (Method.TablePlaces(Clients) + 1L) * LatestModels.VectorsEach(Method.Term is not null);
        long needed = vectors * Padding.Of(Dimension) * sizeof(double), most = 3 * Capacity.Bytes;
        if (Method.KeepsLatestModels && needed > most)
            throw InputException.At("method.combine", $"latest-models, whose table of {Clients} clients with {Dimension} parameters takes {needed >> 20} MiB",
                $"at most {most >> 20} MiB, the limit of this machine's memory; use fewer clients, or a small method.concurrency");
    }

    /// <summary>The φᵢ that weights divide by. It is raised for clients that are <see cref="ShutOut"/>, which caps their weights.</summary>
    private static double[] Floored(double[] φ, double[]? appliedShares) =>
        appliedShares is null ? φ : [.. φ.Zip(appliedShares, (each, share) => each > 0 ? each / Math.Min(1, Weighting.MostCompensation * share) : 0)];

    /// <summary>The weights at a server in the long run: estimated ones begin at pᵢ and grow to pᵢ/φᵢ.</summary>
    private double[] ExpectedWeights(int server) =>
        Method.Weights is EstimatedWeights ? [.. ImportanceAt(server).Zip(Floored(UpdatesPerRound[server], AppliedShares), (p, φ) => φ > 0 ? p / φ : 0)] : Weights[server];

    /// <summary>Mixing keeps the mean of the models, so what a client counts for it is what it counts at all servers together.</summary>
    private double[] SurrogateOf(IEnumerable<IReadOnlyList<double>> counts, ClientInfluences? shares = null)
    {
        // with controls, every client goes along the gradient of all
        if (Method.Local.Correction.HasControls) return shares?.Partial.Count > 0 ? Surrogate.Normalised([.. Importance.Select((p, i) => shares[i] > 0 ? p : 0)]) : [.. Importance];
        ClientRouting around = ClientRouting.Of(Graph, Clients);
        double[] q = new double[Clients];
        foreach ((int s, IReadOnlyList<double> at) in counts.Index())
            for (int k = 0; k < at.Count; k++) q[around.Clients[s][k]] += at[k];
        // an entry of the table counts the same, however often it is replaced
        if (Method.KeepsLatestModels) q = [.. q.Select((counted, i) => counted > 0 ? Importance[i] * (shares?[i] ?? 1) : 0)];
        // who takes more steps in a round moves the model further
        return Surrogate.Normalised(Method.Local.StepsEach is { } steps ? [.. q.Select((weight, i) => weight * steps[i])] : q);
    }
}
