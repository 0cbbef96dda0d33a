using System.Globalization;
using System.Net;
using Gossip.Core;

namespace Gossip.Wire;

/// <summary>Where a process is reached by its peers: a host name or address, and a port. The one place where addresses are read and written.</summary>
/// <param name="Host">Host name, IPv4 or IPv6 address, in any of its spellings.</param>
/// <param name="Port">1 to 65535; 0 only before a listener has chosen one.</param>
internal readonly record struct PeerAddress(string Host, int Port) : IComparable<PeerAddress>
{
    /// <summary>Host name, IPv4 or IPv6 address, without brackets; an IPv6 address in its usual spelling.</summary>
    public string Host { get; init; } = Literal(Host)?.ToString() ?? Host;

    /// <summary>Order by host (ordinal), then port: both ends of a pair agree on who is the lower.</summary>
    public int CompareTo(PeerAddress other)
    {
        int hosts = string.CompareOrdinal(Host, other.Host);
        return hosts != 0 ? hosts : Port.CompareTo(other.Port);
    }

    /// <summary>Reads "host:port", "[::1]:port"; port 0 only where any will do.</summary>
    /// <exception cref="InputException">The text is not of this form; <paramref name="place"/> names where it stood.</exception>
    public static PeerAddress Parse(string text, string place, bool anyPort = false)
    {
        int colon = text.LastIndexOf(':');
        string host = text[..Math.Max(colon, 0)];
        if (host.Contains(':') && host[0] != '[') throw InputException.At(place, $"'{text}'", "host:port, with an IPv6 address in brackets, such as [::1]:4053");
        if (host.Length == 0 || text[^1] == ']') throw InputException.At(place, $"'{text}'", "host:port");
        if (!int.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out int port) || port > 65535 || (port == 0 && !anyPort))
            throw InputException.At(place, $"'{text}'", $"host:port with a port from {(anyPort ? 0 : 1)} to 65535");
        return new(ParseHost(host, place), port);
    }

    /// <summary>Reads addresses with commas between them.</summary>
    /// <exception cref="InputException">One of them is none.</exception>
    public static IReadOnlyList<PeerAddress> ParseAll(string text, string place) =>
        [.. text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(one => Parse(one, place))];

    /// <summary>Reads a host name, an IPv4 or an IPv6 address, the last with or without brackets.</summary>
    /// <exception cref="InputException">The text is none; <paramref name="place"/> names where it stood.</exception>
    public static string ParseHost(string text, string place)
    {
        if (text.Contains('%')) throw InputException.At(place, $"'{text}', whose zone is valid on one machine only", "an address or a name that other machines can use");
        if (Literal(text) is { } address) return address.ToString();
        bool isName = Uri.CheckHostName(text) == UriHostNameType.Dns && !text.All(c => char.IsAsciiDigit(c) || c == '.');
        return isName ? text : throw InputException.At(place, $"'{text}'", "a host name or an address, without a port");
    }

    /// <summary>"host:port", with brackets around an IPv6 address.</summary>
    public override string ToString() => Host is null ? "nowhere" : $"{Bracketed}:{Port}";

    /// <summary>The host, with brackets around an IPv6 address.</summary>
    internal string Bracketed => Host.Contains(':') ? $"[{Host}]" : Host;

    /// <summary>An address that is written as numbers; null for a name.</summary>
    private static IPAddress? Literal(string host)
    {
        bool isBracketed = host is ['[', .., ']'];
        string bare = isBracketed ? host[1..^1] : host;
        return (bare.Contains(':') ? !bare.Contains(']') : !isBracketed && bare.Count(c => c == '.') == 3) && IPAddress.TryParse(bare, out IPAddress? address) ? address : null;
    }
}
