namespace Gossip.Runs.Support.Contracts;

/// <summary>Where a run takes place. The command decides that, whatever the file says.</summary>
[Flags]
internal enum RunsOn
{
    /// <summary><c>gossip run</c> with the runtime sequential or actors, and the cells of a sweep.</summary>
    OneProcess = 1,

    /// <summary><c>gossip cluster</c> and <c>gossip node</c> in virtual time.</summary>
    VirtualCluster = 2,

    /// <summary><c>gossip cluster</c> and <c>gossip node</c> in real time.</summary>
    RealCluster = 4,

    /// <summary><c>gossip invite</c> and <c>gossip join</c>.</summary>
    Sites = 8,

    /// <summary><c>gossip node --nodes any</c>, which must also keep the rules of <see cref="RealCluster"/>.</summary>
    Pool = 16,

    RealTime = RealCluster | Sites | Pool,

    Processes = VirtualCluster | RealTime,

    Anywhere = OneProcess | Processes,
}
