using System.Globalization;

namespace Gossip.Nodes.Peers;

/// <summary>Where a peer stands.</summary>
/// <param name="Phase">Where it is in its life.</param>
/// <param name="Steps">The common count of steps.</param>
/// <param name="Members">The names of all present peers, its own first.</param>
/// <param name="BytesSent">All bytes that it has sent to other peers.</param>
/// <param name="Every">The achieved H; infinite before the first exchange.</param>
internal sealed record PeerProgress(PeerPhase Phase, double Steps, IReadOnlyList<string> Members, long BytesSent, double Every)
{
    /// <summary>The steps of its own loop.</summary>
    public long OwnSteps { get; init; }

    /// <summary>Whether its weights are not finite.</summary>
    public bool IsBroken { get; init; }

    /// <summary>The same in words, for a peer that waits for so many at the start.</summary>
    public string Describe(int peers) =>
        Phase switch
        {
            PeerPhase.Waiting or PeerPhase.Ready => $"waits for {peers} peers, of which {Members.Count} are there",
            PeerPhase.Adopting => "copies the common model",
            PeerPhase.Training => $"trains at {Counts()}",
            PeerPhase.Finished => $"waits for the other loops to end, at {Counts()}",
            _ => "takes the final mean",
        };

    private string Counts() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"step {Steps:0} with {Members.Count} peers, H = {(double.IsFinite(Every) ? Every.ToString("0.#", CultureInfo.InvariantCulture) : "none")}, {BytesSent / 1e6:0.#} MB sent"
        );
}
