namespace Gossip.Objectives;

/// <summary>How fractions are written in text.</summary>
public enum DecimalMark
{
    /// <summary>As it looks.</summary>
    Auto,

    /// <summary>3.14; commas separate thousands.</summary>
    Point,

    /// <summary>3,14; points separate thousands.</summary>
    Comma,
}
