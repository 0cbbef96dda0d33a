using System.Text;
using System.Text.Json;
using Gossip.Core.Texts;

namespace Gossip.Peers;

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

    /// <summary>A fingerprint of the inputs of its first step; empty for none.</summary>
    public string Inputs { get; init; } = "";

    /// <summary>Its learning rate; null where the loop tells none.</summary>
    public double? Rate { get; init; }

    /// <summary>A hash of what has changed in the part of its model that never travels; empty for nothing.</summary>
    public string Unshared { get; init; } = "";

    /// <summary>Whether it only follows its partners in exchanges, because its weights would set them back.</summary>
    public bool Follows { get; init; }

    /// <summary>The final mean that it has, or works on.</summary>
    public MeanStanding Mean { get; init; } = MeanStanding.None;

    /// <summary>Whether its loop has the mean, and all peers that it waits for have the same one.</summary>
    public bool Agrees { get; init; }

    /// <summary>Reads what <see cref="ToBytes"/> wrote; null for other bytes.</summary>
    public static PeerStanding? Parse(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return
                bytes.Length <= MostBytes && JsonSerializer.Deserialize<PeerStanding>(bytes) is { Name: { } name, Mean.Hash: not null } read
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

    /// <summary>Whether its loop has ended, and its weights still keep its data in the model of a loop with so many steps.</summary>
    public bool Anchors(long steps) => Phase == PeerPhase.Finished && Ending.WeightOf(Steps, steps) == 1;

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

/// <summary>What a peer says of a final mean.</summary>
/// <param name="Group">The <see cref="MeanGroup.Id"/> of its peers; 0 for none.</param>
/// <param name="Contributors">How many peers' weights are in it.</param>
/// <param name="Hash">The hash of its numbers; empty until the peer has all of them.</param>
/// <param name="IsApplied">Whether a mean has replaced the weights of the peer's loop.</param>
internal sealed record MeanStanding(long Group, int Contributors, string Hash = "", bool IsApplied = false)
{
    public static MeanStanding None { get; } = new(0, 0);
}
