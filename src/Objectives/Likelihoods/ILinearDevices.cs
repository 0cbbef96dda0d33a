using Gossip.Data.Tables;

namespace Gossip.Objectives.Likelihoods;

/// <summary>The devices of all nodes, for linear losses. The project Torch implements it.</summary>
internal interface ILinearDevices
{
    /// <summary>What the user should know of them, a sentence each. They are known once rows are held.</summary>
    IReadOnlyList<string> Notes { get; }

    /// <summary>Whether the CPU was chosen after all. That is known once rows are held.</summary>
    bool IsCpu { get; }

    /// <summary>Whether it is decided where the rows go. With <c>auto</c>, the first rows that are held decide that.</summary>
    bool IsChosen => true;

    /// <summary>A sum of products of rows with so many numbers, on a device of this process; null where that is left to the CPU.</summary>
    IProductSum? NewProductSum(int width) => null;

    /// <summary>Puts rows on a node's device; null where that is the CPU.</summary>
    IRowsOnDevice? Hold(LinearData data, int node);
}
