using Gossip.Hosting.Members;

namespace Gossip.Hosting;

/// <summary>The result of a pool. Its history has compared all that can be, so the member asks nobody.</summary>
internal sealed class PoolResult(RunningProcess process, PoolProcess pool) : IStoredResult
{
    public Task<Verdict> Confirm(Incarnation nodes)
    {
        Member member = nodes.Member!;
        string inputs = member.Past!.HasUnknown
            ? "but not all inputs could be compared; other folders start a new run"
            : "with the same inputs";
        if (process.Host is null)
            process.Observer.Tell($"note: {member.Work!.Stored = $"this is a stored result: the run has finished before, {inputs}"}");
        return Task.FromResult(Verdict.Keep);
    }

    /// <summary>A process that is stopped before its folder has the result has none.</summary>
    public async Task<ProcessEnd> Write(Member member)
    {
        await member.Write(pool.Run.Result!);
        member.Work!.Summary = await pool.Keeping.Publish(member.Work.Setup, process.Stopped);
        if (member.Work.Summary is null && pool.Folders.Output is not null)
            return new();
        pool.Membership.Amend(claim => claim with { HasStored = true });
        return new(Work: member.Work);
    }
}
