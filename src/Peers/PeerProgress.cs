using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Peers;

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

    /// <summary>Its number among the peers.</summary>
    public int Index { get; init; }

    /// <summary>Whether its weights are not finite.</summary>
    public bool IsBroken { get; init; }

    /// <summary>Where a node stands that has sent so many bytes.</summary>
    public static PeerProgress Of(PeerNode node, long bytesSent) =>
        new(node.Phase, node.Clock, [.. node.Members], bytesSent, node.Every)
        {
            OwnSteps = node.Steps,
            Index = node.Index ?? 0,
            IsBroken = node.IsBroken,
        };

    /// <summary>The report of a process, completed by its peers, which wait for so many at the start.</summary>
    public static ProcessReport Describe(ProcessReport report, IReadOnlyList<PeerProgress> own, int peers) =>
        report with
        {
            IsPeer = true,
            Peers = [.. own.Select(peer => peer.ReportOf(peers))],
            AllNodes = 0,
            Members = own.Max(peer => peer.Members.Count),
            Time = own.Average(peer => peer.Steps),
            Standing = string.Join(
                "; ",
                own.Select(peer => $"{(own.Count > 1 ? $"{peer.Members[0]} " : "")}{peer.ReportOf(peers).Describe()}")
            ),
            Trouble = own.Any(peer => peer.IsBroken) ? "its weights are not finite" : "",
        };

    private PeerReport ReportOf(int peers) =>
        new(
            Members[0],
            IsBroken ? "has weights that are not finite" : State(peers),
            Steps,
            Members.Count,
            BytesSent,
            double.IsFinite(Every) ? Every : null
        );

    private string State(int peers) =>
        Phase switch
        {
            PeerPhase.Waiting or PeerPhase.Ready => $"waits for {peers} peers, of which {Members.Count} are there",
            PeerPhase.Adopting => "copies the common model",
            PeerPhase.Training => "trains",
            PeerPhase.Finished => "waits for the other loops to end",
            PeerPhase.Left => "has ended",
            _ => "takes the final mean",
        };
}
