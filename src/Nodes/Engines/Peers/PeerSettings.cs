namespace Gossip.Nodes.Peers;

/// <summary>What a peer is told at its start.</summary>
/// <param name="Name">Its name in notices.</param>
/// <param name="Since">When it started, in milliseconds; also the seed of its clocks.</param>
internal sealed record PeerSettings(string Name, long Since)
{
    /// <summary>H where the user gives none.</summary>
    public const double UsualEvery = 6;

    /// <summary>How many peers, with this one, have to be there before training begins.</summary>
    public int Peers { get; init; } = 1;

    /// <summary>H: the steps in which a peer exchanges its whole model once, if the links carry that.</summary>
    public double Every { get; init; } = UsualEvery;

    /// <summary>Seconds without a greeting after which a peer counts as gone.</summary>
    public double Silence { get; init; } = 15;

    /// <summary>Whether a peer, by its address, is a neighbour. Exchanges use only neighbours; the start and the final mean use all.</summary>
    public Func<string, bool> IsNeighbour { get; init; } = _ => true;

    /// <inheritdoc cref="TrailingAverage.Push"/>
    public float Push { get; init; } = 0.5f;
}
