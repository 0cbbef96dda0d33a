using Gossip.Core;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster;
using Gossip.Runs.Families.Federated;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting;

/// <summary>What a process keeps open while it runs: the locks of its checkpoints and events, its log of events, and its privacy ledger.</summary>
internal sealed class ProcessFiles : IDisposable
{
    private readonly Stack<IDisposable> _open = [];
    private readonly FolderLock? _held;

    /// <exception cref="InputException">Another process writes there, or a file cannot be written.</exception>
    public ProcessFiles(ProcessPlan plan, MemberCheckpoints? checkpoints, CancellationToken stop)
    {
        try
        {
            Checkpoints = checkpoints;
            if (checkpoints is not null)
            {
                _held = Hold(checkpoints.Lock(Timeouts.EarlierProcess, stop));
                Hold(new FolderFence(checkpoints.Folder, () => IsLost));
            }
            if (plan.Options.Events is { } events)
            {
                Hold(FolderLock.Take(Path.GetDirectoryName(Path.GetFullPath(events))!, Path.GetFileName(events), stop: stop));
                if (plan.HasServer)
                    Updates = Hold(new UpdateLog(events));
                else
                    Recorder = Hold(new EventRecorder(events));
            }
            Ledger = checkpoints is null || plan.IsVirtual ? null : new(checkpoints.Folder);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public MemberCheckpoints? Checkpoints { get; }

    /// <summary>Whether another process has taken the checkpoints over.</summary>
    public bool IsLost => _held?.IsLost == true;

    public EventRecorder? Recorder { get; }

    public UpdateLog? Updates { get; }

    public Ledger? Ledger { get; }

    /// <summary>The checkpoints of a process; null where it keeps none, and in a pool.</summary>
    public static MemberCheckpoints? CheckpointsOf(ProcessPlan plan) =>
        plan.CheckpointFolder is { } folder && !plan.Options.AnyNodes
            ? new(Path.GetFullPath(folder), plan.Name, plan.Invitation) { HasParent = plan.Options.WithParent }
            : null;

    public void Dispose()
    {
        while (_open.TryPop(out IDisposable? each))
            each.Dispose();
    }

    private T Hold<T>(T opened)
        where T : IDisposable
    {
        _open.Push(opened);
        return opened;
    }
}
