namespace Gossip.Peers;

/// <summary>
/// The training loop of a peer, as its node sees it. The loop owns the model. Both share a mirror with one float32 for each weight and statistic.
/// No member may wait for the loop.
/// </summary>
internal interface IPeerDriver
{
    /// <summary>A part of the mirror.</summary>
    Span<float> Mirror(long offset, int count);

    /// <summary>Asks for work on a fragment. The loop does it after its next step, and then calls <see cref="PeerNode.Done"/>.</summary>
    void Order(DriverOrder order, int fragment, long offset, int count);

    /// <summary>The model is the common one, and training may begin.</summary>
    void Start();

    /// <summary>The loop is to wait once it has taken so many steps, and to carry out orders meanwhile. Only for a <see cref="PeerSettings.Lead"/>.</summary>
    void Allow(double steps) { }

    /// <summary>The peer's part is over. Without <paramref name="failure"/>, the model is the final mean.</summary>
    void End(string? failure);

    /// <summary>Tells the user something, in one line.</summary>
    void Notice(string line);
}
