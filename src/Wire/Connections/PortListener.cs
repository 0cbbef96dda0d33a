using System.Net;
using System.Net.Sockets;
using Gossip.Core;

namespace Gossip.Wire.Connections;

/// <summary>The one port of a process.</summary>
internal sealed class PortListener : IDisposable
{
    private readonly Socket _socket;

    /// <exception cref="InputException">The host is unknown, the port is taken, or the listener would be open to everybody.</exception>
    public PortListener(TransportOptions options)
    {
        IPAddress address = Available(Resolve(options.Host));
        RequireSafety(options, address);
        _socket = new(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            if (address.Equals(IPAddress.IPv6Any))
                _socket.DualMode = true;
            _socket.Bind(new IPEndPoint(address, options.Port));
            _socket.Listen(512);
        }
        catch (SocketException cause)
        {
            _socket.Dispose();
            throw options.Unavailable(cause);
        }
        Address = new(options.PublicHost ?? options.Host, ((IPEndPoint)_socket.LocalEndPoint!).Port);
        IsLoopback = IPAddress.IsLoopback(address);
    }

    public PeerAddress Address { get; }

    public bool IsLoopback { get; }

    /// <summary>The address <c>::</c> stands for both IP families, and so for IPv4 alone on a machine without IPv6.</summary>
    public static IPAddress Available(IPAddress address) =>
        address.Equals(IPAddress.IPv6Any) && !Socket.OSSupportsIPv6 ? IPAddress.Any : address;

    /// <summary>Hands on each connection, until the port is closed.</summary>
    public async Task Accept(Action<Socket> take)
    {
        while (!_socket.SafeHandle.IsClosed)
        {
            try
            {
                take(await _socket.AcceptAsync().ConfigureAwait(false));
            }
            catch (Exception cause) when (cause is SocketException or ObjectDisposedException)
            {
                await Task.Delay(50).ConfigureAwait(false);
            }
        }
    }

    public void Dispose() => _socket.Dispose();

    private static void RequireSafety(TransportOptions options, IPAddress address)
    {
        bool isOpen = options.Certificate is null && !options.Insecure && !IPAddress.IsLoopback(address);
        if (isOpen && string.IsNullOrEmpty(options.Secret))
            throw InputException.At(
                "host",
                $"{options.Host} without a certificate or a cluster secret",
                "one of these, or 'insecure', or a loopback address"
            );
        if ((address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any)) && options.PublicHost is null)
            throw InputException.At("host", options.Host, "a public host as well, at which peers reach this process");
        if (isOpen && options.Secret!.Trim().EnumerateRunes().Count() is var length and < SecretKey.LeastLength)
            throw InputException.At(
                "host",
                $"{options.Host} with a secret of {length} characters",
                $"a secret of at least {SecretKey.LeastLength}, such as from 'gossip secret', or a loopback address"
            );
    }

    private static IPAddress Resolve(string host)
    {
        if (IPAddress.TryParse(host, out IPAddress? address))
            return address;
        try
        {
            return Dns.GetHostAddresses(host).OrderBy(each => each.AddressFamily == AddressFamily.InterNetwork ? 0 : 1).First();
        }
        catch (Exception cause) when (cause is SocketException or InvalidOperationException or ArgumentException)
        {
            throw InputException.At("host", $"'{host}', which has no address", "an address or a name of this machine");
        }
    }
}
