namespace Gossip.Objectives;

/// <summary>What dates in a table are.</summary>
public enum DateColumns
{
    /// <summary>Texts as others.</summary>
    Text,

    /// <summary>Numbers of days since the beginning of 1970, with fractions where there are times.</summary>
    Days,
}
