using System.Net;
using System.Net.Sockets;

namespace Gossip.Hosting.Launch;

/// <summary>
/// A free port of this machine, known before the process is started that is to listen on it. As long as it is bound here and not listened on, Linux lets
/// that process have it and gives it to nobody else; elsewhere it is free for a moment.
/// </summary>
internal sealed class ReservedPort : IDisposable
{
    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public ReservedPort()
    {
        _socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        Number = ((IPEndPoint)_socket.LocalEndPoint!).Port;
        if (!OperatingSystem.IsLinux()) _socket.Dispose();
    }

    public int Number { get; }

    public void Dispose() => _socket.Dispose();
}
