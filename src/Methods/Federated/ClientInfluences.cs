using System.Runtime.InteropServices;

namespace Gossip.Methods.Federated;

/// <summary>
/// Says how much of its weight each client has in a mean of <see cref="LatestModels"/>. An old entry ties the model to where it once was,
/// so a client whose update is overdue falls silent, and loses its influence. Its later updates give the influence back.
/// All times are counts of the server's updates.
/// </summary>
/// <param name="clients">M.</param>
/// <param name="atWork">C, the clients that train at once. A local round of mean length lasts so many updates.</param>
internal sealed class ClientInfluences(int clients, int atWork)
{
    /// <summary>A client is slow if its local round lasts longer than so many mean ones. A first update is then overdue.</summary>
    private const double Slow = 3;

    /// <summary>A later update is overdue after so many of its client's longest rounds.</summary>
    private const int Patience = 10;

    /// <summary>The influence is whole again after so many updates at most.</summary>
    private const double MostUpdatesToReturn = 100;

    /// <summary>An update returns the whole influence if it is so many times as long as the way that the model went meanwhile.</summary>
    private const double Settled = 30;

    private readonly Client[] _clients = [.. Enumerable.Repeat(new Client { Influence = 1 }, clients)];

    /// <summary>From 0 for a silent client to 1.</summary>
    public double this[int client]
    {
        get => _clients[client].Influence;
        set => _clients[client].Influence = value;
    }

    /// <summary>The influences that are not whole, by client.</summary>
    public Dictionary<int, double> Partial =>
        Enumerable.Range(0, clients).Where(client => this[client] < 1).ToDictionary(client => client, client => this[client]);

    public bool HasAnswered(int client) => _clients[client].Longest > 0;

    /// <summary>The mean length of a client's local rounds; 0 before its first update.</summary>
    public double MeanLength(int client) => (double)_clients[client].Total / Math.Max(1, _clients[client].Answers);

    /// <summary>The length of a mean local round, over that of a client's last one.</summary>
    public double Speed(int client) => (double)atWork / _clients[client].Last;

    /// <summary>How many mean local rounds a client's rounds take on average, or its last two if it has become far slower.</summary>
    public double Slowness(int client)
    {
        Client own = _clients[client];
        double mean = MeanLength(client);
        double recent = Math.Min(own.Last, own.BeforeLast);
        return (recent > Patience * mean ? recent : mean) / atWork;
    }

    /// <summary>The slowest of some clients, if it is slow by two standard errors of exponential round times; else null.</summary>
    public int? Slowest(IEnumerable<int> among) =>
        among
            .Where(client => Slowness(client) > Slow * (1 + 2 / Math.Sqrt(_clients[client].Answers)))
            .OrderBy(Slowness)
            .Cast<int?>()
            .LastOrDefault();

    /// <summary>The updates of the other clients since this one got its model.</summary>
    public long Staleness(int client, long now) => now - _clients[client].BeganAt;

    /// <summary>Whether a client is at work, and for much longer than usual.</summary>
    public bool IsOverdue(int client, long now)
    {
        double limit = HasAnswered(client) ? Patience * Math.Max(_clients[client].Longest, atWork) : Slow * atWork;
        return _clients[client].IsAtWork && Staleness(client, now) > limit;
    }

    public void Begin(int client, long now) => (_clients[client].BeganAt, _clients[client].IsAtWork) = (now, true);

    /// <summary>The client's local round is over, with or without an update.</summary>
    public void End(int client) => _clients[client].IsAtWork = false;

    /// <summary>Notes how long a local round took, whose update has come.</summary>
    public void Answer(int client, long now)
    {
        ref Client own = ref _clients[client];
        long length = Staleness(client, now) + 1;
        (own.BeforeLast, own.Last) = (HasAnswered(client) ? own.Last : length, length);
        own.Longest = Math.Max(own.Longest, own.Last);
        (own.Answers, own.Total) = (own.Answers + 1, own.Total + length);
    }

    public void Silence(int client) => _clients[client].Influence = 0;

    /// <summary>
    /// Raises an influence after an update, at least to the client's relative speed, with which its entry holds the model back no more than
    /// any other. The influence rises faster once the model has settled, because an old entry then costs nothing.
    /// </summary>
    public void Restore(int client, double updateLength, double modelDistance)
    {
        double gain = modelDistance > 0 ? updateLength / (Settled * modelDistance) : 1;
        double raised = _clients[client].Influence + Math.Max(gain, 1 / MostUpdatesToReturn);
        _clients[client].Influence = Math.Min(1, Math.Max(raised, Speed(client)));
    }

    /// <summary>The bytes that checkpoints hold.</summary>
    public Span<byte> Bytes => MemoryMarshal.AsBytes(_clients.AsSpan());

    [StructLayout(LayoutKind.Sequential, Pack = 1)]
    private struct Client
    {
        public double Influence;
        public long BeganAt;

        /// <summary>The lengths of its last two local rounds, and of its longest; 0 before its first update.</summary>
        public long Last,
            BeforeLast,
            Longest;

        /// <summary>The number of its updates, and the length of all their rounds.</summary>
        public long Answers,
            Total;
        public bool IsAtWork;
    }
}
