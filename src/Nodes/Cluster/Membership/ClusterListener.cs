using Akka.Actor;
using Akka.Cluster;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// Finds a host its way into the cluster, and looks at the members several times a second. Each kind of host has its own, which says what
/// follows from that. Its <see cref="ICluster"/> calls it, one call after another.
/// </summary>
internal abstract class ClusterListener(ClusterHost host, ICluster cluster)
{
    public static readonly TimeSpan Period = TimeSpan.FromMilliseconds(250);

    private readonly ClusterBootstrap _entrance = new(host, cluster);

    public ICluster Cluster => cluster;

    /// <summary>Called once in each <see cref="Period"/>.</summary>
    public void Beat()
    {
        _entrance.Beat();
        host.Register.Feed(cluster.State);
        host.Expulsion.Look(cluster, host.Register, host.Options.Absence, host.Platform.GetElapsedTime(0).TotalSeconds);
        host.Options.Ownership.Follow(cluster, host.Register);
        FollowDeal();
    }

    /// <summary>A member has come or gone, or has become reachable or unreachable.</summary>
    public virtual void Change() { }

    /// <summary>Takes a line of another process.</summary>
    public void Hear(string text, Address sender, Action<string> answer)
    {
        if (NodeLine.In(text) is not { } line)
            _entrance.Heard(text, sender, answer);
        else if (!host.Options.Ownership.Heard(line, sender))
            HearNodes(line, sender);
        else if (host.IsOutdated)
            FollowDeal();
    }

    /// <summary>Does long work beside the listener, and takes its result in turn. A failure ends the process.</summary>
    public void RunBeside<T>(Func<Task<T>> work, Action<T> take) =>
        Task.Run(work).ContinueWith(done => cluster.Post(() => Finish(done, take)), TaskScheduler.Default);

    /// <summary>Acts on the members as they are now.</summary>
    protected abstract void FollowMembers();

    /// <summary>Takes a <see cref="NodeLine"/>.</summary>
    protected virtual void HearNodes(string line, Address sender) { }

    /// <summary>A life that is still being admitted keeps its listener, which has asked for the way in.</summary>
    private void FollowDeal()
    {
        if (!host.IsOutdated)
            FollowMembers();
        else if (cluster.SelfMember.Status == MemberStatus.Up)
            host.Redeal();
    }

    private void Finish<T>(Task<T> done, Action<T> take)
    {
        if (done.IsCompletedSuccessfully)
            take(done.Result);
        else
            host.Fail(1, (done.Exception?.InnerException ?? new TaskCanceledException()).Message);
    }
}
