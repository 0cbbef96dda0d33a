using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Cluster.Connections;

/// <summary>Makes TCP connections to processes that listen: directly, or through the proxy.</summary>
internal sealed class Connector(IWebProxy? proxy, ushort version)
{
    private readonly ConcurrentDictionary<PeerAddress, PeerAddress> _aliases = [];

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
            HttpProxy.For(proxy, named) is null ? Directly(stop)
            : PrefersProxy ? Race.First([ThroughProxy, Directly], stop)
            : Race.First([Directly, ThroughProxy], stop);
        connection.Peer = to;
        return connection;

        ServiceConnection Directly(CancellationToken token) => Open(named, token);

        ServiceConnection ThroughProxy(CancellationToken token)
        {
            Uri own = HttpProxy.For(proxy, named)!;
            return OpenProxy(own, token).After(tunnel => HttpProxy.Tunnel(tunnel, proxy!, own, named, token));
        }
    }

    private ServiceConnection OpenProxy(Uri own, CancellationToken stop)
    {
        try
        {
            return Open(new(own.IdnHost, own.Port), stop);
        }
        catch (IOException cause)
        {
            throw new WireException(
                RefusalCause.Proxy,
                $"the proxy {own.Host}:{own.Port} cannot be reached ({cause.InnerException?.Message})"
            );
        }
    }

    private ServiceConnection Open(PeerAddress to, CancellationToken stop)
    {
        Socket socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        return new ServiceConnection(socket, to.ToString(), version).After(_ => BlockingStream.Guard(socket, to, Connect, stop));

        static int Connect(Socket socket, PeerAddress to)
        {
            socket.Connect(to.Host, to.Port);
            return 0;
        }
    }
}
