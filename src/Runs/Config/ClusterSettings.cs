using Gossip.Core;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>cluster</c>: what processes of a cluster in real time agree on beside the experiment.</summary>
public sealed record ClusterSettings(
    [Key("seconds per unit of time at the start; it adapts to the duration of gradients and exchanges", Above = 0)] double TimeScale = 0.02,
    [Key("the minimum seconds per unit of time", Above = 0)] double MinTimeScale = ClusterSettings.UsualMinTimeScale,
    [Key("a folder for checkpoints, from which the next start continues")] string? Checkpoint = null,
    [Key("seconds between two checkpoints", Above = 0)] double CheckpointEvery = 2,
    [Key("a file with the cluster's secret, such as from gossip secret")] string? SecretFile = null,
    [Key("the process's certificate: .pfx, or PEM with certificate-key")] string? Certificate = null,
    [Key("the PEM file of its key")] string? CertificateKey = null,
    [Key("the authority's certificate, if the other files do not contain it")] string? Authority = null)
{
    /// <summary>The shortest unit that clocks can keep.</summary>
    internal const double UsualMinTimeScale = 0.0002;

    /// <summary>Whether <see cref="TimeScale"/> differs from its default.</summary>
    internal bool HasTimeScale => TimeScale != new ClusterSettings().TimeScale;

    /// <summary>Which vectors of others are suspect; null for the usual rules.</summary>
    [Key("rules for suspect vectors (docs/how-to/lying-nodes.md)")]
    public Screening? Screening { get; init; }

    /// <summary>Seconds for which a process must stay unreachable before the others expel it; null follows the number of processes.</summary>
    [Key("seconds for which a process must stay unreachable before the others expel it; default: 10 log10(processes), at least 5", Least = 1, Most = 3600)]
    public double? StableAfter { get; init; }

    /// <summary>Seconds to wait for sites that have not arrived; null for an hour.</summary>
    [Key("seconds that sites wait for one that has not arrived, before more than half of them start without it; default 3600", Least = 0)]
    public double? WaitToStart { get; init; }

    /// <summary>Seconds to wait for a node that has gone; null for ten minutes.</summary>
    [Key("seconds that members wait for one that has gone, before more than half of them give it up; default 600", Least = 0)]
    public double? WaitForReturn { get; init; }

    /// <summary>The numbers of the nodes whose rows a result may lack, as text; null for none.</summary>
    [Key("nodes that nobody waits for, and whose rows the model may lack, such as 3 or 0-1,7")]
    public string? Exclude { get; init; }
}
