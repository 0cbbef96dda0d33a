using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Online;

/// <summary>
/// Measures learners on a cluster. Their reports say what they have paid by the losses of the whole network, and what the comparators
/// pay is known without them.
/// </summary>
internal sealed class LearnerMeter(OnlineSetup setup) : ClusterMeter
{
    private readonly LearnerMirror _learners = setup.Watch();
    private Turnout? _end;

    public override string Digest => _learners.Digest();

    public override double Releases(int node, long gradients) => setup.Uses(node, gradients);

    public override Turnout End(Turnout turnout) => _end = turnout;

    public override void Leave(RunFolder folder) =>
        NetworkReport.Leave(setup, _learners, [.. _end?.Nodes.Select(node => node.Node) ?? []], _end?.Leader.Time ?? 0, folder);

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
        NetworkReport.Add(setup, summary, run, _learners.FewestRounds);

    public override void Dispose()
    {
        _learners.Dispose();
        base.Dispose();
    }

    protected override Row MeasureStart() => NetworkReport.Row(setup, _learners, 0, 0, 0);

    protected override Row MeasureNow(Turnout turnout, Row counts)
    {
        _learners.Take(turnout.Nodes);
        return NetworkReport.Row(setup, _learners, counts.Time, counts.Count("exchanges"), counts.Count("bytes"));
    }
}
