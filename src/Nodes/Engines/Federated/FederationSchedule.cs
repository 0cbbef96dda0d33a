using Gossip.Methods.Federated;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>
/// Who contributed how often until some time. When updates come does not depend on any model, so a schedule is found without one.
/// </summary>
/// <param name="Rounds">Rounds that ended, by server.</param>
/// <param name="Counts">Updates of each client in these rounds, by server and by client among those that it hears, ascending.</param>
internal sealed record FederationSchedule(IReadOnlyList<long> Rounds, IReadOnlyList<long[]> Counts)
{
    /// <summary>The share of each client's updates that were not dropped as stale; null without a limit on staleness.</summary>
    internal double[]? AppliedShares { get; private init; }

    /// <summary>The schedule of a method up to and including a time; <paramref name="played"/> is told the end of every round.</summary>
    public static FederationSchedule Of(
        FederatedMethod method, ClientDurations times, IReadOnlyList<double> importance, ulong seed, double until, Graph? graph = null, Action<double>? played = null)
    {
        ClientRouting around = ClientRouting.Of(graph, times.Clients);
        long[][] updates = [.. around.Clients.Select(heard => new long[heard.Length])];
        List<int>[] open = [.. around.Clients.Select(_ => new List<int>())];
        using Play play = new(method, times, graph, _ => importance, seed, received: (server, u) => open[server].Add(u.Client), closed: (server, time) =>
        {
            foreach (int client in open[server]) updates[server][Array.BinarySearch(around.Clients[server], client)]++;
            open[server].Clear();
            played?.Invoke(time);
        });
        play.Run(until);
        if (method.Trigger is not BufferTrigger { MaxStaleness: not null }) return new(play.Rounds, updates);
        IEnumerable<(long Applied, long, long, long Dropped)> tallies = Enumerable.Range(0, times.Clients).Select(play.State.Server.Staleness!.Of);
        return new(play.Rounds, updates) { AppliedShares = [.. tallies.Select(own => own.Dropped == 0 ? 1 : (double)own.Applied / (own.Applied + own.Dropped))] };
    }

    /// <summary>About the time of twenty million updates. A longer schedule would take long to play, and hardly change the counts' shares.</summary>
    internal static double TimeToCount(FederatedMethod method, ClientDurations times)
    {
        int atWork = Math.Min(times.Clients, (method.Trigger as BufferTrigger)?.Concurrency ?? times.Clients);
        double[] means = [.. Enumerable.Range(0, times.Clients).Select(times.Mean)];
        double updatesPerUnit = atWork < times.Clients ? atWork / means.Average() : means.Sum(mean => 1 / mean);
        return Math.Max(2e7 / updatesPerUnit, 10 * means.Max());
    }

    /// <summary>The mean of (1 + τ)^−a over each client's updates at one server, up to a time; null where staleness changes no weight.</summary>
    internal static double[]? Discounts(FederatedMethod method, ClientDurations times, IReadOnlyList<double> importance, ulong seed, double until)
    {
        if (method.Trigger is not BufferTrigger { StalenessExponent: > 0 } buffer) return null;
        double[] sums = new double[times.Clients];
        using Play play = new(method, times, null, _ => importance, seed, received: (_, u) => sums[u.Client] += buffer.Discount(u.Round - u.Base));
        play.Run(until);
        return [.. sums.Select((sum, client) => sum / Math.Max(1, play.State.Server.Staleness!.Of(client).Applied))];
    }

    /// <summary>Every update that a server of a federation takes in up to and including a time, in order.</summary>
    public static IReadOnlyList<(int Server, ClientUpdate Update)> Updates(Federation federation, double until)
    {
        List<(int, ClientUpdate)> updates = [];
        using Play play = new(federation.Method, federation.Times, federation.Graph, federation.ImportanceAt, federation.Seed, federation.Weights, (s, u) => updates.Add((s, u)));
        play.Run(until);
        return updates;
    }

    /// <summary>Plays a federation without models, from one of the times to the next until it has so many rounds, and looks at its state.</summary>
    public static T At<T>(Federation federation, IEnumerable<double> times, double rounds, Func<FederationState, T> look)
    {
        using Play play = new(federation.Method, federation.Times, federation.Graph, federation.ImportanceAt, federation.Seed, federation.Weights);
        foreach (double time in times.TakeWhile(_ => play.State.Server.Rounds < rounds)) play.Run(time);
        return look(play.State);
    }

    /// <summary>φ, the updates of each client per round, by server.</summary>
    public double[][] UpdatesPerRound() => [.. Counts.Select((counts, s) => counts.Select(count => Rounds[s] > 0 ? (double)count / Rounds[s] : 0).ToArray())];

    /// <summary>A run whose clients compute nothing.</summary>
    internal sealed class Play : IDisposable
    {
        private readonly FederationState _state;
        private readonly FederatedEngine _engine;

        public Play(
            FederatedMethod method, ClientDurations times, Graph? graph, Func<int, IReadOnlyList<double>> importance, ulong seed, IReadOnlyList<double[]>? weights = null,
            Action<int, ClientUpdate>? received = null, Action<int, double>? closed = null)
        {
            ClientRouting around = ClientRouting.Of(graph, times.Clients);
            _state = new(around, dimension: 0);
            FederatedServer[] servers = [.. _state.Servers.Select((each, s) => new FederatedServer(method, importance(s), weights?[s] ?? new double[around.Clients[s].Length], seed, _ => false, each))];
            _engine = new(method, times, seed, graph, servers, _state, new NoWork()) { Received = received, Closed = closed };
        }

        public FederationState State => _state;

        /// <summary>Rounds that have ended, by server.</summary>
        public IReadOnlyList<long> Rounds => [.. _state.Servers.Select(s => s.Rounds)];

        /// <summary>Plays all that happens up to and including a time.</summary>
        public void Run(double until) => _engine.Run(until);

        public void Dispose() => _state.Dispose();
    }

    /// <summary>Clients of a schedule compute nothing.</summary>
    private sealed class NoWork : IClientWork
    {
        public void Begin(ReadOnlySpan<(int Client, long Round)> group)
        {
        }

        public bool IsDone(int client) => true;
    }
}
