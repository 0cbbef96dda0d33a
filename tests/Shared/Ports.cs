using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Gossip.Tests;

/// <summary>Ports that a test must know before anybody listens at them.</summary>
internal static class Ports
{
    private static readonly ConcurrentBag<Socket> s_held = [];

    /// <summary>A free port. It stays bound without listening, so Linux gives it only to whoever asks for it by its number.</summary>
    public static int Reserve()
    {
        Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        int port = ((IPEndPoint)socket.LocalEndPoint!).Port;
        if (OperatingSystem.IsLinux())
            s_held.Add(socket);
        else
            socket.Dispose();
        return port;
    }
}
