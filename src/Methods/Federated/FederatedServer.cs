using Gossip.Core;
using Gossip.Core.Randomness;
using Gossip.Methods.Federated.Sums;

namespace Gossip.Methods.Federated;

/// <summary>
/// The server's transitions. It knows no clock and no network: somebody else says that an update has come or that a timer has
/// ticked, and hands the model to whom <see cref="Close"/> names.
/// </summary>
/// <param name="method">The method.</param>
/// <param name="importance">pᵢ.</param>
/// <param name="weights">dᵢ, see <see cref="Weighting"/>.</param>
/// <param name="seed">The root seed, for cohorts.</param>
/// <param name="isAveraged">Whether a model counts for the mean: model n is that after n rounds.</param>
/// <param name="state">What it changes.</param>
internal sealed partial class FederatedServer(
    FederatedMethod method, IReadOnlyList<double> importance, double[] weights, ulong seed, Func<long, bool> isAveraged, ServerState state)
{
    private readonly double[] _probabilities = [.. Weighting.Expected(method.Weights, importance)];
    private readonly double[] _importance = [.. importance];
    private readonly double[] _odds = method.OddsOfDraws(importance);
    private readonly EstimatedWeights? _estimated = method.Weights as EstimatedWeights;
    private readonly CohortTrigger? _cohort = method.Trigger as CohortTrigger;
    private readonly BufferTrigger? _buffer = method.Trigger as BufferTrigger;
    private readonly bool _countsDraws = method.Trigger is CohortTrigger { Sampling.Kind: SamplingKind.Multinomial };

    private readonly IServerStep _step = state.For(method).StepOf(method.Server, method.ServerRate);
    private readonly bool _tossesCoins = method.Trigger is CohortTrigger { Sampling.Kind: SamplingKind.Poisson };
    private readonly bool _normalises = method is { Weights: NormalisedWeights, Trigger: CohortTrigger };

    // schedules are played without a model, and need no table
    private readonly LatestModels? _latest = method.KeepsLatestModels && state.Dimension > 0 ? state.Latest ??= new(method, importance, state.Model) : null;
    private (long Round, double Sum) _cohortWeight = (-1, 0);
    private int _next;

    /// <summary>Its number among the servers of a graph.</summary>
    public int Number { get; init; }

    /// <summary>The method's protocol at work; null where it has none, or rounds are played without a model.</summary>
    public ProtocolRun? Protocol { get; init; }

    /// <summary>What estimates the weights where round times are measured; else null.</summary>
    internal ClientCredits? Credits { get; init; }

    private Noise Noise => field ??= method.Privacy?.Secret?.For([Number]) ?? new SeededNoise(seed, ~Number);

    private RoundSum Sum => field ??= method.Privacy is { } privacy ? new PrivateSum(state, privacy, Noise, weights.Max(), _cohort?.Sampling ?? default)
        : method.Aggregator is { } rule && state.Dimension > 0 ? new RobustSum(state, rule, () => method.Detour?.Invoke(state.Rounds) ?? _importance) : new RoundSum(state);

    /// <summary>Where it stands.</summary>
    public ServerState State => state;

    /// <summary>pᵢ.</summary>
    public double ImportanceOf(int client) => _importance[client];

    /// <summary>Who gets the first model, unless the concurrency is limited.</summary>
    public ReadOnlySpan<int> Open()
    {
        if (_cohort is not null) return Draw() is { IsEmpty: false } drawn ? drawn : Close();
        for (int i = 0; i < state.Clients; i++) state.Next[i] = i;
        return state.Next;
    }

    /// <summary>Notes that a client begins a local round at the present model, which <see cref="CombineRule.LatestModels"/> has to know.</summary>
    public void HandOut(int client) => _latest?.HandOut(client);

    /// <summary>Takes client i's difference δ = x_K − x_base (padded) into the open round and returns ω, what it counts.</summary>
    public double Receive(int client, ReadOnlySpan<double> difference) => Receive(client, difference, method.Local.Rate * method.Local.StepsOf(client));

    /// <summary>The same for a difference whose step sizes sum to <paramref name="stride"/>, which the proximal step of a term needs.</summary>
    public double Receive(int client, ReadOnlySpan<double> difference, double stride) => Gather(client, difference, stride, discount: 1);

    /// <summary>The same for a difference from the model after <paramref name="baseRound"/> rounds; null where it is dropped as too stale.</summary>
    internal double? Receive(int client, ReadOnlySpan<double> difference, double stride, long baseRound)
    {
        // a server that went back to an older state may get a difference from a later model
        long τ = Math.Max(0, state.Rounds - baseRound);
        if (τ > _buffer?.MaxStaleness)
        {
            state.Staleness!.CountDropped(client);
            Credits?.CountDropped(client);
            state.Updates[client]++;
            state.AllUpdates++;
            return null;
        }
        double ω = Gather(client, difference, stride, _buffer?.Discount(τ) ?? 1);
        state.Staleness?.CountApplied(client, τ);
        return ω;
    }

    /// <summary>Draws the client of a free place by its odds from those that are idle, of which there must be one.</summary>
    /// <param name="begun">How many local rounds all clients have begun, which numbers the draw.</param>
    /// <param name="isIdle">Whether a client may begin.</param>
    internal int DrawIdle(long begun, Func<int, bool> isIdle)
    {
        Draws draws = new CounterStream(seed, RandomStreamId.ClientSampling, begun).From();
        while (true)
        {
            int client = draws.Below(state.Clients);
            if (isIdle(client) && (_odds[client] == 1 || draws.Uniform() < _odds[client])) return client;
        }
    }

    private double Gather(int client, ReadOnlySpan<double> difference, double stride, double discount)
    {
        double ω = discount * Weigh(client);
        if (!_countsDraws && ω > 0 && method.Detour?.Invoke(state.Rounds) is { } shares) ω *= shares[client] / _importance[client];
        ω = Protocol?.Receive(client, ω) ?? ω;
        if (_latest is null) Sum.Add(client, ω, difference);
        else _latest.Replace(client, difference, stride);
        if (method.Term is not null) state.Stride[0] += ω * stride;
        state.Updates[client]++;
        state.AllUpdates++;
        state.Pending[client] += ω;
        state.LastRound[client] = state.Rounds;
        state.Next[state.Gathered++] = client;
        // such a client may come again within the round, and needs credit for that
        if (_buffer is { RestartsAtOnce: true }) Credits?.Accrue(1.0 / _buffer.Size);
        return ω;
    }

    /// <summary>Whether the open round has all the updates that it waits for; never where a timer ends it.</summary>
    public bool IsFull => _buffer is not null ? state.Gathered >= _buffer.Size : _cohort is not null && state.Gathered >= state.Cohort;

    /// <summary>Whose updates the open round has, in the order in which they came.</summary>
    public ReadOnlySpan<int> Gathered => state.Next.AsSpan(0, state.Gathered);

    /// <summary>Whether a client belongs to the open round: every one does, where no cohort is drawn.</summary>
    public bool IsDrawn(int client) => _cohort is null || state.Times[client] > 0;

    /// <summary>Who gets the model of the round that ended last; until the next update comes.</summary>
    public ReadOnlySpan<int> Next => state.Next.AsSpan(0, _next);

    /// <summary>Ends the open round, x ← x + η_g Σ ωᵢ δᵢ or what else the server's rule makes of the sum, and says who gets the new model.</summary>
    public ReadOnlySpan<int> Close()
    {
        if (_normalises && state.Gathered < state.Cohort) ShareWeightOfMissing();
        _latest?.WriteModel(state.Model);
        if (_latest is null && Sum.Close())
        {
            Protocol?.Close(state.Model, state.Sum);
            _step.Take(state.Sum, state.Model);
            if (state.Dimension > 0) method.Term?.Prox(state.Model, method.ServerRate * state.Stride[0]);
        }
        state.Sum.Clear();
        Array.Clear(state.Stride);
        ReadOnlySpan<int> gathered = state.Next.AsSpan(0, state.Gathered);
        foreach (int client in gathered)
        {
            state.Weight[client] += state.Pending[client];
            state.Pending[client] = 0;
        }
        if (isAveraged(++state.Rounds))
        {
            Vectors.Add(1, state.Model, state.Total);
            state.Averaged++;
        }
        state.Gathered = 0;
        if (_buffer is not { RestartsAtOnce: true }) Credits?.Accrue(1);
        _next = _cohort is not null ? Draw().Length : _buffer is { RestartsAtOnce: true } ? 0 : gathered.Length;
        // coins may choose nobody: that round is over at once
        return _tossesCoins && _next == 0 ? Close() : Next;
    }

    private double Weigh(int client)
    {
        if (_normalises) return CohortWeight() is > 0 and var sum ? PlannedWeight(client) / sum : 0;
        if (_estimated is null) return PlannedWeight(client);
        if (Credits is not null) return _importance[client] * Credits.Spend(client);
        ref double gap = ref state.Gap[client];
        long applied = state.Updates[client] - (state.Staleness?.Of(client).Dropped ?? 0);
        gap = _estimated.Next(gap, state.Rounds - state.LastRound[client], applied);
        if (applied == state.Updates[client]) return _importance[client] * gap;
        double betweenArrivals = (state.Rounds + 1.0) / (state.Updates[client] + 1);
        return _importance[client] * Math.Min(gap, Weighting.MostCompensation * betweenArrivals);
    }

    private double PlannedWeight(int client) => _countsDraws ? state.Times[client] * weights[client] : weights[client];

    private double CohortWeight()
    {
        if (_cohortWeight.Round == state.Rounds) return _cohortWeight.Sum;
        _cohortWeight = (state.Rounds, 0);
        for (int i = 0; i < state.Clients; i++)
            if (IsDrawn(i)) _cohortWeight.Sum += PlannedWeight(i);
        return _cohortWeight.Sum;
    }

    /// <summary>Makes the weights add up to 1 again, in a round that ends without some of its clients.</summary>
    private void ShareWeightOfMissing()
    {
        double sum = state.Pending.Sum();
        if (sum == 0) return;
        Vectors.Scale(1 / sum, state.Sum);
        foreach (ref double stride in state.Stride.AsSpan()) stride /= sum;
        foreach (int client in Gathered) state.Pending[client] /= sum;
    }

    private ReadOnlySpan<int> Draw()
    {
        Draws draws = new CounterStream(seed, RandomStreamId.ClientSampling, state.Rounds).From();
        if (_tossesCoins)
        {
            Array.Clear(state.Times);
            foreach (int client in Noise.For(state.Model).Choose(state.Rounds, (double)_cohort!.Sampling.Size / state.Clients, state.Next)) state.Times[client] = 1;
        }
        else
        {
            _cohort!.Sampling.Draw(ref draws, method.Detour?.Invoke(state.Rounds) ?? _probabilities, state.Times);
        }
        Protocol?.Round = state.Rounds;
        Protocol?.Open(state.Model, state.Times);
        state.Cohort = 0;
        for (int i = 0; i < state.Clients; i++)
            if (state.Times[i] > 0) state.Next[state.Cohort++] = i;
        return state.Next.AsSpan(0, state.Cohort);
    }
}
