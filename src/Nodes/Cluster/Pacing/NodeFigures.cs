namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>What a node tells the clock of its process.</summary>
/// <param name="Gradient">The seconds of its gradients, from the tick to the result; 0 for a node that takes no part.</param>
/// <param name="Links">What its links ask for.</param>
internal sealed record NodeFigures(double Gradient, LinkFigures Links)
{
    /// <summary>The seconds for which messages wait in its mailbox.</summary>
    public double Lag { get; init; }

    /// <summary>Whether its run has converged to rounding, so that it needs hardly any events.</summary>
    public bool IsAtRest { get; init; }

    /// <summary>Its pace, where speeds are corrected for; else null.</summary>
    public Slowest? Pace { get; init; }

    /// <inheritdoc cref="SpeedCorrection.IsUnderweighted"/>
    public bool IsUnderweighted { get; init; }
}
