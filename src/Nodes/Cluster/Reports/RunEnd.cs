using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>How a run has ended, for its pages. Without it, a page outside could not tell a good end from a loss.</summary>
/// <param name="State">One of the four states below.</param>
/// <param name="Words">The outcome, in a sentence.</param>
internal sealed record RunEnd(string State, string Words)
{
    public const string Done = "done";
    public const string Missed = "missed";
    public const string Stopped = "stopped";
    public const string Failed = "failed";

    /// <summary>The figures of the result, by the names of their columns.</summary>
    public IReadOnlyDictionary<string, double>? Figures { get; init; }

    /// <summary>Sends it unasked, since the process may be gone before a visitor's next question.</summary>
    public void TellVisitors(Transport lane)
    {
        byte[] message = new ReportWire { End = this }.ToBytes();
        if (message.Length > lane.Options.MaxControlBytes)
            message = new ReportWire { End = new(State, "") }.ToBytes();
        foreach (PeerCounters visitor in lane.Peers.Where(peer => peer.Peer.IsVisitor))
            lane.TrySendControl(visitor.Peer, ReportWire.Header, message);
    }
}
