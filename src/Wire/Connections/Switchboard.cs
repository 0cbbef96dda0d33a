using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Gossip.Core;

namespace Gossip.Wire.Connections;

/// <summary>
/// All connections of a process, on at most one port (docs/adr/sites.md). <see cref="Dial"/> gives a secured connection to a service of
/// any member, whether that listens or not. Each service has its own connections, so heartbeats never queue behind vectors. Calls block.
/// </summary>
internal sealed class Switchboard : IDisposable
{
    /// <summary>The most members that an answer names.</summary>
    private const int MostNamed = 8;

    private readonly TransportOptions _options;
    private readonly MutualTls[] _layers;
    private readonly PortListener? _listener;
    private readonly Connector _connector;
    private readonly Relay _relay;
    private readonly Routes _routes;
    private IReadOnlyList<KnownMember> _members = [];

    /// <exception cref="InputException">The host is unknown, the port is taken, or the listener would be open to everybody.</exception>
    public Switchboard(TransportOptions options, ushort version = HandshakeFrame.ThisVersion)
    {
        options.Check();
        (_options, _layers) = (options, MutualTls.Layers(options.Certificate, options.Secret, options.SecondSecret));
        _listener = options.Reach == Reach.Listens ? new(options) : null;
        _connector = new(HttpProxy.OfEnvironment(), version);
        Connections = new(options.Identity, options.Certificate, options.SiteNames);
        Acceptor = new(_layers, Connections, options, Tell);
        Reservations = new(this, Connections, options.HandshakeDeadline);
        _relay = new(Connections, _connector, options);
        _routes = new(this, _connector, _relay, Reservations);
        Address = _listener?.Address ?? HiddenAddress.OfVisitor();
        Acceptor.Serve(Service.Where, (connection, _) => Reply(connection, Own().ToString()));
        Acceptor.Serve(Service.DialBack, (connection, instance) => Reply(connection, CanDialBack(connection, instance) ? "yes" : "no"));
        Acceptor.Serve(Service.Hold, _relay.Hold);
        Acceptor.Serve(Service.Answer, _relay.Answer);
        Acceptor.Serve(Service.Call, (connection, member) => _relay.Call(connection, PeerInfo.AddressOf(member)));
        if (_listener is not null)
            Background.Start("accepting connections", _listener.Accept(socket => Take(socket, version)), Notice);
        if (options.Reach == Reach.OutboundOnly)
            Hide();
        Meet([]);
    }

    /// <summary>Told why a caller was turned away, or this process by a relay, and who the other was.</summary>
    public event Action<WireException, string>? Refused;

    public PeerAddress Address { get; private set; }

    /// <summary>What tells this start of the process from all others.</summary>
    public string Instance { get; } = RandomNumberGenerator.GetHexString(16);

    public bool IsSecured => _layers.Length > 0;

    /// <summary>Whether the process listens on an address that a firewall could shut off from the others.</summary>
    public bool MayBeShutOff => Address.Listens && !_listener!.IsLoopback;

    public ConnectionTable Connections { get; }

    public Acceptor Acceptor { get; }

    public RelayReservations Reservations { get; }

    /// <summary>A connection to a service of a process, by any way.</summary>
    /// <exception cref="WireException">Either end refuses the other.</exception>
    /// <exception cref="IOException">No way leads there.</exception>
    public ServiceConnection Dial(PeerAddress to, string service, CancellationToken stop)
    {
        bool wasHeld = _relay.Holds(to);
        ServiceConnection connection = Request(_routes.To(to, stop), service, "", stop);
        // A member that came to be held during the call needs no other relay.
        bool isDetour = connection.IsRelayedLane && !wasHeld && _relay.Holds(to);
        if (!isDetour)
            return connection;
        connection.Dispose();
        return Dial(to, service, stop);
    }

    /// <summary>The same with an argument, to a process that listens, and never through a relay.</summary>
    public ServiceConnection Ask(PeerAddress to, string service, string argument, CancellationToken stop) =>
        Request(_connector.Connect(to, stop), service, argument, stop);

    /// <summary>What a process says of itself. One that listens is asked directly, since it may be a stranger.</summary>
    public PeerInfo Where(PeerAddress at, CancellationToken stop)
    {
        using ServiceConnection connection = at.Listens ? Ask(at, Service.Where, "", stop) : Dial(at, Service.Where, stop);
        PeerInfo found = PeerInfo.Parse(connection.Reply);
        if (!Address.Listens && at.Listens && found.Address.Listens)
            _connector.Alias(found.Address, at);
        return found;
    }

    /// <summary>Whether another process can dial this one.</summary>
    public bool IsReachedBy(PeerAddress other, CancellationToken stop)
    {
        using ServiceConnection connection = Ask(other, Service.DialBack, Instance, stop);
        return connection.Reply == "yes";
    }

    /// <summary>Closes the port, and goes by an address that is called through relays.</summary>
    public void Hide()
    {
        _listener?.Dispose();
        (Address, _connector.PrefersProxy) = (HiddenAddress.OfMember(_options.Identity), true);
        Meet(_members);
    }

    /// <summary>Takes the members of the cluster. Those that listen are the relays; a process without a port also counts on its seeds.</summary>
    public void Meet(IReadOnlyList<KnownMember> members)
    {
        _members = members;
        Connections.Meet(members);
        KnownMember[] others = [.. members.Where(member => member.Address.Listens && member.Address != Address)];
        if (Address.Listens)
        {
            _routes.Relays = [.. others.Where(member => member.IsReachable).Select(member => member.Address)];
            Connections.Cut(connection => connection.Via is { } via && !_routes.Relays.Contains(via));
            return;
        }
        // A member that has lost all others keeps its last relays, to find the way back.
        IEnumerable<PeerAddress> known = others.Length > 0 ? others.Select(member => member.Address) : _routes.Relays;
        _routes.Relays = [.. known.Union(_options.Relays).Where(relay => relay.Listens)];
        if (Address.IsHidden)
            Reservations.Keep(_routes.Relays);
    }

    public void Tell(WireException why, string other) => Refused?.Invoke(why, other);

    /// <inheritdoc cref="TransportOptions.Notice"/>
    public void Notice(string line) => _options.Notice(line);

    public void Dispose()
    {
        _listener?.Dispose();
        Reservations.Keep([]);
        Connections.Close();
    }

    private static void Reply(ServiceConnection connection, string text)
    {
        connection.Welcome(text);
        connection.Dispose();
    }

    private void Take(Socket socket, ushort version)
    {
        IPAddress? origin = (socket.RemoteEndPoint as IPEndPoint)?.Address;
        ServiceConnection connection = new(socket, socket.RemoteEndPoint?.ToString() ?? "unknown", version)
        {
            Origin = origin is { IsIPv4MappedToIPv6: true } ? origin.MapToIPv4() : origin,
            NeedsOwnUser = !IsSecured && _listener!.IsLoopback,
        };
        connection.After(_ => socket.NoDelay = true);
        Acceptor.Queue(connection);
        Background.Start("greeting a caller", () => Acceptor.Greet(connection), Notice);
    }

    /// <summary>In TLS 1.3 the dialler is done before its certificate is judged. Only the reply says that it is in.</summary>
    private ServiceConnection Request(ServiceConnection connection, string service, string argument, CancellationToken stop) =>
        connection.After(_ =>
        {
            if (!connection.IsSecured)
                connection.Secure(_layers, dials: true, stop);
            connection.Service = service;
            Connections.Add(connection);
            connection.Say(GreetingType.Request, $"{service} {Address} {argument}", stop);
            connection.Reply = connection.Hear(GreetingType.Welcome, stop);
            // A visitor has no membership. It learns its relays by talking to them.
            if (Address.IsVisitor && connection is { Via: null, Peer.Listens: true })
                _routes.Relays = [.. _routes.Relays.Union([connection.Peer])];
        });

    private PeerInfo Own()
    {
        IEnumerable<KnownMember> present = _members.Where(member => member.IsReachable && member.Address != Address);
        IEnumerable<PeerAddress> entries = _options.OnlyRelays
            ? present.Where(member => !member.OnlyRelays).Select(member => member.Address)
            : [Address];
        string digest = Convert.ToHexStringLower(_options.Experiment.Span);
        return new(Instance, Address, digest, [.. entries.Take(MostNamed)], [.. _routes.Relays.Take(MostNamed)]);
    }

    /// <summary>
    /// Whether a caller can be dialled at the address that it goes by. Only the machine that has called is dialled, or callers could probe
    /// this process's network. A port that accepts a connection and then answers too late is busy, and not behind a firewall.
    /// </summary>
    private bool CanDialBack(ServiceConnection caller, string instance)
    {
        using CancellationTokenSource patience = new(_options.HandshakeDeadline);
        bool hasAccepted = false;
        try
        {
            if (caller is not { Peer.Listens: true, Origin: { } origin } || !_connector.AddressesOf(caller.Peer.Host).Contains(origin))
                return false;
            using ServiceConnection connection = _connector.Connect(new($"{origin}", caller.Peer.Port), patience.Token);
            hasAccepted = true;
            return PeerInfo.Parse(Request(connection, Service.Where, "", patience.Token).Reply).Instance == instance;
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause))
        {
            return hasAccepted && patience.IsCancellationRequested;
        }
    }
}
