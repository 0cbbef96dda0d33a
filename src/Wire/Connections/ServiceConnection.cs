using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Gossip.Wire.Connections;

/// <summary>A TCP connection with the TLS that has been put over it, and what is known of its far end. All its calls block.</summary>
/// <param name="socket">The connected socket.</param>
/// <param name="remote">The socket's far end, for people.</param>
/// <param name="version">The version of the protocol.</param>
internal sealed class ServiceConnection(Socket socket, string remote, ushort version) : IDisposable
{
    public Stream Stream { get; private set; } = new BlockingStream(socket);

    public string Remote => Peer.Host is null || Peer.IsVisitor ? remote : Peer.ToString();

    /// <summary>The process at the far end, once it has been called or has said who it is.</summary>
    public PeerAddress Peer { get; set; }

    /// <summary>The machine that has dialled this process's port; null where this process has dialled.</summary>
    public IPAddress? Origin { get; init; }

    /// <summary>Whether only the user of the caller protects the port that it has dialled.</summary>
    public bool NeedsOwnUser { get; init; }

    /// <summary>Whether that caller is of another user.</summary>
    public bool IsOfOtherUser => NeedsOwnUser && !Core.LocalCaller.IsAdmitted(socket);

    /// <summary>Whether the far end may do no more than relay.</summary>
    public bool IsOfRelay { get; set; }

    /// <summary>The relay that carries the bytes; null where the socket leads to <see cref="Peer"/> itself.</summary>
    public PeerAddress? Via { get; private set; }

    /// <summary>The names that the far end's certificate or listed key proves; null with a secret alone.</summary>
    public string[]? Names { get; private set; }

    /// <summary>The hash of that certificate.</summary>
    public string? Thumbprint { get; private set; }

    /// <summary>Whether the present <see cref="Peer"/> has passed TLS, as far as this process demands it.</summary>
    public bool IsSecured { get; private set; }

    public string Service { get; set; } = "";

    public bool IsRelayedLane => Service == Connections.Service.Lane && Via is not null;

    /// <summary>What the far end has said in its welcome.</summary>
    public string Reply { get; set; } = "";

    public bool IsClosed => socket.SafeHandle.IsClosed;

    /// <summary>Whether bytes have arrived that were not read yet.</summary>
    public bool HasMore => socket.Available > 0;

    /// <summary>Whether the first byte that arrives begins a greeting without TLS.</summary>
    public bool BeginsPlainly(CancellationToken stop)
    {
        byte[] first = new byte[1];
        int count = BlockingStream.Guard(socket, first, static (from, bytes) => from.Receive(bytes, SocketFlags.Peek), stop);
        return count == 1 && first[0] == HandshakeFrame.FirstByte;
    }

    /// <exception cref="WireException">Either end refuses the other.</exception>
    public void Secure(MutualTls[] layers, bool dials, CancellationToken stop)
    {
        foreach (MutualTls layer in layers)
        {
            SslStream tls = layer.Over(new CoalescingStream(Stream), dials, stop).GetAwaiter().GetResult();
            Stream = tls;
            if (layer.IsOfSecret)
                continue;
            using X509Certificate2 shown = new(tls.RemoteCertificate!);
            (Names, Thumbprint) = (layer.NamesOf(shown), shown.Thumbprint);
        }
        IsSecured = true;
    }

    /// <summary>From now on, the far end relays this connection to another process, which has yet to pass TLS.</summary>
    public ServiceConnection LeadOn(PeerAddress to)
    {
        (IsSecured, IsOfRelay) = (false, false);
        (Via, Peer) = (Peer, to);
        return this;
    }

    /// <summary>Takes a step in making the connection, and disposes of the connection if that step fails.</summary>
    public ServiceConnection After(Action<ServiceConnection> step)
    {
        try
        {
            step(this);
            return this;
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public void Say(GreetingType type, string text, CancellationToken stop = default) =>
        HandshakeFrame.WriteAsync(Stream, type, Encoding.UTF8.GetBytes(text), version, stop).GetAwaiter().GetResult();

    /// <param name="type">The type that has to come.</param>
    /// <param name="stop">Ends the waiting, and the connection.</param>
    /// <exception cref="WireException">The far end refuses, or says something else.</exception>
    public string Hear(GreetingType type, CancellationToken stop) =>
        Encoding.UTF8.GetString(Handshake.Expect(Stream, type, version, stop).GetAwaiter().GetResult());

    /// <summary>Accepts the far end's request.</summary>
    public void Welcome(string reply = "") => Say(GreetingType.Welcome, reply);

    public void Refuse(WireException why, CancellationToken stop) =>
        Handshake.RefuseAsync(Stream, why, version, TimeProvider.System, stop).GetAwaiter().GetResult();

    /// <summary>Closes the socket from any thread. Whoever reads or writes fails, and disposes of the rest.</summary>
    public void Cut() => socket.Dispose();

    public void Dispose()
    {
        Cut();
        Stream.Dispose();
    }

    /// <summary>Whether an exception says no more than that a connection was refused, broke or took too long.</summary>
    public static bool IsFailure(Exception cause) =>
        cause
            is WireException
                or IOException
                or SocketException
                or OperationCanceledException
                or ObjectDisposedException
                or System.Security.Authentication.AuthenticationException;
}
