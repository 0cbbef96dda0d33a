namespace Gossip.Objectives.Likelihoods;

/// <summary>The devices of all nodes, for linear losses. The project Torch implements it.</summary>
internal interface ILinearDevices
{
    /// <summary>What the user should know of them, a sentence each. They are known once rows are held.</summary>
    IReadOnlyList<string> Notes { get; }

    /// <summary>Whether the CPU was chosen after all. That is known once rows are held.</summary>
    bool IsCpu { get; }

    /// <summary>AᵀA in float64, on a device of this process; null where that is left to the CPU. Both are given row after row.</summary>
    double[]? GramOf(ReadOnlySpan<double> a, int width) => null;

    /// <summary>Puts rows on a node's device; null where that is the CPU.</summary>
    IRowsOnDevice? Hold(LinearData data, int node);
}
