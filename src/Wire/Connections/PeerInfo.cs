using Gossip.Core;

namespace Gossip.Wire.Connections;

/// <summary>What a process tells any holder of the secret or of a certificate.</summary>
/// <param name="Instance">What tells this start of the process from all others.</param>
/// <param name="Address">The address that it goes by.</param>
/// <param name="Digest">The digest of its experiment, in hexadecimal digits.</param>
/// <param name="Entries">Whom a visitor asks: the process itself, or the members that a mere relay knows.</param>
/// <param name="Relays">Other members that listen.</param>
internal sealed record PeerInfo(
    string Instance,
    PeerAddress Address,
    string Digest,
    IReadOnlyList<PeerAddress> Entries,
    IReadOnlyList<PeerAddress> Relays
)
{
    public override string ToString() => $"{Instance} {Address} {Digest} {string.Join(',', Entries)} {string.Join(',', Relays)}";

    /// <exception cref="WireException">The text is none.</exception>
    public static PeerInfo Parse(string text) =>
        text.Split(' ') is [var instance, var address, { Length: 64 } digest, var entries, var relays] && digest.All(char.IsAsciiHexDigit)
            ? new(instance, AddressOf(address), digest, All(entries), All(relays))
            : throw WireException.Format("an answer that tells no address");

    /// <summary>An address that another process has sent.</summary>
    /// <exception cref="WireException">The text is none.</exception>
    public static PeerAddress AddressOf(string text)
    {
        try
        {
            return PeerAddress.Parse(text, "an address");
        }
        catch (InputException)
        {
            throw WireException.Format("an address that is invalid");
        }
    }

    private static PeerAddress[] All(string text) => [.. text.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(AddressOf)];
}
