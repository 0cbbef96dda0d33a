namespace Gossip.Methods.Linear;

/// <summary>The delays that a method bears. They bound the unit of time from below.</summary>
/// <param name="LongestGradient">No gradient lasts more than so many units: with older gradients, accelerated methods diverge.</param>
/// <param name="RoundTrips">On a cluster, a unit lasts at least so many round trips of the slowest link in use.</param>
internal sealed record DelayTolerance(double LongestGradient, double RoundTrips)
{
    /// <summary>For a method whose own limits have not been measured.</summary>
    public static DelayTolerance Usual { get; } = new(4, 5);
}
