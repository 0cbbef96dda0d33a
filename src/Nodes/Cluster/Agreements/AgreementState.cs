namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>The durable state of a member of a run: what it must still know after a crash.</summary>
/// <param name="Attempt">The highest attempt in which the member has contributed.</param>
/// <param name="Log">The member's log.</param>
/// <param name="IsOver">Whether the member has its result, and has stopped waiting for the others.</param>
internal sealed record AgreementState(long Attempt, DecisionLog Log, bool IsOver)
{
    public static AgreementState Blank { get; } = new(0, DecisionLog.Empty, false);

    /// <summary>The members that are known to have written the result; null until one has left, and in earlier releases.</summary>
    public IReadOnlyList<string>? Informed { get; init; }

    /// <summary>The members that are owed the result, and are not known to have it.</summary>
    public IReadOnlyList<string> Latecomers => Log.On(Decision.Result) is { } result ? [.. Owed.Except(Informed ?? result.Members)] : [];

    /// <summary>Whether the result was decided without a member that is owed it.</summary>
    public bool HasGivenUpMember => Log.On(Decision.Result) is { } result && Owed.Except(result.Members).Any();

    /// <summary>The same run with its set-up, but without its result.</summary>
    public AgreementState Reopened()
    {
        DecisionLog log = Log with { Decisions = Log.Decisions.RemoveAll(each => each.Topic is Decision.Result or Decision.Excluded) };
        return new(Attempt, log with { Confirmed = Math.Min(log.Confirmed, log.Decisions.Count) }, IsOver: false);
    }

    /// <summary>The members of the result, and of the decision before it.</summary>
    private IEnumerable<string> Owed =>
        Log.Decisions.Where(decision => decision.Topic != Decision.Excluded).TakeLast(2).SelectMany(decision => decision.Members);
}
