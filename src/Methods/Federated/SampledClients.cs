using System.Runtime.InteropServices;

namespace Gossip.Methods.Federated;

/// <summary>
/// What <see cref="LatestModels"/> needs where only C of many clients train at once, and the table holds the latest C updates.
/// It knows which client works at which place, and what an update counts so that the sample is unbiased.
/// </summary>
internal sealed class SampledClients
{
    /// <summary>The largest factor fades within so many times M updates, so that one pause does not shorten all later steps.</summary>
    private const double Memory = 100;

    /// <summary>Each client's odds of being drawn include so much of the mean weight, so that the lightest is drawn too.</summary>
    private const double LeastOdds = 0.1;

    private const int Nobody = -1;

    private readonly double[] _p;
    private readonly double[] _odds;
    private readonly double _allOdds;

    /// <summary>The factor of the heaviest client, if it has the mean speed.</summary>
    private readonly double _usualLargest;

    /// <summary>The client that each place was given to last.</summary>
    private readonly int[] _owners;

    private readonly bool[] _isTaken;

    /// <summary>For each place, the updates for which its client was idle on average: 1 over its chance in the draw, less 1.</summary>
    private readonly double[] _waits;

    /// <summary>The largest factor of the recent updates, before it was shrunk.</summary>
    private double _largestFactor;

    public SampledClients(double[] importance, double[] odds, int places)
    {
        (_p, _owners, _isTaken) = (importance, new int[places], new bool[places]);
        _odds = odds;
        _allOdds = odds.Sum();
        _waits = [.. Enumerable.Repeat<double>(_p.Length - places, places)];
        _largestFactor = _usualLargest = importance.Max() * (places + WaitAt(_allOdds / odds.Length, odds.Max()));
        Array.Fill(_owners, Nobody);
    }

    /// <summary>The waits, which checkpoints hold.</summary>
    public double[] Waits => _waits;

    /// <summary>Momentum amplifies the noise of sampling, so a small sample or a heavy client bears less of it.</summary>
    public double MostMomentum => 1 - Math.Min(1, Heaviest) / 4;

    /// <summary>
    /// The part of a round of FedAvg that the update with the largest factor makes, over the fraction of idle clients.
    /// The fewer are idle, the sooner its client is drawn again, at a model that does not yet show that update.
    /// </summary>
    private double Heaviest => _largestFactor / _owners.Length / (1 - (double)_owners.Length / _p.Length);

    /// <summary>Whether at most half of the clients are at work. Otherwise each keeps an entry of its own, and the model settles exactly.</summary>
    public static bool AreFew(int? places, long clients) => 2L * places <= clients;

    /// <summary>
    /// The odds with which idle clients are drawn, of which the largest are 1. A heavy client comes more often, so that its updates need
    /// no large factor, which would shorten all steps.
    /// </summary>
    public static double[] OddsByWeight(IReadOnlyList<double> importance)
    {
        double least = LeastOdds / importance.Count;
        double most = importance.Max() + least;
        return [.. importance.Select(p => (p + least) / most)];
    }

    /// <summary>The place that holds the client's last model; null once that place has gone to another client.</summary>
    public int? PlaceOf(int client) => _owners.IndexOf(client) is >= 0 and var place ? place : null;

    /// <summary>Gives the client a place; null if none is free.</summary>
    public int? Take(int client)
    {
        int place = PlaceOf(client) ?? _isTaken.IndexOf(false);
        if (place < 0)
            return null;
        _isTaken[place] = false;
        _waits[place] = WaitAt(MeanOddsOfIdle(), _odds[client]);
        (_owners[place], _isTaken[place]) = (client, true);
        return place;
    }

    public void Free(int client)
    {
        if (PlaceOf(client) is { } place)
            _isTaken[place] = false;
    }

    /// <summary>
    /// The factor of an update: pᵢ times the updates that pass between two of this client's. These are the τ during its local round,
    /// its own, and its wait until it was drawn, which is M − C for equal odds. All factors shrink alike where the largest would overshoot.
    /// </summary>
    public double Weigh(int client, long τ, double influence)
    {
        double factor = _p[client] * Gap(client, τ) * influence;
        _largestFactor -= (_largestFactor - _usualLargest) / (Memory * _p.Length);
        _largestFactor = Math.Max(_largestFactor, factor);
        return factor / Math.Max(1, Heaviest);
    }

    /// <summary>
    /// How much of its weight a client has whose local round lasts τ updates. A gap is not made up for if it is far longer than both
    /// the mean of all clients, which is M, and the one that the client's <paramref name="usualLength"/> of rounds gives.
    /// </summary>
    public double Influence(int client, long τ, double usualLength)
    {
        double usualGap = Math.Max(_p.Length, usualLength + WaitOf(client));
        return Math.Min(1, Weighting.MostCompensation * usualGap / Gap(client, τ));
    }

    public void Save(BinaryWriter to)
    {
        to.Write(_largestFactor);
        to.Write(MemoryMarshal.AsBytes(_owners.AsSpan()));
        to.Write(MemoryMarshal.AsBytes(_isTaken.AsSpan()));
    }

    public void Load(BinaryReader from)
    {
        _largestFactor = from.ReadDouble();
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_owners.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_isTaken.AsSpan()));
    }

    private double Gap(int client, long τ) => τ + 1 + WaitOf(client);

    private double WaitOf(int client) => PlaceOf(client) is { } place ? _waits[place] : _p.Length - _owners.Length;

    /// <summary>A client is drawn from M − C + 1 idle ones.</summary>
    private double WaitAt(double meanOdds, double ownOdds) => (_p.Length - _owners.Length + 1) * meanOdds / ownOdds - 1;

    private double MeanOddsOfIdle()
    {
        double odds = _allOdds;
        int idle = _p.Length;
        for (int place = 0; place < _owners.Length; place++)
        {
            if (!_isTaken[place])
                continue;
            odds -= _odds[_owners[place]];
            idle--;
        }
        return odds / idle;
    }
}
