using System.Net;
using System.Text;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Cluster.Connections;

/// <summary>The way through an HTTP proxy: a tunnel by CONNECT, in which the proxy sees only TLS.</summary>
internal static class HttpProxy
{
    private const int LongestAnswer = 16 << 10;

    /// <summary>The proxy of <c>HTTPS_PROXY</c>, with the exceptions of <c>NO_PROXY</c>; null where that variable is not set.</summary>
    public static IWebProxy? OfEnvironment() =>
        (Environment.GetEnvironmentVariable("https_proxy") ?? Environment.GetEnvironmentVariable("HTTPS_PROXY")) is { Length: > 0 }
            ? HttpClient.DefaultProxy
            : null;

    /// <summary>The proxy's own address for a destination; null where the destination is dialled without it, as this machine is.</summary>
    public static Uri? For(IWebProxy? proxy, PeerAddress to) =>
        proxy is not null
        && Uri.TryCreate($"https://{to}", UriKind.Absolute, out Uri? target)
        && !target.IsLoopback
        && !proxy.IsBypassed(target)
            ? proxy.GetProxy(target)
            : null;

    /// <summary>Turns a connection to the proxy into one to the destination.</summary>
    /// <exception cref="WireException">The proxy refuses.</exception>
    public static void Tunnel(ServiceConnection line, IWebProxy proxy, Uri own, PeerAddress to, CancellationToken stop)
    {
        if (own.Scheme != Uri.UriSchemeHttp)
            throw new WireException(RefusalCause.Proxy, $"HTTPS_PROXY: found a proxy that speaks {own.Scheme}, expected http://host:port");
        string login = proxy.Credentials?.GetCredential(own, "Basic") is { UserName.Length: > 0 } user
            ? $"Proxy-Authorization: Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes($"{user.UserName}:{user.Password}"))}\r\n"
            : "";
        byte[] request = Encoding.UTF8.GetBytes($"CONNECT {to} HTTP/1.1\r\nHost: {to}\r\n{login}\r\n");
        line.Stream.WriteAsync(request, stop).AsTask().GetAwaiter().GetResult();
        string status = Head(line.Stream, stop).Split('\r')[0];
        if (status.Split(' ') is not [_, ['2', _, _], ..])
            throw new WireException(
                RefusalCause.Proxy,
                $"the proxy {own.Host}:{own.Port} answers '{PeerText.Text(Encoding.UTF8.GetBytes(status))}'"
            );
    }

    /// <summary>Reads byte by byte, since all that follows the empty line belongs to the destination.</summary>
    private static string Head(Stream stream, CancellationToken stop)
    {
        byte[] head = new byte[LongestAnswer];
        for (int length = 1; length <= head.Length; length++)
        {
            stream.ReadExactlyAsync(head.AsMemory(length - 1, 1), stop).AsTask().GetAwaiter().GetResult();
            if (head.AsSpan(0, length).EndsWith("\r\n\r\n"u8))
                return Encoding.UTF8.GetString(head, 0, length);
        }
        throw new IOException("the proxy's answer is too long");
    }
}
