namespace Gossip.Experiments.Sweeps;

/// <summary>Everything that the page of a sweep tells.</summary>
internal sealed record SweepReport(
    Sweep Sweep, SweepSummary Summary, IReadOnlyList<SweepRow> Rows, IReadOnlyList<SweepGroup> Groups, IReadOnlyList<PairedDifference> Paired, string Yaml)
{
    /// <summary>Which pictures and columns the page has.</summary>
    public PagePlan Plan { get; } = new(Sweep, Groups);
}
