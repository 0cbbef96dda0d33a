using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Gossip.Wire.Connections;

/// <summary>Makes TCP connections to processes that listen: directly, or through the proxy.</summary>
internal sealed class Connector(HttpProxy? proxy, ushort version)
{
    /// <summary>The Connection Attempt Delay that RFC 8305 recommends.</summary>
    private const int AttemptDelayMilliseconds = 250;

    private readonly ConcurrentDictionary<PeerAddress, PeerAddress> _aliases = [];

    /// <summary>The addresses of a name, the preferred one first.</summary>
    public Func<string, IPAddress[]> Resolve { get; init; } = Dns.GetHostAddresses;

    /// <summary>Whether the proxy is tried first, as by a process that knows that it is behind a firewall.</summary>
    public bool PrefersProxy { get; set; }

    /// <summary>Whether an exception says that nobody listens at the address.</summary>
    public static bool IsRefusal(Exception cause) =>
        cause.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionRefused };

    /// <summary>Notes the name under which a process was reached. A proxy may allow only that name.</summary>
    public void Alias(PeerAddress own, PeerAddress reached) => _aliases[own] = reached;

    /// <exception cref="IOException">The process cannot be reached.</exception>
    /// <exception cref="WireException">The proxy refuses.</exception>
    public ServiceConnection Connect(PeerAddress to, CancellationToken stop)
    {
        PeerAddress named = _aliases.GetValueOrDefault(to, to);
        ServiceConnection connection =
            proxy?.Serves(named.Host) != true ? Directly(stop)
            : PrefersProxy ? Race.First([ThroughProxy, Directly], stop)
            : Race.First([Directly, ThroughProxy], stop);
        connection.Peer = to;
        return connection;

        ServiceConnection Directly(CancellationToken token) => Open(named, token);

        ServiceConnection ThroughProxy(CancellationToken token) =>
            OpenProxy(proxy!.Address, token).After(tunnel => proxy.Tunnel(tunnel, named, token));
    }

    /// <summary>The addresses of a host, with IPv6 and IPv4 in turns (RFC 8305, section 4).</summary>
    /// <exception cref="IOException">It has none.</exception>
    public IPAddress[] AddressesOf(string host)
    {
        try
        {
            IPAddress[] all = IPAddress.TryParse(host, out IPAddress? literal) ? [literal] : Resolve(host);
            IEnumerable<(int Turn, IPAddress Address)> turns = all.GroupBy(each => each.AddressFamily).SelectMany(family => family.Index());
            return all.Length > 0
                ? [.. turns.OrderBy(each => each.Turn).Select(each => each.Address)]
                : throw new SocketException((int)SocketError.HostNotFound);
        }
        catch (Exception cause) when (cause is SocketException or ArgumentException)
        {
            throw new IOException(cause.Message, cause);
        }
    }

    private ServiceConnection OpenProxy(PeerAddress own, CancellationToken stop)
    {
        try
        {
            return Open(own, stop);
        }
        catch (IOException cause)
        {
            throw new WireException(RefusalCause.Proxy, $"the proxy {own} cannot be reached ({cause.InnerException?.Message})");
        }
    }

    /// <summary>Races the addresses of a name, since a firewall may drop one family without a word.</summary>
    private ServiceConnection Open(PeerAddress to, CancellationToken stop)
    {
        IPAddress[] addresses = AddressesOf(to.Host);
        if (addresses is [var only])
            return Open(only, to, stop);
        IOException? refusal = null;
        try
        {
            return Race.First(addresses.Select(WayTo), stop, AttemptDelayMilliseconds);
        }
        catch (IOException) when (refusal is not null)
        {
            // That nobody listens says more than that this machine lacks a family.
            throw refusal;
        }

        Func<CancellationToken, ServiceConnection> WayTo(IPAddress address) =>
            token =>
            {
                try
                {
                    return Open(address, to, token);
                }
                catch (IOException cause) when (IsRefusal(cause))
                {
                    refusal = cause;
                    throw;
                }
            };
    }

    private ServiceConnection Open(IPAddress address, PeerAddress to, CancellationToken stop)
    {
        Socket socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        IPEndPoint end = new(address, to.Port);
        return new ServiceConnection(socket, to.ToString(), version).After(_ => BlockingStream.Guard(socket, end, Connect, stop));

        static int Connect(Socket socket, IPEndPoint end)
        {
            if (end.AddressFamily == AddressFamily.InterNetworkV6 && !Socket.OSSupportsIPv6)
                throw new SocketException((int)SocketError.AddressFamilyNotSupported);
            socket.Connect(end);
            return 0;
        }
    }
}
