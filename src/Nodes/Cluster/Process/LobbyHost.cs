using Akka.Actor;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>
/// A member of a cluster whose nodes do not exist yet, because they depend on sums over the members. It passes its place on to the host of
/// the nodes by <see cref="ClusterHost.Yield"/>.
/// </summary>
internal sealed class LobbyHost : ClusterHost, IOrderKeeper
{
    /// <summary>The lane stays when the nodes begin, and their dimension is not known yet.</summary>
    private const int LongestVector = int.MaxValue / sizeof(double);

    private readonly Lock _ordering = new();

    private LobbyHost(HostOptions options, int allNodes, ReadOnlyMemory<byte> digest)
        : base(options, options.Nodes, digest, LongestVector, IncarnationAfter(0, options))
    {
        AllNodes = allNodes;
        _ = new ReportHandler(Wire, Report, Obey, Lose);
    }

    /// <summary>The orders that a member of a pool keeps for its next nodes.</summary>
    public ControlState Orders { get; private set; } = ControlState.None;

    internal override int AllNodes { get; }

    private bool IsSpare => Options is { Ownership.NodesMove: true, Assignment: null };

    /// <summary>Starts a member of the run with this digest. A port that is taken is an <see cref="InputException"/>.</summary>
    public static Task<LobbyHost> Start(HostOptions options, int allNodes, ReadOnlyMemory<byte> digest) =>
        Started(new LobbyHost(options, allNodes, digest));

    public void Adopt(ControlState orders)
    {
        lock (_ordering)
            Orders = Orders.Merge(orders);
    }

    internal override Task<ProcessReport> Report(Detail detail)
    {
        MemberState state = Options.Member!;
        ProcessReport report = new(Name, Environment.ProcessId, 0, 0, "", 0, Options.Unit, double.NaN, BytesSent, Others(), [])
        {
            Lane = Lane,
            Standing = state.Standing,
            AllNodes = AllNodes,
            Run = Options.Run,
            Measured = state.Measured,
            Pool = Options.Ownership.Report(),
            IsSpare = IsSpare,
        };
        return Task.FromResult(state.Describe?.Invoke(report) ?? report);
    }

    private protected override ClusterListener Populate(ICluster cluster) => new LobbyListener(this, cluster);

    private protected override void Return()
    {
        base.Return();
        Register.Forget();
    }

    private void Obey(OperatorCommand order)
    {
        if (IsSpare && order.Word is not ("rates" or "exclude"))
        {
            Adopt(Orders.After(order, Platform.GetUtcNow().ToUnixTimeMilliseconds()));
            return;
        }
        if (Options.Member!.Finish is not { } finish)
            throw InputException.At(order.Word, "a run that has not started", "one that trains; Ctrl-C ends a process that waits");
        if (order.Word != OperatorCommand.Stop.Word)
            throw InputException.At(order.Word, "a run of peers", "another method: peers take only the order to stop");
        finish();
    }
}

/// <summary>The listener of a <see cref="LobbyHost"/>: it joins the cluster, and passes the members on to the sums.</summary>
internal sealed class LobbyListener(LobbyHost host, ICluster cluster) : ClusterListener(host, cluster)
{
    /// <summary>A member of a pool may stay here for long, and the others rely on it to pass orders and absences on.</summary>
    private readonly ControlReplicator? _control = host.Options.Ownership.NodesMove ? new(host, host, cluster) : null;

    protected override void HearNodes(string line, Address sender) => _control?.Heard(line, sender);

    protected override void FollowMembers()
    {
        _control?.Beat();
        host.Options.Member!.Watcher?.Invoke(Cluster);
        Member self = Cluster.SelfMember;
        if (self.Status != MemberStatus.Up)
            return;
        foreach (Member member in host.Register.Reached)
        {
            host.Remember(member.Address);
            if (!member.IsOlderThan(self) || MemberRoles.Of(member) is not { } roles)
                continue;
            if (roles.Name == host.Name)
                host.Fail(
                    2,
                    $"--name: found '{host.Name}', which the process at {member.Address.Host} has too; give each process its own name"
                );
            else if (roles.Layout is null && roles.Nodes.Intersect(host.OwnNodes).Any())
                host.Fail(2, MemberRoles.Claimed(host.Name, member));
        }
    }
}
