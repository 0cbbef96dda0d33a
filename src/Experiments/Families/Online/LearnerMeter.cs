using Gossip.Experiments.Measures;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Nodes.Live;
using Gossip.Nodes.Online;
using Gossip.Topology;

namespace Gossip.Experiments.Online;

/// <summary>
/// Measures learners on a cluster. Regret is measured here, from outside: processes say what their nodes have paid by the losses of
/// the whole network, and what the comparators pay is known without them.
/// </summary>
internal sealed class LearnerMeter : ClusterMeter
{
    private readonly OnlineSetup _setup;
    private readonly LearnerMirror _learners;
    private readonly MembershipTracker _census;
    private Measurement? _reading;

    public LearnerMeter(OnlineSetup setup)
    {
        (_setup, _learners, _census) = (setup, setup.Watch(), new(setup.Nodes));
        Start = NetworkReport.Row(setup, _learners, 0, 0, 0);
    }

    public override Row Start { get; }

    public override Graph Graph => _setup.Graph!.Schedule.Graphs[0].Graph;

    public override string Digest => _learners.Digest();

    public override (string RealTime, string Deaths, string Absence) Cautions => (
        "results vary between runs", "; rounds after a node's last checkpoint were repeated and count once",
        "regret, loss and distance refer to the others, on the losses of all nodes since the start");

    public override Measurement? Measure(IReadOnlyList<ProcessReport> reports, RunCounters counters)
    {
        if (_census.Of(reports) is not { } count) return null;
        _learners.Take(count.Nodes);
        Row point = NetworkReport.Row(_setup, _learners, counters.Time, counters.Communications, counters.BytesSent);
        return _reading = new(point, count.State, count.Members, count.Epoch, count.IsWhole)
        {
            Events = _learners.RoundsOfAll,
            Away = count.Away,
        };
    }

    public override StopReason? Judge(Measurement reading) =>
        !_learners.IsFinite && !_setup.Experiment.HasSecretNoise ? StopReason.Diverged : reading.IsWhole && _learners.FewestRounds >= _setup.Rounds ? StopReason.Rounds : null;

    public override double Releases(int node, RunCounters counters) => _setup.Uses(node, counters.GradientsOf(node));

    public override Measurement? End(IReadOnlyList<ProcessReport> reports, RunCounters counters)
    {
        counters.Take(reports);
        return Measure(reports, counters);
    }

    public override void Leave(RunFolder folder) => NetworkReport.Leave(_setup, _learners, _reading?.Members ?? [], _reading?.Point.Time ?? 0, folder);

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) => NetworkReport.Add(_setup, summary, run, _learners.FewestRounds);

    public override void Dispose()
    {
        _learners.Dispose();
        base.Dispose();
    }
}
