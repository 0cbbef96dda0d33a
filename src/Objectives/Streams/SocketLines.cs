using System.Net;
using System.Net.Sockets;
using System.Text;
using Gossip.Core;

namespace Gossip.Objectives.Streams;

/// <summary>
/// The lines that the first who connects to a port of this machine sends; answers go back the same way. Who says nothing, or asks for a page
/// as browsers do for any site, is not the first. Nor is another user of the machine.
/// </summary>
internal sealed class SocketLines : LineSource
{
    private static readonly byte[][] s_browsers = [[.. "GET "u8], [.. "POST"u8], [.. "HEAD"u8], [.. "OPTI"u8]];
    private readonly TcpListener _listener;
    private volatile StreamWriter? _answers;

    /// <summary>Listens on the loopback interface; port 0 takes a free one.</summary>
    public SocketLines(int port, Action<string>? told = null)
    {
        _listener = new(IPAddress.Loopback, port);
        try
        {
            _listener.Start();
        }
        catch (SocketException error)
        {
            throw InputException.At($"port {port}", error.Message, "a free port");
        }
        Port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        Pump(() =>
        {
            Socket socket = _listener.AcceptSocket();
            for (; !IsAdmitted(socket, told) || !HasLines(socket); socket = _listener.AcceptSocket()) socket.Dispose();
            NetworkStream stream = new(socket, ownsSocket: true);
            _answers = new(stream, new UTF8Encoding(false)) { NewLine = "\n", AutoFlush = true };
            return InputFile.OpenText(stream, Name);
        });
    }

    /// <summary>The port.</summary>
    public int Port { get; }

    /// <inheritdoc/>
    public override string Name => $"port {Port}";

    /// <summary>One line back; nobody minds if the other has gone.</summary>
    public override void Answer(string line)
    {
        try
        {
            _answers?.WriteLine(line);
        }
        catch (IOException)
        {
            _answers = null;
        }
    }

    private bool IsAdmitted(Socket socket, Action<string>? told)
    {
        if (LocalCaller.IsAdmitted(socket)) return true;
        told?.Invoke($"{Name} {LocalCaller.Rule}, and has refused a caller of another user, or one that did not wait for an answer");
        return false;
    }

    private static bool HasLines(Socket socket)
    {
        byte[] first = new byte[4];
        try
        {
            return socket.Receive(first, SocketFlags.Peek) > 0 && !s_browsers.Any(first.SequenceEqual);
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        _listener.Stop();
        try
        {
            _answers?.Dispose();
        }
        catch (IOException)
        {
            // the other side has gone
        }
        base.Dispose(disposing);
    }
}
