using System.Security.Cryptography;
using System.Text;

namespace Gossip.Wire;

/// <summary>
/// The addresses of processes that listen on nothing. A member's follows from its name, so nobody needs a directory to find it.
/// They have the port 1, since Akka demands a port.
/// </summary>
internal static class HiddenAddress
{
    private const string Member = ".relayed";
    private const string Visitor = ".visitor";
    private const int LongestLabel = 40;

    /// <summary>The address of a member that is called through relays. A name that is no plain label of a host is told apart by its hash.</summary>
    public static PeerAddress OfMember(string name)
    {
        string lower = name.ToLowerInvariant();
        string label = string.Concat(lower.Where(c => char.IsAsciiLetterOrDigit(c) || c == '-').Take(LongestLabel)).Trim('-');
        string hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(lower)).AsSpan(0, 8));
        return new(label == lower ? label + Member : $"{(label.Length > 0 ? label : "x")}.{hash}{Member}", 1);
    }

    /// <summary>A new address for a process that only asks, and that nobody calls.</summary>
    public static PeerAddress OfVisitor() => new(RandomNumberGenerator.GetHexString(16, lowercase: true) + Visitor, 1);

    extension(PeerAddress address)
    {
        /// <summary>Whether this is a member that only dials out.</summary>
        public bool IsHidden => address.Port == 1 && address.Host.EndsWith(Member, StringComparison.Ordinal);

        public bool IsVisitor => address.Port == 1 && address.Host.EndsWith(Visitor, StringComparison.Ordinal);

        /// <summary>Whether a process has a port there.</summary>
        public bool Listens => !address.IsHidden && !address.IsVisitor;
    }
}
