using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>A measurement of the members' common model. It cannot end the run by a goal while some nodes are awaited.</summary>
internal sealed record MemberReading(Row Row, bool MayReachGoals, CommonModel Common, MemberMeasurement Measured)
{
    /// <summary>Why the run ends whatever was measured, such as by its time; null for no reason.</summary>
    public StopReason? ByCounts { get; init; }

    /// <summary>The nodes whose rows the model lacks, if the measurement has waited for members; else null.</summary>
    public int[]? Lacking { get; init; }

    /// <summary>The largest entry of the model.</summary>
    public double Largest() => Divergence.Of(Measured.Model);
}
