namespace Gossip.Papers.Curricula;

/// <summary>How the share of items in play rises with u, from 0 to 1.</summary>
internal enum Pacing
{
    /// <summary>As u.</summary>
    Linear,

    /// <summary>As u².</summary>
    Quad,

    /// <summary>As √u.</summary>
    Sqrt,

    /// <summary>At once, at the end.</summary>
    Step,

    /// <summary>As e^(10u) − 1.</summary>
    Exp,

    /// <summary>As 1 + log(u + e⁻¹⁰)/10.</summary>
    Log,
}
