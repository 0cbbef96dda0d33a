using Gossip.Nodes.Engines.Federated;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>What all processes of a federated run in real time agree on.</summary>
internal sealed record LiveFederation
{
    /// <summary>The method, the clients, and what their updates count.</summary>
    public required Federation Federation { get; init; }

    /// <summary>The server's first model; null for the origin.</summary>
    public double[]? Start { get; init; }

    /// <summary>
    /// Whether local rounds take as long as they take. Otherwise they take the times of the federation, from the moment that
    /// the model is handed out to that at which the update counts.
    /// </summary>
    public bool IsMeasured { get; init; }

    /// <summary>Whether masks hide single updates from the server. Only for cohorts with fixed weights.</summary>
    public bool IsSecure { get; init; }

    /// <summary>SHA-256 of what must be equal at all processes.</summary>
    public required ReadOnlyMemory<byte> Digest { get; init; }

    /// <summary>
    /// Whether a client whose process keeps a version takes its model from there. A short model is cheaper to send than to ask for when
    /// the replica has moved on, and a compressed model or one with a control differs from the replica's.
    /// </summary>
    internal bool SharesModels => Federation is { Dimension: >= Cluster.Server.StateChanges.BlockLength, Compression: null, Method.Local.Correction.HasControls: false };

    /// <summary>Times the answers to updates or to versions. Nothing is sent again before three vectors could have crossed a slow link, since each repeat costs that much.</summary>
    internal RoundTrip NewRoundTrip()
    {
        const double NumbersPerSecond = 1e7;
        double seconds = 3.0 * Federation.Dimension / NumbersPerSecond;
        return new(first: Math.Max(0.1, seconds), least: Math.Max(0.05, seconds));
    }

    /// <summary>How long a local round of a client is to take, and whether its update is lost.</summary>
    internal (double Time, bool IsLost) Draw(int client, long round) =>
        IsMeasured ? (0, false) : Federation.Times.Draw(Federation.Seed, client, round);
}
