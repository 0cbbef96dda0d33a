using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Wire;

namespace Gossip.Hosting;

/// <summary>
/// Whoever looks on while a process of a cluster runs. This one only passes lines on. The command line has one with a console, a page
/// and a parent.
/// </summary>
internal class ProcessObserver(Action<string>? tell = null)
{
    /// <summary>Done when a parent ends the run, and with it all processes at once.</summary>
    public virtual Task Parent { get; } = Background.Never;

    /// <summary>Whether the operating system's process ends with the run, so that nobody needs to wait for threads and ports to be freed.</summary>
    public virtual bool EndsProcess => false;

    /// <summary>Whether it is also told the changes of members, eras, terms, rates and spans.</summary>
    public virtual bool IsVerbose => false;

    /// <summary>Makes traces of exchanges; null makes none.</summary>
    public virtual ExchangeTraces? Traces => null;

    /// <summary>Takes each measurement of the common model; null keeps no model for that.</summary>
    public Action<MemberSight>? Measured { get; init; }

    /// <summary>Takes the names of the members whenever they are counted.</summary>
    public Action<IReadOnlyList<string>> Members { get; init; } = _ => { };

    /// <summary>Says a line that stays.</summary>
    public virtual void Tell(string line) => tell?.Invoke(line);

    /// <summary>Hears of every notice of the run, also of those that are not told.</summary>
    public virtual void Note(string line) { }

    /// <summary>Says what the process is doing now.</summary>
    public virtual void Progress(string line) { }

    /// <summary>Does work that reports its progress.</summary>
    public virtual T Show<T>(Func<Action<string>, T> work) => work(Progress);

    /// <summary>Hears what the process is about to allocate, and throws if that cannot fit; null without a limit of memory.</summary>
    public virtual Action<MemoryNeed>? Admit => null;

    /// <summary>A process that was given its nodes listens.</summary>
    public virtual void Announce(ClusterHost host) => Tell($"{host.Name} listens at {host.Address}");

    /// <summary>Hears that a pool has no result yet, so that one in its folder is of an earlier run.</summary>
    public virtual void LackResult() { }

    /// <summary>Follows a host, until the result is disposed of.</summary>
    public virtual IAsyncDisposable? Watch(NodeSetup setup, HostOptions options, ClusterHost host) => null;

    /// <summary>Hears at once that the host cannot go on.</summary>
    public virtual void Fail(HostExit end) { }
}
