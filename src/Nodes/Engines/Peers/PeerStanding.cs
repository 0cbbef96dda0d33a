using System.Text;
using System.Text.Json;
using Gossip.Core;
using Gossip.Core.Texts;

namespace Gossip.Nodes.Engines.Peers;

/// <summary>What a peer says of itself.</summary>
/// <param name="Name">Its name in notices.</param>
/// <param name="Since">When it started, in milliseconds of its machine's clock. Of peers with equal clocks, the oldest founds the model.</param>
/// <param name="Phase">Where it is in its life.</param>
/// <param name="Lineage">The <paramref name="Since"/> of the peer whose initial weights its model comes from. Only equal lineages mix.</param>
/// <param name="Clock">The common count of steps, as it has it.</param>
/// <param name="IsBroken">Whether its weights are not finite.</param>
internal sealed record PeerStanding(string Name, long Since, PeerPhase Phase, long Lineage, double Clock, bool IsBroken)
{
    private const int MostBytes = 4096;

    /// <summary>The steps of its own loop.</summary>
    public long Steps { get; init; }

    /// <summary>How long they take.</summary>
    public float StepSeconds { get; init; }

    /// <summary>Its number among the peers, from 0; null until its loop begins.</summary>
    public int? Index { get; init; }

    /// <summary>A fingerprint of its first gradients; empty for none.</summary>
    public string Gradients { get; init; } = "";

    /// <summary>A hash of what has changed in the part of its model that never travels; empty for nothing.</summary>
    public string Unshared { get; init; } = "";

    /// <summary>The hash of the final mean that it has; empty before.</summary>
    public string Mean { get; init; } = "";

    /// <summary>Whether all peers that it waits for have the same mean.</summary>
    public bool Agrees { get; init; }

    /// <summary>Reads what <see cref="ToBytes"/> wrote; null for other bytes.</summary>
    public static PeerStanding? Parse(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return bytes.Length <= MostBytes && JsonSerializer.Deserialize<PeerStanding>(bytes) is { Name: { } name } read
                ? read with
                {
                    Name = ControlCharacters.Show(name),
                }
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Whether it has the common weights, and can give them to others.</summary>
    public bool HasModel() => Phase is >= PeerPhase.Ready and < PeerPhase.Left && !IsBroken;

    /// <summary>Whether its loop has begun, and it is not yet frozen for the final mean.</summary>
    public bool IsInRun() => Index is not null && Phase < PeerPhase.Frozen;

    /// <summary>JSON in ASCII, filled up with blanks to a multiple of 8 bytes.</summary>
    public byte[] ToBytes()
    {
        string json = JsonSerializer.Serialize(this);
        return Encoding.ASCII.GetBytes(json.PadRight((json.Length + 7) & -8));
    }
}
