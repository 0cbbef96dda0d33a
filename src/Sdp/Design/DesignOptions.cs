namespace Gossip.Sdp.Design;

/// <summary>How long to search for links. The same seed and steps give the same links on any number of cores.</summary>
/// <param name="Steps">The most networks with rates that are evaluated; see <see cref="StepsIn"/>.</param>
/// <param name="Seed">The seed of the search.</param>
internal sealed record DesignOptions(long Steps, ulong Seed = 1)
{
    /// <summary>Told what happens, in words; from any thread.</summary>
    public Action<string>? Told { get; init; }

    /// <summary>Ends the search with the best links so far.</summary>
    public CancellationToken Stop { get; init; }

    /// <summary>Whether the usual graphs and the bound for any links are computed too.</summary>
    public bool Compares { get; init; } = true;

    /// <summary>Chooses among the networks for time by their predicted seconds; null chooses by their load.</summary>
    internal PlanTiming? Timing { get; init; }

    /// <summary>About how many steps one core takes in so many seconds. It counts operations, and reads no clock.</summary>
    public static long StepsIn(double seconds, DesignProblem problem)
    {
        double n = problem.Nodes, m = Math.Min(problem.Links, problem.Candidates.Count);
        return (long)(1e6 * seconds / (4 + 0.3 * m + 0.035 * n * n + 3.5e-4 * n * n * n));
    }
}
