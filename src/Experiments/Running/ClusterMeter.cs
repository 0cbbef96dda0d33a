using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Live;
using Gossip.Topology;

namespace Gossip.Experiments.Processes;

/// <summary>Measures one kind of run on a cluster from what its processes say.</summary>
internal abstract class ClusterMeter : IWitness, IDisposable
{
    /// <summary>The start of the run.</summary>
    public abstract Row Start { get; }

    /// <summary>|xᵢ − x*|² of every node as it was last heard of; null where no optimum is known.</summary>
    public virtual IReadOnlyList<double>? NodeErrors => null;

    /// <summary>The graph when everybody is there; null of a run with a server.</summary>
    public virtual Graph? Graph => null;

    /// <inheritdoc/>
    public abstract string Digest { get; }

    /// <summary>What a reader of real time, of deaths and of absences should know, as sentences that end.</summary>
    public abstract (string RealTime, string Deaths, string Absence) Cautions { get; }

    /// <summary>What else the reader should know, a sentence each.</summary>
    public virtual IEnumerable<string> Doubts => [];

    /// <summary>Whether <see cref="End"/> has brought a trained model.</summary>
    public virtual bool HasModel => true;

    /// <summary>Measures; null while nothing has begun.</summary>
    public abstract Measurement? Measure(IReadOnlyList<ProcessReport> reports, RunCounters counters);

    /// <summary>How many releases a node has asked of its privacy account, as far as has been heard.</summary>
    public abstract double Releases(int node, RunCounters counters);

    /// <summary>Whether it ends here for a reason of its own kind.</summary>
    public virtual StopReason? Judge(Measurement reading) => null;

    /// <summary>Takes in all rows of the end, and the last measurement where these say more.</summary>
    public abstract Measurement? End(IReadOnlyList<ProcessReport> reports, RunCounters counters);

    /// <summary>Puts together what processes have recorded.</summary>
    public virtual void Merge(TextWriter text, IEnumerable<string> recordings) => EventFile.Merge(text, recordings);

    /// <inheritdoc/>
    public abstract void Leave(RunFolder folder);

    /// <inheritdoc/>
    public abstract Summary Add(Summary summary, Outcome run, CancellationToken stop);

    /// <inheritdoc/>
    public virtual void Dispose() => GC.SuppressFinalize(this);
}
