namespace Gossip.Peers;

/// <summary>What one or more peers have done.</summary>
/// <param name="Steps">The steps of their loops.</param>
/// <param name="Exchanges">Exchanges of whole models, of which each end counts a half.</param>
/// <param name="Bytes">The payload that they have sent, in codes and in weights.</param>
/// <param name="Loss">The sum of the losses of their batches.</param>
internal readonly record struct PeerCounts(double Steps, double Exchanges, double Bytes, double Loss)
{
    public static PeerCounts Sum(IEnumerable<PeerCounts> all) => all.Aggregate(default(PeerCounts), (sum, each) => sum.Plus(each));

    public PeerCounts Plus(PeerCounts other) =>
        new(Steps + other.Steps, Exchanges + other.Exchanges, Bytes + other.Bytes, Loss + other.Loss);

    public PeerCounts Since(PeerCounts earlier) =>
        new(Steps - earlier.Steps, Exchanges - earlier.Exchanges, Bytes - earlier.Bytes, Loss - earlier.Loss);
}
