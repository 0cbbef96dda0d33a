using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>Keeps a member's <see cref="DecisionLog"/> equal to the copies of the others, through crashes and changes of the members.</summary>
internal sealed class LogReplicator(AgreementPlan plan, AgreementState state, Action<AgreementState> store)
{
    public AgreementState AgreementState { get; private set; } = state;

    public DecisionLog Log => AgreementState.Log;

    /// <summary>Begins a round: all its members adopt the latest log that one of them has, and a majority confirms it.</summary>
    /// <returns>Null, or a member that has written the result and has since begun anew. Then nobody adopts anything.</returns>
    public async Task<string?> Recall(SumRound round, bool hasPartialResult)
    {
        Store(AgreementState with { Attempt = round.Attempt });
        Version own = new(round.Self, Log.Ballot, Log.Decisions.Count, Log.Confirmed)
        {
            HasResult = Log.On(Decision.Result) is not null,
            Informed = plan.MayTrainAnew && !hasPartialResult ? AgreementState.Informed : null,
        };
        Version[] versions = await round.Union(own);
        string[] informed = [.. versions.SelectMany(version => version.Informed ?? []).Distinct()];
        IEnumerable<string> withoutResult = versions.Where(each => !each.HasResult).Select(each => round.Members[each.Member].Name);
        if (withoutResult.FirstOrDefault(informed.Contains) is { } renewed)
            return renewed;
        // Each part of a pool has all nodes, and so decides alike. But one may have come further.
        Version latest = plan.PartsGoOn
            ? versions.MaxBy(version => (version.HasResult, version.Decisions, version.Ballot))!
            : versions.MaxBy(version => (version.Ballot, version.Decisions))!;
        if (latest.Decisions == 0)
            return null;
        DecisionLog log = Log;
        if (versions.Any(version => (version.Ballot, version.Decisions) != (latest.Ballot, latest.Decisions)))
            log = DecisionLog.Parse(await round.Broadcast(latest.Member == round.Self ? log.ToBytes() : null));
        log = log with { Confirmed = Math.Min(log.Decisions.Count, versions.Max(version => version.Confirmed)) };
        AgreementState adopted = AgreementState with { Log = log, Informed = informed.Length > 0 ? informed : AgreementState.Informed };
        if (new Quorum(plan, round.Members, log).IsMajority)
            await Confirm(round, adopted);
        else
            Store(adopted);
        return null;
    }

    /// <summary>Adds a decision, on which all members of the round agree. They must have more than half of the nodes.</summary>
    public Task Decide(SumRound round, string topic, byte[] value) =>
        Append(round, new(topic, [.. round.Members.Select(member => member.Name)], value));

    /// <summary>Makes the last decision name all who are owed the result: those present, and while nodes are missing, those before.</summary>
    public Task NoteMembers(SumRound round, Quorum quorum)
    {
        IReadOnlyList<string> before = Log.Decisions.LastOrDefault(decision => decision.Topic != Decision.Excluded)?.Members ?? [];
        string[] owed = [.. quorum.Present.Union(quorum.IsComplete ? [] : before)];
        return owed.ToHashSet().SetEquals(before) ? Task.CompletedTask : Append(round, new(Decision.Training, owed, []));
    }

    /// <summary>Notes the nodes that some member knows to be excluded, so that the result may lack them at a later start too.</summary>
    public async Task NoteExcluded(SumRound round, IReadOnlyList<int> own)
    {
        int[] excluded = [.. (await round.Union(own.ToArray())).Distinct().Order()];
        if (excluded.Length > 0)
            await Decide(round, Decision.Excluded, Folds.Lines(excluded));
    }

    /// <summary>Notes that the member may leave, and which members have the result.</summary>
    public void Close(IEnumerable<string> informed) => Store(AgreementState with { IsOver = true, Informed = [.. informed] });

    private Task Append(SumRound round, Decision decision) =>
        Confirm(round, AgreementState with { Log = Log with { Decisions = Log.Decisions.Add(decision) } });

    private async Task Confirm(SumRound round, AgreementState next)
    {
        Store(next with { Log = next.Log with { Ballot = round.Attempt } });
        // This sum has a total only when every member has stored the log.
        await round.Sum(new());
        Store(AgreementState with { Log = Log with { Confirmed = Log.Decisions.Count } });
    }

    private void Store(AgreementState next)
    {
        store(next);
        AgreementState = next;
    }

    private sealed record Version(int Member, long Ballot, int Decisions, int Confirmed)
    {
        public bool HasResult { get; init; }

        /// <summary>The members that are known to have written the result; null where none can begin anew.</summary>
        public IReadOnlyList<string>? Informed { get; init; }
    }
}
