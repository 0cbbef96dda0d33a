namespace Gossip.Nodes.Cluster.Node;

/// <summary>Why an era begins.</summary>
internal enum EraCause
{
    /// <summary>Members or rates have changed, or a node cannot go on as it is. The era begins with a census.</summary>
    Change,

    /// <summary>A stage has ended that all members have begun together.</summary>
    StageEnd,
}

/// <summary>
/// The numbers of eras. A message has only the number of its era, and the higher one wins. So the number also tells the cause:
/// where a method has stages, the causes take turns.
/// </summary>
/// <param name="HasStages">Whether the method has stages.</param>
internal readonly record struct EraCount(bool HasStages)
{
    public EraCause CauseOf(ulong era) => HasStages && era % 2 == 0 ? EraCause.StageEnd : EraCause.Change;

    /// <summary>The first era after another that has some cause.</summary>
    public ulong After(ulong era, EraCause cause) => CauseOf(era + 1) == cause ? era + 1 : era + 2;
}
