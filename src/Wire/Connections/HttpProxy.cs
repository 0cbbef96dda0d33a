using System.Net;
using System.Text;

namespace Gossip.Wire.Connections;

/// <summary>The way through an HTTP proxy: a tunnel by CONNECT, in which the proxy sees only TLS. Its settings mean what they mean to curl.</summary>
internal sealed class HttpProxy
{
    private const int LongestAnswer = 16 << 10;

    private readonly Uri? _address;
    private readonly string? _login;
    private readonly string _exceptions;

    /// <param name="url">The value of <c>HTTPS_PROXY</c>: <c>[http://][user:password@]host:port</c>.</param>
    /// <param name="exceptions">The value of <c>NO_PROXY</c>.</param>
    public HttpProxy(string url, string exceptions)
    {
        (string scheme, string rest) = url.Trim().Split("://", 2) is [var given, var after] ? (given, after) : ("http", url.Trim());
        // The login is cut off first, since a URI cannot hold the backslash of DOMAIN\user.
        int at = rest.LastIndexOf('@');
        string[] login = rest[..Math.Max(at, 0)].Split(':', 2);
        _login = login[0].Length == 0 ? null : Uri.UnescapeDataString($"{login[0]}:{login.ElementAtOrDefault(1)}");
        _address = Uri.TryCreate($"{scheme}://{rest[(at + 1)..]}", UriKind.Absolute, out Uri? parsed) ? parsed : null;
        _exceptions = exceptions;
    }

    /// <summary>Where the proxy listens.</summary>
    /// <exception cref="WireException">The setting names no HTTP proxy.</exception>
    public PeerAddress Address =>
        _address?.Scheme == Uri.UriSchemeHttp
            ? new(_address.IdnHost, _address.Port)
            : throw new WireException(
                RefusalCause.Proxy,
                $"HTTPS_PROXY: found {(_address is null ? "no address" : $"a proxy that speaks {_address.Scheme}")}, expected http://host:port"
            );

    /// <summary>The proxy of <c>HTTPS_PROXY</c>, with the exceptions of <c>NO_PROXY</c>; null where that variable is not set.</summary>
    public static HttpProxy? OfEnvironment() => Variable("https_proxy") is { } url ? new(url, Variable("no_proxy") ?? "") : null;

    /// <summary>Whether a host is dialled through the proxy. This machine never is.</summary>
    public bool Serves(string host)
    {
        string[] exceptions = _exceptions.Split([',', ' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
        bool isExempt = IPAddress.TryParse(host, out IPAddress? address)
            ? IPAddress.IsLoopback(address) || exceptions.Any(network => IsIn(address, network))
            : host.Equals("localhost", StringComparison.OrdinalIgnoreCase) || exceptions.Any(domain => IsIn(host, domain));
        return !isExempt && _exceptions != "*";
    }

    /// <summary>Turns a connection to the proxy into one to the destination.</summary>
    /// <exception cref="WireException">The proxy refuses.</exception>
    public void Tunnel(ServiceConnection line, PeerAddress to, CancellationToken stop)
    {
        string login = _login is null ? "" : $"Proxy-Authorization: Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes(_login))}\r\n";
        byte[] request = Encoding.UTF8.GetBytes($"CONNECT {to} HTTP/1.1\r\nHost: {to}\r\n{login}\r\n");
        line.Stream.WriteAsync(request, stop).AsTask().GetAwaiter().GetResult();
        string status = Head(line.Stream, stop).Split('\r')[0];
        if (status.Split(' ') is not [_, ['2', _, _], ..])
            throw new WireException(RefusalCause.Proxy, $"the proxy {Address} answers '{PeerText.Text(Encoding.UTF8.GetBytes(status))}'");
    }

    /// <summary>A variable in small letters, or else in capitals. An empty one is not set.</summary>
    private static string? Variable(string name) =>
        ((string[])[name, name.ToUpperInvariant()])
            .Select(Environment.GetEnvironmentVariable)
            .FirstOrDefault(value => !string.IsNullOrEmpty(value));

    /// <summary>Whether a name is a domain or lies in it. Dots at the ends do not count.</summary>
    private static bool IsIn(string host, string domain) =>
        $".{host.TrimEnd('.')}".EndsWith($".{domain.Trim('.')}", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether an address is the one given, or lies in a network such as 10.0.0.0/8.</summary>
    private static bool IsIn(IPAddress address, string network) =>
        IPNetwork.TryParse(network, out IPNetwork range) ? range.Contains(address) : new PeerAddress(network, 0).Host == address.ToString();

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
