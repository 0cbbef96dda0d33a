namespace Gossip.Nodes.Live;

/// <summary>How patient a node is.</summary>
/// <param name="FirstRoundTrip">What an exchange is taken to last before one has been measured, seconds.</param>
/// <param name="LeastDeadline">No offer is repeated earlier than this, seconds.</param>
/// <param name="SharesRoundTrips">Whether both ends of an edge have to know how long its exchanges take.</param>
internal sealed record LiveOptions(double FirstRoundTrip = 0.02, double LeastDeadline = 0.02, bool SharesRoundTrips = false)
{
    /// <summary>The units of time after which a gradient is overdue. Between two gradients, rows flow for twice as long at most.</summary>
    public double LongestGradient { get; init; } = double.PositiveInfinity;

    /// <summary>Whether a node takes part in one exchange at a time. Its rows then always are means of rows, and never overshoot.</summary>
    public bool IsExclusive { get; init; }
}
