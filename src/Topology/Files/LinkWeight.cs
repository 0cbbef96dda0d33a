namespace Gossip.Topology;

/// <summary>What the numbers at the links of a file are.</summary>
public enum LinkWeight
{
    /// <summary>Exchanges per unit of time.</summary>
    Rate,

    /// <summary>The cost of an exchange.</summary>
    Cost,

    /// <summary>What a message takes, in milliseconds.</summary>
    Latency,

    /// <summary>What a link carries in a time: an exchange costs its inverse.</summary>
    Bandwidth,

    /// <summary>Kilometres.</summary>
    Length,

    /// <summary>Nothing that counts here.</summary>
    Ignore,

    /// <summary>What a whole exchange takes, in milliseconds.</summary>
    Time,

    /// <summary>What it costs to have the link.</summary>
    Price,
}
