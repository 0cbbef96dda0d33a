using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>nodes.downtime</c>.</summary>
public sealed record DowntimeSettings(
    [Key("the fraction of time that each node is away", Least = 0, Below = 1)] double Fraction = 0,
    [Key("the mean duration of an absence; durations are exponential", Above = 0, Beside = "fraction")]
    double MeanDuration = 10)
{
    /// <summary>The file of recorded absences; null for random ones.</summary>
    [Key("a table node,start,end of recorded absences, in the place of random ones", Without = "fraction")]
    public string? File { get; init; }
}
