using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Objectives.Measures;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>
/// Reads the reports of a cluster's processes with the rows of all nodes at hand. It gives what no sum does, such as the distance to the
/// optimum and the regret, and it writes the final state.
/// </summary>
internal abstract class ClusterMeter : IWitness, IDisposable
{
    /// <summary>The column with the distance to the optimum of all nodes, also of those that are given up.</summary>
    public const string ErrorOfAll = "relative_squared_distance_of_all";

    /// <summary>The start of the run, which is measured at first use.</summary>
    public Row Start => field ??= MeasureStart();

    /// <summary>|xᵢ − x*|² of every node, for a page; null where the optimum or an estimate is not known.</summary>
    public virtual IReadOnlyList<double>? NodeErrors(Turnout? turnout) => null;

    /// <summary>The scores of the final model, where the members have summed them; null computes them here.</summary>
    public ModelMetrics? Summed { get; set; }

    /// <inheritdoc/>
    public abstract string Digest { get; }

    /// <summary>The value of <see cref="ErrorOfAll"/> at the last measurement.</summary>
    public double LastErrorOfAll { get; protected set; } = double.NaN;

    /// <summary>Measures the estimates of some nodes, at the time and the counts of a row; null where they have none.</summary>
    public Row? Measure(Turnout turnout, Row counts)
    {
        // Errors are relative to the start.
        _ = Start;
        return MeasureNow(turnout, counts);
    }

    /// <summary>Takes reports with all rows as the final state, and returns them as <see cref="Measure"/> takes them.</summary>
    public abstract Turnout End(Turnout turnout);

    /// <summary>How many releases a node has asked of its privacy account, after so many gradients.</summary>
    public virtual double Releases(int node, long gradients) => gradients;

    /// <summary>Puts together what processes have recorded.</summary>
    public virtual void Merge(TextWriter text, IEnumerable<string> recordings) => EventFile.Merge(text, recordings);

    /// <inheritdoc/>
    public abstract void Leave(RunFolder folder);

    /// <inheritdoc/>
    public abstract Summary Add(Summary summary, Outcome run, CancellationToken stop);

    /// <inheritdoc/>
    public virtual void Dispose() => GC.SuppressFinalize(this);

    protected abstract Row MeasureStart();

    protected abstract Row? MeasureNow(Turnout turnout, Row counts);
}
