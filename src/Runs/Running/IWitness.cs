using Gossip.Experiments.Running;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>Whoever has seen a run to its end, and knows what no measurement says.</summary>
internal interface IWitness
{
    /// <summary>A hash of the state at the end: equal for equal runs.</summary>
    string Digest { get; }

    /// <summary>Writes what is left beside report and summary: state, events, a network's parameters.</summary>
    void Leave(RunFolder folder);

    /// <summary>Adds to a summary what only this kind of run has.</summary>
    Summary Add(Summary summary, Outcome run, CancellationToken stop);
}
