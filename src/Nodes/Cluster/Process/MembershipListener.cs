using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>
/// A process's eye on the cluster in real time: finds the way in, and watches who is there. Every process has one and none is
/// special. What a lasting change leads to is said by who derives from it.
/// </summary>
internal abstract class MembershipListener : ClusterListener
{
    private static readonly TimeSpan Calm = TimeSpan.FromMilliseconds(600);
    private readonly ProcessHost _host;
    private readonly ControlReplicator _orders;
    private long _changedAt;
    private bool _hasStarted;
    private long _doubleSince;
    private string _waitingFor = "";

    protected MembershipListener(ProcessHost host, ICluster cluster) : base(host, cluster) =>
        (_host, _orders, _changedAt) = (host, new(host, host, cluster), host.Platform.GetTimestamp());

    public override void Change()
    {
        _changedAt = _host.Platform.GetTimestamp();
        Look();
    }

    protected override void FollowMembers()
    {
        _host.Options.Member?.Watcher?.Invoke(Cluster);
        Look();
        _orders.Beat();
    }

    protected override void HearNodes(string line, Address sender)
    {
        Absences before = _host.Register.Records;
        if (Pace.Parse(line) is { } pace) _host.Pacer.Hear(sender, pace);
        else if (!_orders.Heard(line, sender)) _ = Heard(line);
        // the others wait for this process in their new epoch
        if (_host.Register.Records != before) Look();
    }

    /// <summary>Takes a line of another process; false if it is about the way in.</summary>
    protected virtual bool Heard(string line) => false;

    /// <summary>Nothing has changed for a while, most can be reached, and each node is the given member's; null for nobody's.</summary>
    protected abstract void Consider(Member?[] owners);

    /// <summary>What the run needs more of to go on, in words; null where it needs nothing.</summary>
    protected virtual string? Lacks(Member?[] owners) => null;

    /// <summary>Whether the run is known to be under way, and goes on with whoever is there.</summary>
    protected virtual bool HasBegun => false;

    /// <summary>Most cannot be reached.</summary>
    protected virtual void Part()
    {
    }

    /// <summary>Whose each node is; of two that claim one, the older member's.</summary>
    protected Member?[] Owners() => MemberRoles.Owners(Cluster.State.Members, _host.AllNodes, _host.RolesOf);

    private void SharePace()
    {
        UniqueAddress[] others = [.. _host.Register.Reached.Select(m => m.UniqueAddress).Except([Cluster.SelfUniqueAddress])];
        _host.Pacer.Paces.See(others, (to, line) => NodeLine.Send(Cluster, to, line));
    }

    private void Look()
    {
        if (Cluster.SelfMember.Status != MemberStatus.Up || _host.IsOutdated) return;
        _host.Register.Feed(Cluster.State);
        SharePace();
        Member?[] owners = Owners();
        // where all are there nobody else is to be waited for
        bool isWhole = Cluster.State.Members.All(_host.Register.Reaches) && !owners.Contains(null);
        if (!isWhole && !HasBegun && _host.Platform.GetElapsedTime(_changedAt) < Calm) return;
        if (_host.PausedBecause?.Length == 0) _host.Standing = "it has joined and waits for the start";
        ClusterEvent.CurrentClusterState state = Cluster.State;
        foreach (Member member in state.Members) _host.Remember(member.Address);
        int members = state.Members.Count, reachable = state.Members.Count(_host.Register.Reaches);
        if (!_host.Options.Absence.HasSuspicion && 2 * reachable <= members && members > 1)
        {
            _host.Pause($"paused: only {reachable} of {members} processes are reachable, not a majority");
            Part();
            return;
        }
        if (Moves()) return;
        Member? rival = Rival(owners);
        if (rival is not null && MemberRoles.Of(rival)?.Layout is { } theirs && _host.Options.Layout is { } ours && theirs.Replicas != ours.Replicas)
        {
            // it is about to go over to our layout
            _host.Pause($"paused: waiting for nodes that the process at {PeerAddress.Of(rival.Address)} still hosts");
            return;
        }
        if (rival is not null && IsLasting()) _host.Fail(2, MemberRoles.Claimed(_host.Name, rival));
        if (rival is not null) return;
        _doubleSince = 0;
        if (!MayStart(owners)) return;
        if (Lacks(owners) is { } lack)
        {
            _host.Pause($"paused: {lack}, not a majority");
            Part();
            return;
        }
        _host.Resume();
        Consider(owners);
    }

    /// <summary>
    /// Whether this process goes over to a newer layout now. Those of an older one do so in order, the highest number first and the next
    /// when it has left, so that the cluster is never empty and each node is one process's at most. One that the newer layout has no place for keeps
    /// what it has until somebody ends it.
    /// </summary>
    private bool Moves()
    {
        if (_host.Options.Layout is not { } mine) return false;
        NodeAssignment[] all = [.. Cluster.State.Members.Where(m => m.Status == MemberStatus.Up && m.UniqueAddress != Cluster.SelfUniqueAddress).Select(m => MemberRoles.Of(m)?.Layout).OfType<NodeAssignment>()];
        if (all.Where(other => other.Replaces(mine) && mine.Replica < other.Replicas).MaxBy(other => (other.Since, other.Replicas)) is not { } newest) return false;
        if (all.Any(other => newest.Replaces(other) && other.Replica > mine.Replica && other.Replica < newest.Replicas)) return false;
        _host.Move(newest with { Replica = mine.Replica }, mine.Replicas);
        return true;
    }

    /// <summary>The run begins when all nodes are there, or after a while with most of them; once begun it goes on with whoever is there.</summary>
    private bool MayStart(Member?[] owners)
    {
        if (_hasStarted || HasBegun) return true;
        int[] missing = [.. Enumerable.Range(0, owners.Length).Where(i => owners[i] is null)];
        bool most = 2 * (owners.Length - missing.Length) > owners.Length;
        bool isQuiet = _host.Platform.GetElapsedTime(_changedAt).TotalSeconds > Timeouts.MoreNodes.TotalSeconds;
        if (missing.Length == 0 || (most && isQuiet)) return _hasStarted = true;
        string waiting = MemberRoles.WaitingFor(missing);
        if (waiting != _waitingFor) _host.Notice(NoticeKind.Membership, _waitingFor = waiting);
        _host.Standing = waiting;
        return false;
    }

    private bool IsLasting()
    {
        if (_doubleSince == 0) _doubleSince = _host.Platform.GetTimestamp();
        return _host.Platform.GetElapsedTime(_doubleSince).TotalSeconds > 3;
    }

    /// <summary>Another member that has a node of ours and can be reached.</summary>
    private Member? Rival(Member?[] owners)
    {
        Member? rival = null;
        foreach (int node in _host.OwnNodes)
            if (owners[node] is { } owner && owner.UniqueAddress != Cluster.SelfUniqueAddress && _host.Register.Reaches(owner))
                rival = owner;
        return rival;
    }
}
