using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster;

/// <summary>
/// What a process of a cluster gets from its machine: the clock, the network and threads. This class is the real machine. A simulation
/// derives from it, and hands itself to a process as that process's <see cref="TimeProvider"/>.
/// </summary>
internal class Platform : WireClock
{
    public static Platform Real { get; } = new();

    /// <summary>Gives each long-running task a thread of its own.</summary>
    public virtual TaskScheduler Threads => TaskScheduler.Default;

    /// <summary>A program's own clock may stand still or jump, so connections and the membership keep the real one beside it.</summary>
    public static Platform Of(TimeProvider clock) => clock as Platform ?? Real;

    /// <summary>Opens the one port of a process. A port that is taken is an <see cref="Core.InputException"/>.</summary>
    public virtual IPort Open(TransportOptions options) => new TcpPort(options);

    /// <summary>Starts the lane of a visitor, who takes no part in the membership.</summary>
    public Transport Connect(TransportOptions options) => Open(options).OpenLane();

    /// <summary>A folder that other machines use too, as this one sees it.</summary>
    public virtual SharedFolder FolderAt(string path) => new(path);

    /// <summary>Lets a ticker tell what is due, until the result is disposed of.</summary>
    public virtual IDisposable Drive(Ticker ticker) => new ClockThread(ticker);

    /// <summary>Blocks one of the <see cref="Threads"/> until a task has ended, and throws its exception.</summary>
    public virtual void Wait(Task task) => task.GetAwaiter().GetResult();

    /// <inheritdoc cref="Wait(Task)"/>
    public T Wait<T>(Task<T> task)
    {
        Wait((Task)task);
        return task.Result;
    }

    /// <summary>Runs short work beside the caller.</summary>
    public virtual Task<T> Compute<T>(Func<T> work) => Task.Run(work);

    /// <summary>Told by such work before a node's gradient. A simulation lets the time of that gradient pass.</summary>
    public virtual void Charge(int node) { }

    /// <summary>Runs blocking work on one of the <see cref="Threads"/>.</summary>
    public Task<T> OnOwnThread<T>(Func<T> work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, Threads);
}

/// <summary>The wire knows only the clock of its platform.</summary>
internal static class PlatformOfWire
{
    extension(TransportOptions options)
    {
        public Platform Platform => Platform.Of(options.Clock);
    }

    extension(Transport lane)
    {
        public Platform Platform => Platform.Of(lane.Clock);
    }
}
