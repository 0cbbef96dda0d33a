using System.Net;
using Gossip.Wire;

namespace Gossip.Hosting.Monitoring;

/// <summary>The DNS of a cluster, which gives the old address of a pod for a while after its restart.</summary>
internal static class DnsCache
{
    /// <summary>Longer than the 30 s for which the DNS of Kubernetes keeps an answer.</summary>
    public static TimeSpan Lifetime { get; } = TimeSpan.FromSeconds(35);

    /// <summary>Whether an address has a name that the DNS resolves.</summary>
    public static bool MayHold(PeerAddress address) => address.Host != "localhost" && !IPAddress.TryParse(address.Host, out _);
}
