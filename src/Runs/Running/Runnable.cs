using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>What runs in virtual time: it can be measured, saved and gone on with at any moment.</summary>
internal abstract class Runnable : IWitness, IDisposable
{
    /// <summary>The runtime's name.</summary>
    public abstract string Runtime { get; }

    /// <summary>Virtual time reached.</summary>
    public abstract double Time { get; }

    /// <summary>The last time that is measured.</summary>
    public abstract double End { get; }

    /// <summary>Why it ends there.</summary>
    public virtual StopReason AtEnd => StopReason.Time;

    /// <summary>Whether there is nothing further to run before.</summary>
    public virtual bool IsOver => false;

    /// <summary>Why it ends then.</summary>
    public virtual StopReason WhenOver => StopReason.Stream;

    /// <summary>Whether it may go on another day although it has ended.</summary>
    public virtual bool MayGoOn => false;

    /// <summary>The least distance of two measurements as a share of the time so far, which keeps those of an endless run few.</summary>
    public virtual double Spacing => 0;

    /// <summary>Events so far, by which speed is told.</summary>
    public abstract long Events { get; }

    /// <summary>Virtual time that the first slice may take.</summary>
    public virtual double Slice => 1;

    /// <summary>How many numbers <see cref="Save"/> writes, about; 0 where a slice is never left in the middle.</summary>
    public virtual long Numbers => 0;

    /// <summary>What errors are relative to; NaN before the first measurement, and where there are none.</summary>
    public virtual double Origin { get; set; } = double.NaN;

    /// <inheritdoc/>
    public abstract string Digest { get; }

    /// <summary>The mean of the nodes' models, or the server's, length d; empty for online learners.</summary>
    public virtual double[] Model => [];

    /// <summary>The model that the run reports and saves at this moment, length d. With a penalty or a set, its zeros and bounds are exact.</summary>
    public virtual double[] Result => Model;

    /// <summary>The model of rows, where it has more than the numbers of <see cref="Result"/>; else null.</summary>
    public virtual Objectives.Models.TrainedModel? ExportedModel => null;

    /// <summary>The fraction of the first excess loss that the last stage has left; null where there are no stages.</summary>
    public virtual double? ExcessLoss => null;

    /// <inheritdoc cref="Outcome.Lag"/>
    public virtual Methods.Linear.CoordinateLag? Lag => null;

    /// <summary>The rows of all nodes at this moment, to start another run from; null where the run cannot start from another.</summary>
    public virtual double[][]? Rows() => null;

    /// <summary>Starts from the <see cref="Rows"/> of another run.</summary>
    public virtual void StartFrom(double[][] rows) => throw new NotSupportedException();

    /// <summary>How many releases a node has asked of its privacy account so far.</summary>
    public virtual double Releases(int node) => 0;

    /// <summary>Runs to a time.</summary>
    public abstract void Advance(double until);

    /// <summary>The same to a time at which nobody plans to look. Work that only a look needs may wait for one.</summary>
    public virtual void AdvanceUnseen(double until) => Advance(until);

    /// <summary>Measures this moment.</summary>
    public abstract Row Measure(CancellationToken stop);

    /// <summary>Writes all that going on needs.</summary>
    public abstract void Save(BinaryWriter to);

    /// <summary>Takes over what <see cref="Save"/> wrote.</summary>
    public abstract void Load(BinaryReader from);

    /// <summary>The lines of events.csv up to now, which follow from the experiment alone; null where there are none.</summary>
    public virtual IEnumerable<string>? EventLines() => null;

    /// <summary>A note on the state at the end, which <see cref="Leave"/> tells; null for none.</summary>
    public virtual string? LastNote => null;

    /// <inheritdoc/>
    public abstract void Leave(RunFolder folder);

    /// <inheritdoc/>
    public abstract Summary Add(Summary summary, Outcome run, CancellationToken stop);

    /// <inheritdoc/>
    public abstract void Dispose();
}
