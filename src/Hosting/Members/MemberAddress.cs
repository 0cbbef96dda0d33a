using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Gossip.Core;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire;

namespace Gossip.Hosting.Members;

/// <summary>Where a process listens, and whom it contacts first.</summary>
/// <param name="Seeds">The members to contact first.</param>
/// <param name="Host">The address to listen on.</param>
/// <param name="PublicHost">The address at which others reach the process; null for <paramref name="Host"/>.</param>
/// <param name="Port">The one port; 0 for any.</param>
internal sealed record MemberAddress(IReadOnlyList<PeerAddress> Seeds, string Host, string? PublicHost, int Port)
{
    /// <summary>Whether the process listens on nothing.</summary>
    public bool IsOutboundOnly { get; private init; }

    /// <summary>The address of a process that listens on nothing. Its seeds keep their names, which only a proxy may be able to resolve.</summary>
    /// <param name="seeds">The members to contact first.</param>
    /// <param name="listening">The place of an option that only a listening process has; null if none was given.</param>
    public static MemberAddress OutboundOnly(IReadOnlyList<PeerAddress> seeds, string? listening) =>
        seeds.Count == 0
            ? throw InputException.At("seeds", "nothing", "a member that listens, through which an outbound-only process joins")
        : listening is not null ? throw InputException.At(listening, "a place to listen for an outbound-only process", "one of the two")
        : new(seeds, "127.0.0.1", null, 0) { IsOutboundOnly = true };

    /// <summary>
    /// The address of a member, with defaults for all that it has not given. Akka knows a member under one address only, so all names are
    /// resolved: every member then calls each member by the same numbers.
    /// </summary>
    public static MemberAddress Of(
        IReadOnlyList<PeerAddress> seeds,
        string? host,
        string? publicHost,
        int port,
        string place = "the invitation's seeds"
    )
    {
        (IPAddress Address, int Port)[] found = [.. seeds.SelectMany(seed => Resolve(seed.Host).Select(address => (address, seed.Port)))];
        if (found.Length == 0)
            throw InputException.At(
                place,
                $"'{seeds[0].Host}', which this machine cannot resolve",
                "a name that it knows, or an address; behind a proxy, add --outbound-only"
            );
        IPAddress? ownSeed = found.FirstOrDefault(seed => seed.Port == port && IsOfThisMachine(seed.Address)).Address;
        IPAddress? outer = publicHost is null ? null : Resolve(publicHost).FirstOrDefault();
        if (publicHost is not null && outer is null)
            throw InputException.At(
                "--public-host",
                $"'{publicHost}', which this machine cannot resolve",
                "a name that it knows, or an address"
            );
        string local = (ownSeed ?? AddressTowards(found[0].Address, found[0].Port)).ToString();
        bool listensEverywhere = host is "0.0.0.0" or "::";
        return new(
            [.. found.Select(seed => new PeerAddress(seed.Address.ToString(), seed.Port))],
            host is null ? local : Resolve(host).FirstOrDefault()?.ToString() ?? host,
            outer?.ToString() ?? (listensEverywhere ? local : null),
            port
        );
    }

    /// <summary>
    /// The address at which other machines may reach this one: towards the first seed, or else of the card with a gateway.
    /// </summary>
    public static string OfThisMachine(IReadOnlyList<PeerAddress> seeds)
    {
        // On some systems, a machine's own name stands for loopback.
        if (
            seeds is [var seed, ..]
            && Resolve(seed.Host) is [var first, ..]
            && (!IPAddress.IsLoopback(first) || IsLoopbackByName(seed.Host))
        )
            return $"{AddressTowards(first, seed.Port)}";
        IEnumerable<IPAddress> own =
            from card in NetworkInterface.GetAllNetworkInterfaces()
            where card.OperationalStatus == OperationalStatus.Up
            orderby card.GetIPProperties().GatewayAddresses.Count descending
            from each in card.GetIPProperties().UnicastAddresses
            where each.Address.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(each.Address)
            select each.Address;
        return $"{own.FirstOrDefault() ?? IPAddress.Loopback}";

        static bool IsLoopbackByName(string host) => host == "localhost" || IPAddress.TryParse(host, out _);
    }

    /// <summary>The options of a process at this address, before it has nodes.</summary>
    public HostOptions OptionsOf(string name, ClusterSecurity security) =>
        new()
        {
            Name = name,
            Nodes = [],
            Seeds = Seeds,
            Host = Host,
            PublicHost = PublicHost,
            Port = Port,
            OutboundOnly = IsOutboundOnly,
            Secret = security.Secret,
            SecondSecret = security.SecondSecret,
            Certificate = security.Certificate,
        };

    /// <summary>The addresses of a name; only those of IPv4 where it has some.</summary>
    private static IPAddress[] Resolve(string name)
    {
        try
        {
            IPAddress[] all = IPAddress.TryParse(name, out IPAddress? literal) ? [literal] : Dns.GetHostAddresses(name);
            return all.Where(address => address.AddressFamily == AddressFamily.InterNetwork).ToArray() is [_, ..] older ? older : all;
        }
        catch (SocketException)
        {
            return [];
        }
    }

    private static bool IsOfThisMachine(IPAddress address) =>
        IPAddress.IsLoopback(address)
        || NetworkInterface
            .GetAllNetworkInterfaces()
            .Any(card => card.GetIPProperties().UnicastAddresses.Any(own => own.Address.Equals(address)));

    /// <summary>The local address of the route to a seed. Connecting a datagram socket sends nothing.</summary>
    private static IPAddress AddressTowards(IPAddress seed, int port)
    {
        using Socket socket = new(seed.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            socket.Connect(seed, port);
            return ((IPEndPoint)socket.LocalEndPoint!).Address;
        }
        catch (SocketException)
        {
            throw InputException.At(
                "the invitation's seeds",
                $"{seed}, to which this machine has no route",
                "a seed that it can reach; behind a proxy, add --outbound-only"
            );
        }
    }
}
