using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Cluster.Members;

/// <summary>A measurement of the members' common model.</summary>
internal sealed record MemberReading(Row Row, bool MayReachGoals, CommonModel Common, MemberMeasurement Measured)
    : RunReading(Row, () => Divergence.Of(Measured.Model), MayReachGoals, ByCounts: null)
{
    /// <summary>The nodes whose rows the model lacks, if the measurement has waited for members; else null.</summary>
    public int[]? Lacking { get; init; }
}
