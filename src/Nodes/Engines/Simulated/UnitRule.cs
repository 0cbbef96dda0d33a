using Gossip.Methods.Linear;

namespace Gossip.Nodes.Engines.Simulated;

/// <summary>How long a unit of time lasts where gradients take time.</summary>
internal static class UnitRule
{
    /// <summary>A unit lasts so many typical gradients, so that a typical node has time for nearly all its ticks.</summary>
    public const double TypicalGradients = 1.25;

    /// <summary>A unit of a simulation's estimated seconds, or of a service, lasts so many round trips of the slowest link.</summary>
    public const double RoundTrips = 5;

    /// <summary>So many ticks wait while a node is busy; further ticks are dropped.</summary>
    public const int MostWaitingTicks = 4;

    /// <summary>The unit that gradient work asks for: 1.25 times the lower median, or the share of the slowest that the method bears. It is 0 without durations.</summary>
    /// <param name="durations">How long a gradient takes, for each node, in any measure of time.</param>
    /// <param name="delays">What the method bears; null for the usual.</param>
    public static double OfGradients(IEnumerable<double> durations, DelayTolerance? delays = null)
    {
        double[] all = [.. durations];
        return all.Length == 0
            ? 0
            : Math.Max(TypicalGradients * Typical(all), all.Max() / (delays ?? DelayTolerance.Usual).LongestGradient);
    }

    /// <summary>The lower median of one or more durations.</summary>
    public static double Typical(IEnumerable<double> durations)
    {
        double[] sorted = [.. durations];
        Array.Sort(sorted);
        return sorted[(sorted.Length - 1) / 2];
    }
}
