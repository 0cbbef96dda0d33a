namespace Gossip.Papers.Curricula;

/// <summary>Which rows or clients come into play first.</summary>
internal enum Ranking
{
    /// <summary>All at once.</summary>
    All,

    /// <summary>Those with the least loss.</summary>
    Easy,

    /// <summary>Those with the largest.</summary>
    Anti,

    /// <summary>Any, drawn anew in each round.</summary>
    Random,
}
