using Gossip.Nodes.Cluster.Node;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// A process of a federated run in real time as a state machine: its clients, what it keeps for whoever holds the server, and the
/// server, if it is held here. It is told what happens and when; it knows no thread, clock or socket.
/// </summary>
internal sealed class FederationProcess : IDisposable
{
    private readonly LiveFederation _all;
    private readonly ServerMessageWriter _mail;
    private readonly CodedPost? _coded;
    private readonly Dictionary<int, LiveClient> _clients;

    /// <summary>A process with some clients.</summary>
    /// <param name="all">What all processes agree on.</param>
    /// <param name="clients">Its clients.</param>
    /// <param name="incarnation">Which life of the process it is.</param>
    /// <param name="post">Takes its messages away.</param>
    /// <param name="compute">Is to make a client's difference, in a numbered local round, where the model lies, and then to tell <see cref="Computed"/>.</param>
    /// <param name="calls">Who is told of what the server does.</param>
    /// <param name="settled">Told every update of its clients that the server has settled.</param>
    public FederationProcess(LiveFederation all, IReadOnlyList<int> clients, uint incarnation, IMessageSender post, Action<int, long, double[]> compute, LeaderCallbacks calls, Action<int, long>? settled = null)
    {
        (_all, Seat) = (all, clients.Min());
        _coded = all.Federation.Compression is { } compression ? new(compression, all.Federation, post) : null;
        _mail = new(Seat, _coded ?? post);
        Kept = new(ReplicatedServerState.Size(all.Federation), all.Federation.Dimension, _mail) { Incarnation = incarnation };
        Server = new(all, Kept, _mail, calls);
        _clients = clients.ToDictionary(i => i, i => new LiveClient(i, all, _mail, compute)
        {
            Settled = settled,
            Secure = all.IsSecure ? new(i, all.Federation, _mail) : null,
        });
    }

    /// <summary>What the process is addressed by.</summary>
    public int Seat { get; }

    /// <summary>What it keeps for whoever holds the server.</summary>
    public Replica Kept { get; }

    /// <summary>Its part in there being one server.</summary>
    public LiveServer Server { get; }

    /// <summary>Its clients.</summary>
    public IReadOnlyCollection<LiveClient> Clients => _clients.Values;

    /// <summary>The greatest term in which somebody was heard to hold the server; 0 until then, also after a <see cref="Return"/>.</summary>
    public ulong Term { get; private set; }

    /// <summary>How long a unit of time is now, in seconds.</summary>
    public double Pace
    {
        get => _mail.Pace;
        set => _mail.Pace = value;
    }

    /// <summary>The unit that it asks for, which its messages carry.</summary>
    public double Unit
    {
        get => _mail.Unit;
        set => _mail.Unit = value;
    }

    /// <summary>
    /// How long a unit of time has to be for the clients, in seconds: a local round and all that is to be sent for it must fit into
    /// the time that it is to take. Where times are measured, the slowest round takes a unit.
    /// </summary>
    /// <param name="seconds">How long each client computes for a local round, as far as that is known.</param>
    public double Need(IReadOnlyDictionary<int, double> seconds)
    {
        const double Room = 1.5;
        double longest = 0;
        double interval = _all.Federation.Method.Trigger is Methods.Federated.TimerTrigger timer ? timer.Interval : double.PositiveInfinity;
        foreach (LiveClient client in _clients.Values)
        {
            double time = _all.IsMeasured ? 1 : Math.Min(interval, _all.Federation.Times.Nominal[client.Id]);
            double sending = _all.IsSecure ? Server.Held?.SecureSeconds ?? 0 : client.SettleSeconds;
            longest = Math.Max(longest, (seconds.GetValueOrDefault(client.Id) + sending) / time);
        }
        return _all.IsMeasured ? longest : Room * longest;
    }

    /// <summary>The process is no member any more, and is to come back as another incarnation with what its clients have in hand.</summary>
    public void Return(uint incarnation, double time, double now)
    {
        See(MemberList.Empty, time, now);
        (Kept.Incarnation, Term) = (incarnation, 0);
        foreach (LiveClient client in _clients.Values) client.Abandon();
    }

    /// <summary>The members have changed.</summary>
    public void See(MemberList roll, double time, double now)
    {
        _mail.Time = time;
        Server.See(roll, now);
    }

    /// <summary>A message has come.</summary>
    public void Receive(in EdgeHeader header, ReadOnlySpan<double> vector, double time, double now)
    {
        _mail.Time = time;
        if (_coded?.Receive(header, ref vector) == false) return;
        switch (header.Kind)
        {
            case EdgeMessageKind.State or EdgeMessageKind.Ask:
                Kept.Receive(header, vector);
                break;
            case EdgeMessageKind.Announce:
                Term = Math.Max(Term, header.Epoch);
                Server.Receive(header, vector, now);
                foreach (LiveClient client in _clients.Values) client.Meet(header.Epoch, header.From, now);
                break;
            case EdgeMessageKind.Model or EdgeMessageKind.Done or EdgeMessageKind.SecureQuestion:
                if (header.Kind == EdgeMessageKind.Model && _all.SharesModels && vector is [var version]) vector = Kept.ModelOf(header.Epoch, (long)version);
                if (_clients.TryGetValue(header.To, out LiveClient? addressed)) addressed.Receive(header, vector, now);
                break;
            default:
                Server.Receive(header, vector, now);
                break;
        }
    }

    /// <summary>A client's difference is in its place.</summary>
    public void Computed(int client, double time, double now)
    {
        _mail.Time = time;
        _clients[client].Computed(now);
    }

    /// <summary>To be called often.</summary>
    public void Beat(double time, double now)
    {
        _mail.Time = time;
        Server.Beat(now);
        foreach (LiveClient client in _clients.Values) client.Beat(now);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Server.Dispose();
        foreach (LiveClient client in Clients) client.Secure?.Dispose();
    }
}
