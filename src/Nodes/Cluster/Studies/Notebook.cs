namespace Gossip.Nodes.Studies;

/// <summary>What a member of a study must still know after a crash.</summary>
/// <param name="Attempt">The highest attempt in which the member has contributed.</param>
/// <param name="Minutes">The member's minutes.</param>
/// <param name="IsOver">Whether the member has its result, and has stopped waiting for the others.</param>
internal sealed record Notebook(long Attempt, Minutes Minutes, bool IsOver)
{
    public static Notebook Blank { get; } = new(0, Minutes.Empty, false);

    /// <summary>The members that were known to have the result when this one left; null before that, and in earlier releases.</summary>
    public IReadOnlyList<string>? Informed { get; init; }

    /// <summary>The members that took part in the whole set-up, and are not known to have the result.</summary>
    public IReadOnlyList<string> Latecomers =>
        Minutes.On(Decision.Result) is { } result
            ? [.. Minutes.Decisions.TakeLast(2).SelectMany(decision => decision.Members).Except(Informed ?? result.Members)]
            : [];
}
