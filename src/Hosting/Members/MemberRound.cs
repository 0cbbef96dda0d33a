using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Hosting.Members;

/// <summary>The training with the members of one round.</summary>
internal sealed record MemberRound(SumRound Round, Quorum Quorum, bool Ends, MemberAgenda Agenda, MemberRoll Roll)
{
    /// <summary>The run's seconds at its start. Counting from pulse to pulse would add up the delays of the latest members.</summary>
    public (double Seconds, long At) Began { get; set; }

    /// <summary>The last pulse; null before the first.</summary>
    public Pulse Pulse { get; set; } = null!;

    /// <summary>The own nodes at the last pulse.</summary>
    public ProcessReport Report { get; set; } = null!;

    /// <summary>The own nodes in the last mean of the models, without their vectors.</summary>
    public ProcessReport Averaged { get; set; } = null!;

    public double MeasuredAt { get; set; }

    /// <summary>The time at which the nodes stop for a measurement; +∞ for none.</summary>
    public double Stop { get; set; } = double.PositiveInfinity;

    public double Measurements { get; set; }

    /// <summary>The measurement that has ended the run.</summary>
    public MemberReading? Last { get; set; }

    /// <summary>Whether the clocks have stopped for good, so that the start of an era may never end.</summary>
    public bool IsHalted => Pulse.IsStopping || Pulse.IsBudgetSpent;
}
