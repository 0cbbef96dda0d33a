using System.Collections.Immutable;
using System.Net.Sockets;
using System.Security.Cryptography;
using Gossip.Core;

namespace Gossip.Nodes.Wire;

/// <summary>
/// All connections of a process, on at most one port (docs/adr/0033-one-port.md). <see cref="Dial"/> gives a secured line to a service of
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
    private IReadOnlyList<Acquaintance> _members = [];

    /// <exception cref="InputException">The host is unknown, the port is taken, or the listener would be open to everybody.</exception>
    public Switchboard(TransportOptions options, ushort version = HandshakeFrame.ThisVersion)
    {
        options.Check();
        (_options, _layers) = (options, MutualTls.Layers(options.Certificate, options.Secret, options.SecondSecret));
        _listener = options.Reach == Reach.Listens ? new(options) : null;
        _connector = new(HttpProxy.OfEnvironment(), version);
        Lines = new(options.Identity, options.Certificate);
        Reception = new(_layers, Lines, options, Tell);
        Holds = new(this, Lines, options.HandshakeDeadline);
        _relay = new(Lines, _connector, options);
        _routes = new(this, _connector, _relay, Holds);
        Address = _listener?.Address ?? HiddenAddress.OfVisitor();
        Reception.Serve(Service.Where, (line, _) => Reply(line, Own().ToString()));
        Reception.Serve(Service.DialBack, (line, instance) => Reply(line, IsAt(line.Peer, instance) ? "yes" : "no"));
        Reception.Serve(Service.Hold, _relay.Hold);
        Reception.Serve(Service.Answer, _relay.Answer);
        Reception.Serve(Service.Call, (line, member) => _relay.Call(line, Whereabouts.AddressOf(member)));
        if (_listener is not null)
            Background.Start("accepting connections", _listener.Accept(socket => Take(socket, version)));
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

    public Lines Lines { get; }

    public Reception Reception { get; }

    public Holds Holds { get; }

    /// <summary>A line to a service of a process, by any way.</summary>
    /// <exception cref="WireException">Either end refuses the other.</exception>
    /// <exception cref="IOException">No way leads there.</exception>
    public Line Dial(PeerAddress to, string service, CancellationToken stop)
    {
        bool wasHeld = _relay.Holds(to);
        Line line = Request(_routes.To(to, stop), service, "", stop);
        // A member that came to be held during the call needs no other relay.
        bool isDetour = line.IsRelayedLane && !wasHeld && _relay.Holds(to);
        if (!isDetour)
            return line;
        line.Dispose();
        return Dial(to, service, stop);
    }

    /// <summary>The same with an argument, to a process that listens, and never through a relay.</summary>
    public Line Ask(PeerAddress to, string service, string argument, CancellationToken stop) =>
        Request(_connector.Connect(to, stop), service, argument, stop);

    /// <summary>What a process says of itself. One that listens is asked directly, since it may be a stranger.</summary>
    public Whereabouts Where(PeerAddress at, CancellationToken stop)
    {
        using Line line = at.Listens ? Ask(at, Service.Where, "", stop) : Dial(at, Service.Where, stop);
        Whereabouts found = Whereabouts.Parse(line.Reply);
        if (!Address.Listens && at.Listens && found.Address.Listens)
            _connector.Alias(found.Address, at);
        return found;
    }

    /// <summary>Whether another process can dial this one.</summary>
    public bool IsReachedBy(PeerAddress other, CancellationToken stop)
    {
        using Line line = Ask(other, Service.DialBack, Instance, stop);
        return line.Reply == "yes";
    }

    /// <summary>Closes the port, and goes by an address that is called through relays.</summary>
    public void Hide()
    {
        _listener?.Dispose();
        (Address, _connector.PrefersProxy) = (HiddenAddress.OfMember(_options.Identity), true);
        Meet(_members);
    }

    /// <summary>Takes the members of the cluster. Those that listen are the relays; a process without a port also counts on its seeds.</summary>
    public void Meet(IReadOnlyList<Acquaintance> members)
    {
        _members = members;
        Lines.Meet(members.DistinctBy(member => member.Address).ToImmutableDictionary(member => member.Address, member => member.Name));
        Acquaintance[] others = [.. members.Where(member => member.Address.Listens && member.Address != Address)];
        if (Address.Listens)
        {
            _routes.Relays = [.. others.Where(member => member.IsReachable).Select(member => member.Address)];
            Lines.Cut(line => line.Via is { } via && !_routes.Relays.Contains(via));
            return;
        }
        // A member that has lost all others keeps its last relays, to find the way back.
        IEnumerable<PeerAddress> known = others.Length > 0 ? others.Select(member => member.Address) : _routes.Relays;
        _routes.Relays = [.. known.Union(_options.Relays).Where(relay => relay.Listens)];
        if (Address.IsHidden)
            Holds.Keep(_routes.Relays);
    }

    public void Tell(WireException why, string other) => Refused?.Invoke(why, other);

    public void Dispose()
    {
        _listener?.Dispose();
        Holds.Keep([]);
        Lines.Close();
    }

    private static void Reply(Line line, string text)
    {
        line.Welcome(text);
        line.Dispose();
    }

    private void Take(Socket socket, ushort version)
    {
        Line line = new(socket, socket.RemoteEndPoint?.ToString() ?? "unknown", version);
        line.After(_ => socket.NoDelay = true);
        Reception.Queue(line);
        Background.Start("greeting a caller", () => Reception.Greet(line));
    }

    /// <summary>In TLS 1.3 the dialler is done before its certificate is judged. Only the reply says that it is in.</summary>
    private Line Request(Line line, string service, string argument, CancellationToken stop) =>
        line.After(_ =>
        {
            if (!line.IsSecured)
                line.Secure(_layers, dials: true, stop);
            line.Service = service;
            Lines.Add(line);
            line.Say(GreetingType.Request, $"{service} {Address} {argument}", stop);
            line.Reply = ReplyOn(line, stop);
            // A visitor has no membership. It learns its relays by talking to them.
            if (Address.IsVisitor && line is { Via: null, Peer.Listens: true })
                _routes.Relays = [.. _routes.Relays.Union([line.Peer])];
        });

    /// <summary>An earlier release passes TLS, takes the request for a frame of Akka, and hangs up.</summary>
    private string ReplyOn(Line line, CancellationToken stop)
    {
        try
        {
            return line.Hear(GreetingType.Welcome, stop);
        }
        catch (WireException end) when (IsSecured && line.Service == Service.Where && end is { Cause: RefusalCause.Lost, ByPeer: false })
        {
            throw new WireException(RefusalCause.Version, "the process hangs up on requests of this version");
        }
    }

    private Whereabouts Own()
    {
        IEnumerable<Acquaintance> present = _members.Where(member => member.IsReachable && member.Address != Address);
        IEnumerable<PeerAddress> entries = _options.OnlyRelays
            ? present.Where(member => !member.OnlyRelays).Select(member => member.Address)
            : [Address];
        string digest = Convert.ToHexStringLower(_options.Experiment.Span);
        return new(Instance, Address, digest, [.. entries.Take(MostNamed)], [.. _routes.Relays.Take(MostNamed)]);
    }

    /// <summary>Whether a process can be dialled. A port that accepts a connection and then answers too late is busy, and not behind a firewall.</summary>
    private bool IsAt(PeerAddress address, string instance)
    {
        using CancellationTokenSource patience = new(_options.HandshakeDeadline);
        bool hasAccepted = false;
        try
        {
            if (!address.Listens)
                return false;
            using Line line = _connector.Connect(address, patience.Token);
            hasAccepted = true;
            return Whereabouts.Parse(Request(line, Service.Where, "", patience.Token).Reply).Instance == instance;
        }
        catch (Exception cause) when (Line.IsFailure(cause))
        {
            return hasAccepted && patience.IsCancellationRequested;
        }
    }
}
