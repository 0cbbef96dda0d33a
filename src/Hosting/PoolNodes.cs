using System.Collections.Immutable;
using Gossip.Hosting.Pools;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Hosting;

/// <summary>The nodes of a member of a pool: those that it is dealt or offered, and at last some with which it writes the result.</summary>
internal sealed class PoolNodes(RunningProcess process, PoolProcess pool) : INodeSource
{
    private readonly PoolMembership _membership = pool.Membership;
    private readonly PoolRecovery _recovery = new(process, pool);
    private DueNodes _due = new([]);
    private Task _fetched = Task.CompletedTask;

    public Task Interrupted => pool.Interrupted;

    public async Task<bool> AwaitNodes()
    {
        while (!process.IsStopped)
        {
            Task changed = _membership.Changed;
            if (pool.Keeping.Refused.IsFaulted)
                await pool.Keeping.Refused;
            if (pool.Run.Result is not null)
                return Expect(OfResult());
            if (process.Host is null)
                await pool.Join();
            else if (process.Host.Ended.IsCompleted)
                return false;
            else if (_membership.Finisher is { } finisher)
                await FetchResult(finisher);
            else if (_membership.Assignment is { Nodes.IsEmpty: false } assignment)
                return Expect(new(assignment.Nodes, assignment));
            else if (_membership.Offered is var offered && !offered.Except(_membership.Claim.Loaded).Any())
                await StandBy(changed);
            else if (await PrepareToLoad(offered))
                return true;
        }
        return false;
    }

    public Incarnation Take()
    {
        _recovery.BeginAttempt();
        WorkWatch.Watched loading = _membership.Work.Begin(PoolProcess.Loading, _due.Nodes.Length);
        try
        {
            ProcessPlan plan = process.Plan.With(_due.Nodes, pool.Kept);
            PoolHistory history = new(pool.Run, plan.Experiment, process.Hashes, pool.Folders.Kept?.Path ?? plan.Name)
            {
                HasFoundResult = process.Host is null,
                MayReplace = pool.Folders.IsOfNewJob,
            };
            // The result may have come since the nodes were due.
            bool onlyLoads = _due.Assignment is null || history.Earlier is { IsOver: true };
            HostOptions options = process.Options with { Assignment = onlyLoads ? null : _due.Assignment, Nodes = _due.Nodes };
            return new(process, plan, options, KeepInPool) { IsTrial = _due.IsTrial };

            Members.MemberRequest KeepInPool(Members.MemberRequest request) =>
                request with
                {
                    History = history,
                    SharedOutput = pool.Folders.Output,
                    Loading = loading,
                    OnlyLoads = onlyLoads,
                };
        }
        catch
        {
            loading.Dispose();
            throw;
        }
    }

    /// <summary>The members that had the nodes have their checkpoints. Those of a lost member are only in its snapshots.</summary>
    public async Task Claim(Incarnation nodes)
    {
        if (nodes.Options.Assignment is null)
            return;
        await pool.Swap(nodes.Options);
        Task all = Task.WhenAll(AskHolders(_due.Nodes), pool.Run.State.NeedsEachNode ? pool.Keeping.Recall() : Task.CompletedTask);
        _fetched = Task.WhenAny(all, process.Delay(Timeouts.NodeHandover));
    }

    public Task FetchCheckpoints(Incarnation nodes) => _fetched;

    public Task<bool> Recover(Exception cause, Incarnation? nodes) => _recovery.From(cause, _due, nodes);

    private bool Expect(DueNodes due)
    {
        if (pool.Run.Result is null)
            process.Health.StandBy("it is loading its nodes");
        _due = due;
        pool.KeepFor(due.Nodes);
        return true;
    }

    /// <summary>One node tells the features. But only all show that the user's code is the same, so it tries them part by part.</summary>
    private DueNodes OfResult()
    {
        bool hasCode = process.Plan.Options.RowsOf is not null || IdentityParts.CodeOf(process.Plan.Experiment) is not null;
        int[][] parts = [.. Enumerable.Range(0, hasCode && process.Host is null ? pool.Nodes : 1).Chunk(_membership.Claim.Most)];
        int tried = Math.Max(0, Array.FindIndex(parts, part => part.SequenceEqual(_membership.Claim.Loaded)));
        int next = (tried + 1) % parts.Length;
        return new([.. parts[next]]) { IsTrial = next > 0 };
    }

    /// <summary>A spare builds the nodes that it is offered, while all others train on. Returns false if it is interrupted first.</summary>
    private async Task<bool> PrepareToLoad(ImmutableArray<int> offered)
    {
        Show("loading as a spare");
        Expect(new(offered) { IsTrial = true });
        // The set-up tells it how to prepare its rows, and the holders what their code has answered.
        await Task.WhenAny(AskHolders(offered), Interrupted);
        return !Interrupted.IsCompleted;
    }

    /// <summary>A spare counts as ready, or a scheduler would end the whole job.</summary>
    private async Task StandBy(Task changed)
    {
        bool isSpare = _membership.Assignment.Incarnation > 0;
        Show(
            isSpare ? "waiting as a spare"
            : _membership.Deal.Assignments.IsEmpty ? "looking for the pool"
            : "waiting for the pool's next move"
        );
        if (isSpare && _membership.Offered.IsEmpty)
            pool.KeepFor([]);
        if (isSpare)
            process.Health.Trust();
        else
            process.Health.StandBy("it is looking for its pool");
        await Task.WhenAny(changed, Interrupted);
    }

    private async Task FetchResult(PeerAddress finisher)
    {
        process.Observer.Progress("fetching the result");
        await Task.WhenAny(pool.Keeping.Exchange.Pull(finisher), process.Stopped);
        await Task.WhenAny(Interrupted, process.Delay(PoolProcess.Moment));
    }

    private Task<long[]> AskHolders(ImmutableArray<int> nodes) =>
        Task.WhenAll(_membership.HoldersOf(nodes).Select(pool.Keeping.Exchange.Pull));

    private void Show(string standing) => process.Observer.Progress(process.Host!.Options.Member!.Standing = standing);
}

/// <summary>The nodes that a member of a pool builds next, with their assignment if it is to train them.</summary>
internal sealed record DueNodes(ImmutableArray<int> Nodes, Assignment? Assignment = null)
{
    /// <inheritdoc cref="Incarnation.IsTrial"/>
    public bool IsTrial { get; init; }
}
