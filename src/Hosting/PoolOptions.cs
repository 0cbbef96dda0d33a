using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Hosting.Node;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;
using Gossip.Wire;

namespace Gossip.Hosting;

/// <summary>Checks the options of a member of a pool, and has their defaults.</summary>
internal static class PoolOptions
{
    /// <summary>The options with the empty parts of a member that has no nodes yet.</summary>
    /// <exception cref="InputException">An option does not suit a pool, or needs one.</exception>
    public static GossipNodeOptions Checked(GossipNodeOptions options)
    {
        if (!options.AnyNodes)
            return OnlyOfPools(options) is { } lone
                ? throw InputException.At(options.Place(lone), "an option of a pool", $"{Any(options)} as well, or no such option")
                : options;
        if (OnlyOfFixedNodes(options) is var (setting, cure))
            throw InputException.At(options.Place(setting), $"this option beside {Any(options)}", cure);
        if (options.MostNodes < 1)
            throw InputException.At(options.Place("most-nodes"), $"'{options.MostNodes}'", "a whole number ≥ 1");
        return options with { Objectives = options.ObjectiveOf is null ? null : [], Rows = options.RowsOf is null ? null : [] };
    }

    /// <summary>
    /// The name of a member that was given none. Machines from one image differ in their addresses, and processes of one machine in their
    /// ports. One that takes any port is a new member at each start.
    /// </summary>
    public static string UsualName(MemberAddress address) =>
        $"{MachineOf(address)}-{(address.Port > 0 ? $"{address.Port}" : Guid.NewGuid().ToString()[..4])}";

    /// <summary>What tells the machine of a member from others, at each of its starts.</summary>
    public static string MachineOf(MemberAddress address) =>
        address.PublicHost ?? (address.Host == "127.0.0.1" ? Environment.MachineName : $"{Environment.MachineName}-{address.Host}");

    /// <summary>The experiment with the number of its nodes, which a pool deals out before it builds them.</summary>
    /// <exception cref="InputException">The nodes of the experiment cannot be dealt out.</exception>
    public static Experiment Counted(Experiment experiment)
    {
        SupportTable.Require(experiment, RunsOn.Pool);
        if (experiment.Runtime.IsVirtualCluster)
            throw experiment.Refusal("runtime.time", "real: the machines of a pool come and go in real time");
        if (NodeCount.Of(experiment) is not null)
            return experiment;
        return MemberModel.TablesOf(experiment)?.NodesInData() is { } clients
            ? experiment.With("clients.count", clients)
            : throw experiment.Refusal("clients.count", "the number of all clients");
    }

    /// <summary>
    /// Where a member of a pool listens that has named no host; null for loopback. Without a secret or a certificate, it stays there.
    /// </summary>
    public static string? UsualHost(GossipNodeOptions options, ClusterSecurity security, IReadOnlyList<PeerAddress> seeds) =>
        options.AnyNodes && (security.Secret is not null || security.Certificate is not null || options.IsInsecure)
            ? MemberAddress.OfThisMachine(seeds)
            : null;

    private static string Any(GossipNodeOptions options) => options.Place("nodes") == "Nodes" ? "AnyNodes" : "--nodes any";

    private static string? OnlyOfPools(GossipNodeOptions options) =>
        options switch
        {
            { MostNodes: not null } => "most-nodes",
            { ObjectiveOf: not null } => "objective-of",
            { RowsOf: not null } => "rows-of",
            _ => null,
        };

    private static (string Setting, string Cure)? OnlyOfFixedNodes(GossipNodeOptions options) =>
        options switch
        {
            { Nodes.Count: > 0 } => ("nodes", "one of the two"),
            { Objectives: not null } => ("objectives", "ObjectiveOf: a member of a pool may be dealt any node"),
            { Rows: not null } => ("rows", "RowsOf: a member of a pool may be dealt any node"),
            { Events: not null } => ("events", "fixed nodes: the events of a pool cannot be replayed"),
            { WithParent: true } => ("with-parent", "fixed nodes"),
            _ => null,
        };
}
