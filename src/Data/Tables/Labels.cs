namespace Gossip.Objectives;

/// <summary>What the targets of a loss are.</summary>
public enum Labels
{
    /// <summary>Any numbers.</summary>
    Numbers,

    /// <summary>One number or several a row.</summary>
    Vectors,

    /// <summary>Numbers from 0 on, such as how often something happened.</summary>
    Counts,

    /// <summary>Two classes: −1 and 1, or 0 and 1 in files.</summary>
    Signs,

    /// <summary>Classes 0, 1, 2, …</summary>
    Classes,
}
