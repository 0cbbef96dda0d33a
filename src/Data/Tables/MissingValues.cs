namespace Gossip.Objectives;

/// <summary>What is done about values that a file does not have.</summary>
public enum MissingValues
{
    /// <summary>Files with gaps are not read.</summary>
    Refuse,

    /// <summary>Rows with gaps are left out.</summary>
    Drop,

    /// <summary>The mean of the column takes their place.</summary>
    Mean,

    /// <summary>The median of the column takes their place.</summary>
    Median,

    /// <summary>The mean takes their place, and a feature more says where.</summary>
    Indicator,
}
