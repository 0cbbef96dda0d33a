using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Live;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>Where a process of the cluster listens, whom it knows, and how patient it is.</summary>
internal sealed record HostOptions
{
    /// <summary>Name of this process in messages.</summary>
    public required string Name { get; init; }

    /// <inheritdoc cref="ProcessReport.Run"/>
    public string? Run { get; init; }

    /// <summary>Address to listen on.</summary>
    public string Host { get; init; } = "127.0.0.1";

    /// <summary>The one port of the process; 0 takes a free one.</summary>
    public int Port { get; init; }

    /// <summary>Whether the process listens on nothing, and is called through the members that do.</summary>
    internal bool OutboundOnly { get; init; }

    /// <summary>Whether the process has no data, and is there only to relay.</summary>
    internal bool OnlyRelays { get; init; }

    /// <inheritdoc cref="TransportOptions.SiteNames"/>
    internal IReadOnlyList<string> SiteNames { get; init; } = [];

    /// <summary>The name others reach this process by, where it is not <see cref="Host"/>.</summary>
    public string? PublicHost { get; init; }

    /// <summary>Members to ask for the way in, host:port; a name may stand for many addresses. Empty: this process is the first.</summary>
    public IReadOnlyList<PeerAddress> Seeds { get; init; } = [];

    /// <summary>Members that it was with before it went over to other nodes; empty in its first life.</summary>
    public IReadOnlyCollection<PeerAddress> Known { get; init; } = [];

    /// <summary>The nodes that this process owns.</summary>
    public required IReadOnlyList<int> Nodes { get; init; }

    /// <summary>The layout that these follow from; null where they were given.</summary>
    public NodeAssignment? Layout { get; init; }

    /// <summary>Speed of each of them, 1 or less; all 1 where empty.</summary>
    public IReadOnlyDictionary<int, double> Speeds { get; init; } = new Dictionary<int, double>();

    /// <summary>Where checkpoints go; null keeps none.</summary>
    public string? CheckpointFolder { get; init; }

    /// <summary>Seconds between checkpoints.</summary>
    public double CheckpointEvery { get; init; } = 2;

    /// <summary>The cluster's secret.</summary>
    public string? Secret { get; init; }

    /// <summary>Another secret that is accepted from other processes, while the cluster changes its secret.</summary>
    internal string? SecondSecret { get; init; }

    /// <summary>The certificate of this process.</summary>
    public ClusterCertificate? Certificate { get; init; }

    /// <summary>Lets a process without certificate and secret listen beyond loopback.</summary>
    public bool Insecure { get; init; }

    /// <summary>Which vectors of others are suspect.</summary>
    public Screening Screening { get; init; } = new();

    /// <summary>The resolution of the membership's timers. Waking for them is much of what an idle process does.</summary>
    internal int TickMilliseconds { get; init; } = 100;

    /// <summary>The privacy that the process's worst node has spent, given the releases of a server here; null without privacy.</summary>
    public Func<double, double?> Epsilon { get; init; } = _ => null;

    /// <summary>The privacy that all nodes have spent, which the members keep for each other; null where no rows are protected.</summary>
    public SharedSpending? Spending { get; init; }

    /// <summary>Seconds for which a member must stay unreachable before the others expel it; null follows the number of processes.</summary>
    public double? StableAfter { get; init; }

    /// <summary>Who waits for a missing node, and for how long.</summary>
    internal AbsencePolicy Absence { get; init; } = AbsencePolicy.Plain;

    /// <summary>Whether <c>gossip cluster</c> has started the process, and sends it news.</summary>
    internal bool HasLauncher { get; init; }

    /// <summary>The seconds after which a gradient counts as hung for good, so that the process should be started again.</summary>
    internal double GradientTimeout { get; init; } = double.PositiveInfinity;

    /// <summary>What people call a node.</summary>
    public Func<int, string> NameOf { get; init; } = node => $"node {node}";

    /// <summary>Sends vectors as 32-bit floats.</summary>
    public bool Float32 { get; init; }

    /// <summary>Seconds per unit of time at the start; it adapts.</summary>
    public double Unit { get; init; } = 0.02;

    /// <summary>The unit never falls below.</summary>
    public double LeastUnit { get; init; } = 0.002;

    /// <summary>Whether nobody measures or ends the run. Its nodes then watch themselves: they rest once they have converged, and stop if they diverge.</summary>
    internal bool IsUnattended { get; init; }

    /// <summary>What may help if the run diverges, as the end of a sentence.</summary>
    internal string DivergenceAdvice { get; init; } = "";

    /// <summary>The clock of the limits of speed, the checkpoints and the waits of a host of nodes.</summary>
    internal TimeProvider Wall { get; init; } = TimeProvider.System;

    /// <summary>The machine, with the clock of connections and of the membership.</summary>
    internal Platform Platform => Platform.Of(Wall);

    /// <summary>Told every gradient of this process's nodes, and every exchange that they accept; by several threads. Null records nothing.</summary>
    public Action<RecordedEvent>? Record { get; init; }

    /// <summary>Makes traces of exchanges; null makes none.</summary>
    public ExchangeTraces? Traces { get; init; }

    /// <summary>The study that the process takes part in; null for a process that takes no sums.</summary>
    internal MemberState? Member { get; init; }

    /// <summary>The place in the cluster that the host takes over; null for a host that joins by itself.</summary>
    internal Handover? Handover { get; init; }

    /// <summary>How the process holds its nodes.</summary>
    internal Ownership Ownership { get; init; } = Ownership.Fixed;

    /// <summary>Where its checkpoints go; null keeps none.</summary>
    internal CheckpointShelf? Shelf => Ownership.State ?? (CheckpointFolder is { } folder ? (CheckpointShelf)folder : null);

    /// <summary>The nodes that were dealt to the host. It ends when the process is dealt others. Null for a host without any.</summary>
    internal Assignment? Assignment { get; init; }

    /// <summary>Told what a person should know, one line each.</summary>
    public Action<string> Notice { get; init; } = _ => { };

    /// <summary>Told the notices of a kind, instead of <see cref="Notice"/>; null passes them on to that.</summary>
    internal Action<NoticeKind, string>? NoticeOfKind { get; init; }

    /// <summary>Told the changes of members, eras, terms, rates and spans, for whoever follows the protocol; null tells nobody.</summary>
    internal Action<string>? Log { get; init; }

    /// <summary>The options of somebody who asks the cluster with this process's secret and certificate, and takes no part.</summary>
    internal TransportOptions Visitor(string identity) =>
        new()
        {
            Identity = identity, Secret = Secret, SecondSecret = SecondSecret, Certificate = Certificate,
            Reach = Reach.Visitor, Relays = Seeds, Notice = Notice, Clock = Platform,
        };

    /// <summary>The same for a process with some of all nodes, whose work needs a unit of so many seconds. The others are taken to have as many nodes.</summary>
    internal HostOptions For(int allNodes, int ownNodes, double unit) =>
        this with { Unit = Math.Max(Unit, unit), StableAfter = StableAfter ?? ClusterConfig.StableAfter(Layout?.Replicas ?? (double)allNodes / ownNodes) };
}
