namespace Gossip.Sdp.FirstOrder;

/// <summary>A smooth function of u = log λ that <see cref="Lbfgs"/> minimises.</summary>
internal interface ILandscape
{
    /// <summary>The p of its p-norms.</summary>
    double Power { get; }

    /// <summary>Upper bounds of u.</summary>
    double[] Ceiling { get; }

    /// <summary>The diagonal by which to scale steps, as of the last evaluation.</summary>
    double[] Shares { get; }

    /// <summary>Value and gradient; +∞ where λ does not connect the graph.</summary>
    double At(ReadOnlySpan<double> u, Span<double> gradient);
}
