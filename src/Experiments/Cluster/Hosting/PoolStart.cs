using Gossip.Core;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Cluster.Pools;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Nodes.Vitals;

namespace Gossip.Experiments.Cluster.Hosting;

/// <summary>
/// The start of a pool's member: it hashes its inputs, compares them with its folders, and takes up the run that it finds there.
/// </summary>
internal sealed class PoolStart
{
    private static readonly TimeSpan s_retry = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(10);

    private readonly ProcessPlan _asked;
    private readonly ProcessObserver _observer;
    private readonly Platform _platform;
    private readonly CancellationToken _stop;

    private PoolStart(ProcessPlan plan, ProcessFiles files, ProcessObserver observer, CancellationToken stop)
    {
        (_asked, Plan, Files, _observer, _stop) = (plan, plan, files, observer, stop);
        _platform = Platform.Of(plan.Options.TimeProvider);
        Keeper = new(_platform, Tell);
        Folders = new(plan.CheckpointFolder, plan.Options.Folder, plan.Options.Job, NodeCount.Of(plan.Experiment)!.Value, _platform, Tell);
    }

    /// <summary>The plan, in the edition of the stored run.</summary>
    public ProcessPlan Plan { get; private set; }

    public ProcessFiles Files { get; }

    public FileHashes Hashes { get; } = new();

    public PoolFolders Folders { get; }

    public FolderKeeper Keeper { get; }

    /// <summary>The run as far as its folder has it.</summary>
    public PoolRun Stored { get; private set; } = null!;

    /// <summary>Runs a member of a pool to its end.</summary>
    /// <exception cref="InputException">The inputs are wrong, or the folders belong to others.</exception>
    public static async Task<ProcessEnd> Run(
        ProcessPlan plan,
        ProcessFiles files,
        ProcessObserver observer,
        Health health,
        CancellationToken stop
    )
    {
        if (plan.Options.Folder is not null)
            Exports.RunExports.Check(plan.Experiment);
        PoolStart start = new(plan, files, observer, stop);
        for (Func<Task> open = start.Open; ; )
        {
            Task opened = open();
            if (await Task.WhenAny(opened, Background.Never.WaitAsync(stop)) != opened || stop.IsCancellationRequested)
                return new();
            await opened;
            PoolStages stages = new(start, observer, health, stop);
            ProcessEnd end = await stages.Run();
            if (stages.WhyAnew is not { } reason)
                return end;
            open = () => start.TakeUp(reason);
        }
    }

    private async Task Open()
    {
        (RunIdentity? stored, RunIdentity? ofResults) = (null, null);
        bool isThere = await Insist(Folders.Kept, () => stored = Folders.StoredIdentity(), mayHang: true);
        if (stored is null && Folders.Output is { } output)
            await TryBriefly(output.Folder, () => ofResults = Folders.IdentityOfResults());
        Plan = _asked.InEdition((stored ?? ofResults) is { } identity ? StoredEdition.Of(identity) : null, _observer.Tell) ?? _asked;
        Stored = await NewRun();
        string? whyAnew = null;
        if (isThere && await Insist(Folders.Kept, () => whyAnew = Folders.Compare(Stored.Inputs)))
            await TakeUp(whyAnew);
    }

    private async Task TakeUp(string? whyAnew)
    {
        if (whyAnew is not null)
        {
            Plan = _asked;
            Stored = await NewRun();
            Tell($"note: this run trains anew, and the earlier one is moved aside: {whyAnew}");
        }
        await Insist(Folders.Kept, () => Folders.TakeUp(Stored, whyAnew is not null, ends: !Plan.Options.IsEndless));
        // The training does not need this folder, so it is compared later if it cannot be read now.
        if (Folders.Output is not { } output)
            return;
        await TryBriefly(output.Folder, () =>
        {
            Folders.TakeUpResults(Stored.Inputs, whyAnew is not null);
            if (Stored.Result is null)
                _observer.LackResult();
        });
    }

    private Task<PoolRun> NewRun() =>
        _platform.OnOwnThread(() =>
            new PoolRun(
                new(Plan.Experiment, Hashes),
                new(NodeCount.Of(Plan.Experiment)!.Value, AbsenceRules.NeedsEachNode(Plan.Experiment))
            )
        );

    /// <summary>
    /// Does work in a folder, until it is done. A process with seeds tries once, since it can find its pool without the folder.
    /// </summary>
    private async Task<bool> Insist(SharedFolder? folder, Action work, bool mayHang = false)
    {
        while (folder is not null && !await (mayHang && Plan.Address.Seeds.Count > 0 ? TryBriefly(folder, work) : Keeper.Try(folder, work)))
        {
            if (Plan.Address.Seeds.Count > 0)
                return false;
            await Task.Delay(s_retry, _platform, _stop);
        }
        return true;
    }

    /// <summary>Work in a folder that does not answer goes on, but the process does not wait for it.</summary>
    private async Task<bool> TryBriefly(SharedFolder folder, Action work)
    {
        Task<bool> attempt = Keeper.Try(folder, work);
        return await Task.WhenAny(attempt, Task.Delay(s_patience, _platform, _stop)) == attempt && await attempt;
    }

    private void Tell(string line)
    {
        _observer.Tell(line);
        _observer.Note(line);
    }
}
