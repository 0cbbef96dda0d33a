namespace Gossip.Nodes.Studies;

/// <summary>What a member of a study must still know after a crash.</summary>
/// <param name="Attempt">The highest attempt in which the member has contributed.</param>
/// <param name="Minutes">The member's minutes.</param>
/// <param name="IsOver">Whether the member has its result, and no other member needs it any more.</param>
internal sealed record Notebook(long Attempt, Minutes Minutes, bool IsOver)
{
    public static Notebook Blank { get; } = new(0, Minutes.Empty, false);
}
