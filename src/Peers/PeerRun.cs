using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Peers;

/// <summary>Peers in virtual time. What is measured and saved is the mean of their models. A checkpoint is a time: resuming repeats the steps.</summary>
internal sealed class PeerRun : Runnable
{
    private readonly PeerSetup _setup;
    private readonly PeerModel[] _models;
    private readonly PeerModel _mean;
    private readonly PeerSimulation _peers;
    private PeerCounts _measured;
    private PeerScore? _score;

    public PeerRun(PeerSetup setup)
    {
        (_setup, _models, _mean) = (setup, [.. Enumerable.Range(0, setup.Nodes).Select(setup.ModelOf)], setup.ModelOf(0));
        Experiment experiment = setup.Experiment;
        _peers = new(_models, setup.Rated, setup.Speeds, experiment.Seed)
        {
            Latencies = setup.Latencies,
            TimeOfByte = (experiment.Links with { Latency = null }).Delay(1),
            TimesOfByte = setup.TimesOfByte,
            Threads = experiment.Runtime.Kind == RuntimeSettings.Actors ? experiment.Runtime.Threads ?? Environment.ProcessorCount : 1,
        };
    }

    public override string Runtime => _setup.Experiment.Runtime.Kind;

    public override double Time => _peers.Time;

    public override double End => _setup.Experiment.Stop.Time ?? double.PositiveInfinity;

    public override long Events => (long)(_peers.Counts.Steps + _peers.Counts.Exchanges);

    public override string Digest => PeerSetup.DigestOf(Mean());

    public override double[] Model => [.. Mean().Take(_setup.Dimension).Select(number => (double)number)];

    public override void Advance(double until) => _peers.Advance(until);

    public override Row Measure(CancellationToken stop)
    {
        double consensus = TakeMean();
        _score = _setup.Score(_mean, stop);
        Row row = _setup.RowOf(Time, _peers.Counts, _measured, [("consensus_distance", consensus), .. _score.Measures]);
        _measured = _peers.Counts;
        return row;
    }

    public override void Save(BinaryWriter to)
    {
        foreach (double number in (double[])[Time, _measured.Steps, _measured.Loss])
            to.Write(number);
    }

    public override void Load(BinaryReader from)
    {
        Advance(from.ReadDouble());
        _measured = new() { Steps = from.ReadDouble(), Loss = from.ReadDouble() };
    }

    public override void Leave(RunFolder folder) => _setup.Write(folder, Mean());

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
        PeerDescription.Completed(summary, _setup, _score?.Confusion);

    public override void Dispose()
    {
        foreach (PeerModel model in _models.Append(_mean))
            model.Dispose();
    }

    private double TakeMean() => ModuleMean.Take(_mean.Module, [.. _models.Select(model => model.Module)]);

    private float[] Mean()
    {
        TakeMean();
        return _mean.Read();
    }
}
