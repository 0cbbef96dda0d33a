using Gossip.Core;

namespace Gossip.Peers;

/// <summary>A training loop whose state a pool can keep in its snapshots.</summary>
internal interface IStoredLoop : IPeerDriver
{
    /// <summary>Asks for the state of the optimizer, which the loop copies after its next step. It is empty where there is none.</summary>
    Task<Blob> SaveOptimizer();

    /// <summary>Gives the loop such a state, before its first step.</summary>
    void RestoreOptimizer(Blob state);
}
