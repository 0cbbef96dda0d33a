using Gossip.Core;
using Gossip.Hosting.Members;
using Gossip.Hosting.Pools;
using Gossip.Nodes.Cluster;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting;

/// <summary>
/// The start of a pool's member: it hashes its inputs, compares them with its folders, and takes up the run that it finds there.
/// </summary>
internal sealed class PoolStart
{
    private static readonly TimeSpan s_retry = TimeSpan.FromSeconds(2);

    private readonly RunningProcess _process;

    public PoolStart(RunningProcess process)
    {
        _process = process;
        if (Plan.Options.Folder is not null)
            RunExports.Check(Plan.Experiment);
        int nodes = NodeCount.Of(Plan.Experiment)!.Value;
        Keeper = new(process.Platform, process.Notice);
        Folders = new(Plan.CheckpointFolder, Plan.Options.Folder, Plan.Options.Job, nodes, process.Platform, process.Notice);
    }

    public ProcessPlan Plan => _process.Plan;

    public PoolFolders Folders { get; }

    public FolderKeeper Keeper { get; }

    /// <summary>The run as far as its folder has it.</summary>
    public PoolRun Stored { get; private set; } = null!;

    /// <exception cref="InputException">The inputs are wrong, or the folders belong to others.</exception>
    public async Task<ProcessLoop> Open(Verdict earlier)
    {
        await (earlier.WhyAnew is { } reason ? TakeUp(reason) : Compare());
        PoolProcess pool = new(_process, Folders, Keeper, Stored);
        PoolResult result = new(_process, pool);
        return new(_process, new PoolNodes(_process, pool), result, new PoolDeparture(_process, pool, result));
    }

    /// <summary>Compares the inputs with the folders, and takes up the run that is there.</summary>
    public async Task Compare()
    {
        (RunIdentity? stored, RunIdentity? ofResults) = (null, null);
        bool isThere = await Insist(Folders.Kept, () => stored = Folders.StoredIdentity(), mayHang: true);
        if (stored is null && Folders.Output is { } output)
            await TryBriefly(output.Folder, () => ofResults = Folders.IdentityOfResults());
        _process.Plan = Plan.Continuing(stored ?? ofResults, _process.Observer.Tell);
        Stored = await NewRun();
        string? whyAnew = null;
        if (isThere && await Insist(Folders.Kept, () => whyAnew = Folders.Compare(Stored.Inputs)))
            await TakeUp(whyAnew);
    }

    private async Task TakeUp(string? whyAnew)
    {
        if (whyAnew is not null)
        {
            _process.Plan = _process.Asked;
            Stored = await NewRun();
            _process.Notice($"note: this run trains anew, and the earlier one is moved aside: {whyAnew}");
        }
        await Insist(Folders.Kept, () => Folders.TakeUp(Stored, whyAnew is not null, ends: !Plan.Options.IsEndless));
        // The training does not need this folder, so it is compared later if it cannot be read now.
        if (Folders.Output is not { } output)
            return;
        await TryBriefly(output.Folder, () =>
        {
            Folders.TakeUpResults(Stored.Inputs, whyAnew is not null);
            if (Stored.Result is null)
                _process.Observer.LackResult();
        });
    }

    private Task<PoolRun> NewRun() =>
        _process.Platform.OnOwnThread(() =>
            new PoolRun(
                new(Plan.Experiment, _process.Hashes),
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
            await Task.Delay(s_retry, _process.Platform, _process.Stop);
        }
        return true;
    }

    /// <summary>Work in a folder that does not answer goes on, but the process does not wait for it.</summary>
    private async Task<bool> TryBriefly(SharedFolder folder, Action work)
    {
        Task<bool> attempt = Keeper.Try(folder, work);
        return await Task.WhenAny(attempt, Task.Delay(Timeouts.FolderAtStart, _process.Platform, _process.Stop)) == attempt
            && await attempt;
    }
}
