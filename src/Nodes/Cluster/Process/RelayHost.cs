using Gossip.Core.Texts;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>A member without data. It is the meeting point of members that only dial out, and takes part in no sum.</summary>
internal sealed class RelayHost : ClusterHost
{
    private RelayHost(HostOptions options, ReadOnlyMemory<byte> digest)
        : base(options with { OnlyRelays = true }, [], digest, numbers: 1, IncarnationAfter(0, options)) { }

    internal override int AllNodes => 0;

    /// <summary>Starts a relay for the study with this digest. A port that is taken is an <see cref="Core.InputException"/>.</summary>
    public static Task<RelayHost> Start(HostOptions options, ReadOnlyMemory<byte> digest) => Started(new RelayHost(options, digest));

    internal override Task<ProcessReport> Report(Detail detail) =>
        Task.FromResult(new ProcessReport(Name, Environment.ProcessId, 0, 0, "", 0, 0, double.NaN, 0, Others(), []) { Lane = Lane });

    private protected override ClusterListener Populate(ICluster cluster) => new RelayListener(this, cluster);
}

/// <summary>Finds a <see cref="RelayHost"/> its way into the cluster, and says who is there.</summary>
internal sealed class RelayListener(RelayHost host, ICluster cluster) : ClusterListener(host, cluster)
{
    private string _present = "";

    protected override void FollowMembers()
    {
        Akka.Cluster.Member[] others = [.. MemberRoles.Present(Cluster).Where(member => member.UniqueAddress != Cluster.SelfUniqueAddress)];
        foreach (Akka.Cluster.Member member in others)
            host.Remember(member.Address);
        IEnumerable<string?> names = others.Select(member => MemberRoles.Of(member)?.Process).Order(StringComparer.Ordinal);
        string present = ControlCharacters.Show(string.Join(", ", names));
        if (present != _present)
            host.Notice(present.Length == 0 ? "nobody else is here" : $"here: {present}");
        _present = present;
    }
}
