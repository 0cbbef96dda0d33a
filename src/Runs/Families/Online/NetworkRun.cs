using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Engines.Online;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Online;

/// <summary>Learners on a graph in virtual time, in step or on clocks.</summary>
internal sealed class NetworkRun(OnlineSetup setup, LearnerNetwork network) : Runnable
{
    public override string Runtime => network.Name;

    public override double Time => network.Time;

    public override double End => network is PoissonNetwork clocks ? clocks.End : setup.Rounds!.Value;

    public override StopReason AtEnd => StopReason.Rounds;

    public override long Events => network.Gradients;

    public override double Slice => Math.Max(1, 100 / (network.Nodes + setup.Graph!.Schedule.Graphs[0].TotalRate));

    public override string Digest => network.Digest();

    public override double Releases(int node) => setup.Uses(node, network.RoundsOf(node));

    public override void Advance(double until)
    {
        network.Advance(until);
        if (!network.IsFinite) throw InputException.At($"time {NumberFormat.Number(network.Time)} of the network", "a loss that is not finite", "finite losses (a smaller domain or step size may help)");
    }

    public override Row Measure(CancellationToken stop) => NetworkReport.Row(setup, network, Time, network.Exchanges, network.BytesSent);

    public override void Save(BinaryWriter to) => network.Save(to);

    public override void Load(BinaryReader from) => network.Load(from);

    public override IEnumerable<string>? EventLines() => network is PoissonNetwork clocks ? EventFile.Lines(clocks.Definition, clocks.Time) : null;

    public override double[] Result => NetworkReport.Mean(setup, network, network.Nodes);

    public override string? LastNote => NetworkReport.LastNote(setup, network, network.Nodes);

    public override void Leave(RunFolder folder) => NetworkReport.Leave(setup, network, [.. Enumerable.Range(0, network.Nodes)], Time, folder);

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
        NetworkReport.Add(setup, summary, run, summary.Gradients / network.Nodes) with { Advice = summary.Advice ?? FarFromPooled.Advice(setup, run, Result, stop) };

    public override void Dispose() => network.Dispose();
}
