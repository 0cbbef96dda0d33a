using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>What an agreement and the hosts of its process know of each other. Read and written by several threads.</summary>
internal sealed class MemberState
{
    /// <summary>Told the cluster several times a second.</summary>
    public Action<ICluster>? Watcher { get; set; }

    /// <summary>The register that the process's hosts pass on to each other; null until it has a host.</summary>
    public AbsenceRegister? Register { get; set; }

    /// <summary>The node of each site, by name; null where processes were given their nodes.</summary>
    public IReadOnlyDictionary<string, int>? Roster { get; set; }

    /// <summary>Why the agreement keeps the clocks still; null while they may run.</summary>
    public string? Pause { get; set; }

    /// <summary>The nodes that the members have given up, once the checkpoints from before are safe; null until they train.</summary>
    public IReadOnlyList<int>? GivenUp { get; set; }

    /// <summary>Whether an order to stop ends the run with a result, so that the process stays until that is written.</summary>
    public bool EndsWithResult { get; set; }

    /// <summary>The latest measurement of the common model, by columns; null before the first.</summary>
    public IReadOnlyDictionary<string, double>? Measured { get; set; }

    /// <summary>The run's time and counts at the latest pulse, by columns, for a launcher that is interrupted; else null.</summary>
    public IReadOnlyDictionary<string, double>? Counted { get; set; }

    /// <summary>Completes the report of a process whose peers or fit train in its lobby; null for other processes.</summary>
    public Func<ProcessReport, ProcessReport>? Describe { get; set; }

    /// <summary>Makes these peers take their final mean now; null for other processes.</summary>
    public Action? Finish { get; set; }

    /// <summary>What the process waits for before its nodes exist, in words.</summary>
    public string Standing { get; set; } = "it is setting up";
}
