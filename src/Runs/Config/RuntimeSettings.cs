using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>runtime</c>: what executes the run. In virtual time no choice here changes a bit of the result.</summary>
public sealed record RuntimeSettings(
    [Key("sequential: one loop, one thread | actors: Akka.NET actors on all cores | cluster: processes (docs/how-to/cluster.md; with a server, docs/how-to/federated.md)", Words = "sequential | actors | cluster")] string Kind = RuntimeSettings.Sequential,
    [Key("threads of the actors, or of each process of a cluster in virtual time; auto: one per processor", Least = 1, None = "auto")] int? Threads = null,
    [Key("processes of the cluster; auto: one per processor, at least two", Least = 1, None = "auto")] int? Processes = null,
    [Key("for a cluster: real: the real clock | virtual: the same bits as the other kinds", Words = "real | virtual")] string Time = RuntimeSettings.Real)
{
    /// <summary>One loop over a priority queue of events.</summary>
    public const string Sequential = "sequential";

    /// <summary>One actor per node or group of nodes, on all processors.</summary>
    public const string Actors = "actors";

    /// <summary>Several processes.</summary>
    public const string Cluster = "cluster";

    /// <summary>Clocks of a cluster: those of the wall.</summary>
    public const string Real = "real";

    /// <summary>Clocks of a cluster: functions of the seed, as on the other runtimes.</summary>
    public const string Virtual = "virtual";

    /// <summary>Whether it is a cluster whose clocks are functions of the seed.</summary>
    public bool IsVirtualCluster => Kind == Cluster && Time == Virtual;

    /// <summary>Whether clocks are those of the wall.</summary>
    public bool IsReal => Kind == Cluster && Time == Real;

    /// <summary>How many processes of a cluster that many nodes are divided over.</summary>
    public int ProcessesFor(int nodes) => Processes ?? Math.Min(nodes, Math.Max(2, Environment.ProcessorCount));

    /// <summary>How many threads each process of a cluster in virtual time has: its share of this machine's where that is not said.</summary>
    public int ThreadsEach(int nodes) => Threads ?? Math.Max(1, Environment.ProcessorCount / ProcessesFor(nodes));
}
