namespace Gossip.Objectives.Measures;

/// <summary>What kind of numbers a column has.</summary>
public enum MeasureKind
{
    /// <summary>Any; less is better.</summary>
    Number,

    /// <summary>Whole ones that grow.</summary>
    Count,

    /// <summary>Those that fall to zero by factors, so that means are those of logarithms.</summary>
    Distance,

    /// <summary>Those of which more is better.</summary>
    Quality,

    /// <summary>Those that are spent. A run ends before they pass their limit.</summary>
    Budget,
}
