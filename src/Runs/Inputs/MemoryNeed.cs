namespace Gossip.Runs.Inputs;

/// <summary>The memory that a process of a cluster is about to take.</summary>
/// <param name="Bytes">What it will hold at one time, on the heap and outside it.</param>
/// <param name="Possible">The bytes that it may need in addition, depending on what its files turn out to hold.</param>
internal sealed record MemoryNeed(long Bytes, long Possible = 0)
{
    /// <summary>Whether the count includes the tables that were read before. Otherwise the need comes on top of all that is held now.</summary>
    public bool HasTables { get; init; }
}
