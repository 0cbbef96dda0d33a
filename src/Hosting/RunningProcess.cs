using System.Net;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Wire;

namespace Gossip.Hosting;

/// <summary>What a process keeps from one set of nodes to the next: its plan, its host, and what it has told the user.</summary>
/// <param name="asked">What the process is started with.</param>
/// <param name="files">Its checkpoints and logs.</param>
/// <param name="observer">Whoever looks on.</param>
/// <param name="health">The state that its probes report.</param>
/// <param name="stop">Makes it leave.</param>
internal sealed class RunningProcess(ProcessPlan asked, ProcessFiles files, ProcessObserver observer, Health health, CancellationToken stop)
{
    private bool _isAnnounced;
    private bool _isIntroduced;

    public ProcessPlan Asked { get; } = asked;

    /// <summary>The plan, with the defaults of the stored run.</summary>
    public ProcessPlan Plan { get; set; } = asked;

    /// <summary>What it does with the nodes of a plan.</summary>
    public required Func<ProcessPlan, IProcessRole> RoleOf { get; init; }

    public ProcessFiles Files => files;

    public ProcessObserver Observer { get; } = observer;

    public Health Health => health;

    public CancellationToken Stop { get; } = stop;

    /// <summary>Done when a signal or the parent ends it.</summary>
    public Task Stopped { get; } = Task.WhenAny(observer.Parent, Background.Never.WaitAsync(stop));

    public bool IsStopped => Stop.IsCancellationRequested || Stopped.IsCompleted;

    public Platform Platform { get; } = Platform.Of(asked.Options.TimeProvider);

    public FileHashes Hashes { get; } = new();

    /// <summary>The options of its next hosts, without nodes; known once its folders are open.</summary>
    public HostOptions Options { get; set; } = null!;

    /// <summary>Its present host; null until it needs the others.</summary>
    public ClusterHost? Host { get; set; }

    /// <summary>Why that host has ended; null while it runs.</summary>
    public HostExit? Exit => Host is { Ended.IsCompletedSuccessfully: true } ? Host.Ended.Result : null;

    /// <summary>The options of hosts that follow from its plan.</summary>
    /// <exception cref="InputException">The process needs a folder for its results.</exception>
    public HostOptions PlannedOptions()
    {
        (Experiment experiment, GossipNodeOptions own) = (Plan.Experiment, Plan.Options);
        bool hasFolder = own.Folder is not null || (own.WithParent && files.Checkpoints is not null);
        if (!hasFolder && ((experiment.Profile.EndsByItself && own.IsEndless) || experiment.EachModel.Count > 0))
            throw InputException.At(own.Place("folder"), "nothing", $"a folder for the results: {experiment.Method.Name} ends by itself");
        return Plan.HostOptions(files.Checkpoints?.Folder, files.Ledger) with
        {
            Notice = Notice,
            NoticeOfKind = Notice,
            Record = files.Recorder is { } recorder ? recorder.Add : null,
            Log = Observer.IsVerbose ? Observer.Tell : null,
            Traces = Observer.Traces,
            Run = experiment.Name,
        };
    }

    /// <summary>Takes a host in the place of the present one, whose orders stay in force.</summary>
    public void Succeed(ClusterHost next)
    {
        if (Host is IOrderKeeper earlier && next is IOrderKeeper later)
            later.Adopt(earlier.Orders);
        Host = next;
    }

    /// <summary>The failure of its host, of which the observer has then heard; null for none.</summary>
    public HostExit? TellFailure()
    {
        if (Exit is not { Code: not 0 } failure)
            return null;
        Observer.Fail(failure);
        return failure;
    }

    public Task Delay(TimeSpan time) => Task.Delay(time, Platform, CancellationToken.None);

    /// <summary>Waits for some work, but not for longer than the patience lasts.</summary>
    public async Task Within(TimeSpan patience, Task work) =>
        await work.WaitAsync(patience, Platform, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Says what the user should know before the first training.</summary>
    public void Introduce(Incarnation nodes)
    {
        if (_isIntroduced)
            return;
        _isIntroduced = true;
        // A parent has printed all notes, but it opens no device.
        foreach (string note in nodes.Setup!.Warnings.Where(note => Plan.Experiment.DeviceNotes?.Contains(note) ?? true))
            Observer.Tell($"note: {note}");
        if (!Plan.Options.WithParent && MemberRecord.NoteOnMeasures(Plan.Experiment) is { } unrecorded)
            Observer.Tell($"note: {unrecorded}");
        if (nodes.Member is { Request.Ends: false } && nodes.Role.Trains)
            Observer.Tell("note: without --out DIR, this process runs beyond the limits of stop, until it is stopped");
    }

    /// <summary>Says once where the process listens.</summary>
    public void Announce(ClusterHost host)
    {
        if (_isAnnounced)
            return;
        _isAnnounced = true;
        (string name, HostOptions options) = (Plan.Name, host.Options);
        bool isLoopback = IPAddress.TryParse(host.Address.Host, out IPAddress? address) && IPAddress.IsLoopback(address);
        if (Plan.Invitation is null)
            Observer.Announce(host);
        else if (options.OutboundOnly)
            Observer.Tell($"{name} listens on nothing, and is called through the members that do");
        else
            Observer.Tell($"{name} listens at {host.Address}{(isLoopback ? "; only sites on this machine can reach that address" : "")}");
        if (options.Certificate is { IsShared: false } certificate && !certificate.Bears(name))
            Observer.Tell(
                $"note: the certificate does not bear the name '{name}', so this process does not check the names of listening members"
            );
    }

    public void Notice(string line) => Notice(NoticeKind.General, line);

    private void Notice(NoticeKind kind, string line)
    {
        // A site and a pool say by name who is there. The nodes' words on members and pauses would only repeat that.
        // A parent says itself when its members pause.
        if (kind == NoticeKind.Pause && Plan.Options.WithParent && !Observer.IsVerbose)
            return;
        if (kind == NoticeKind.General || (Plan.Invitation is null && (!Options.Ownership.TellsOfMembers || Observer.IsVerbose)))
            Observer.Tell(line);
        Observer.Note(line);
    }
}
