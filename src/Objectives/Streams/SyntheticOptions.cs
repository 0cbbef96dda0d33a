namespace Gossip.Objectives.Streams;

/// <summary>What a synthetic stream is made of.</summary>
internal sealed partial record SyntheticOptions
{
    /// <summary>The losses.</summary>
    public SyntheticLoss Loss { get; init; } = SyntheticLoss.Quadratic;

    /// <summary>How their mean moves.</summary>
    public DriftModel Drift { get; init; } = DriftModel.Iid;

    /// <summary>d, 2 at least.</summary>
    public int Dimension { get; init; } = 5;

    /// <summary>σ, the length of the noise around the mean.</summary>
    public double Sigma { get; init; }

    /// <summary>T.</summary>
    public long Rounds { get; init; } = 2000;

    /// <summary>k: all numbers come from SplitMix64(k).</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>m_t, how many draws a round's loss is the mean of, taken in turns: σ_t² = σ²/m_t.</summary>
    public IReadOnlyList<int> Batches { get; init; } = [1];

    /// <summary>Which of <see cref="Nodes"/> nodes meets this stream: all draw from one generator, node after node.</summary>
    public int Node { get; init; }

    /// <summary>n.</summary>
    public int Nodes { get; init; } = 1;

    /// <summary>How far from the common mean a node's is, where h = 1.</summary>
    public const double Offset = 0.4;

    /// <summary>h: node i's mean is off by 0.4h(0, cos 2πi/n, sin 2πi/n, 0, …).</summary>
    public double Heterogeneity { get; init; }
}
