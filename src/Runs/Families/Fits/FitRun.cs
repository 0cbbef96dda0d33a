using System.Diagnostics;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>A fit within one process, one pass in each unit of time. Its checkpoint is its time: a resumed fit repeats its passes.</summary>
internal sealed class FitRun(SumSetup setup) : Runnable
{
    private readonly FitLeader _leader = new(setup, setup.Members, new(), null);
    private readonly Stopwatch _watch = new();
    private double _time;

    public override string Runtime => setup.Experiment.Runtime.Kind;

    public override double Time => IsOver ? _leader.Last.Time : _time;

    public override double End => setup.Experiment.Stop.Time ?? double.PositiveInfinity;

    public override bool IsOver => _leader.Result is not null;

    public override StopReason AtEnd => _leader.Result!.Reason;

    public override StopReason WhenOver => AtEnd;

    public override long Events => (long)_leader.Progress.Gradients * setup.Nodes;

    public override string Digest => FitWitness.DigestOf(Model);

    public override double[] Model => setup.Parts.Uncentred(_leader.X);

    private int Threads =>
        setup.Experiment.Runtime is { Kind: RuntimeSettings.Actors } actors
            ? actors.Threads ?? Environment.ProcessorCount
            : setup.Parts.Threads;

    public override void Advance(double until)
    {
        while (!IsOver && (_leader.IsClosing || _leader.Progress.Rows.Count <= until))
            Pass();
        _time = until;
    }

    public override Row Measure(CancellationToken stop)
    {
        Advance(_time);
        return _leader.Last.With("time", Time);
    }

    public override void Save(BinaryWriter to) => to.Write(_time);

    public override void Load(BinaryReader from) => Advance(from.ReadDouble());

    public override void Leave(RunFolder folder) => Witness().Leave(folder);

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
        Witness().Add(summary with { Threads = Threads }, run, stop);

    public override void Dispose() { }

    private void Pass()
    {
        _watch.Start();
        _leader.Take(FitParts.Total(setup.Parts.Answers(_leader.Request, Threads)));
        _watch.Stop();
    }

    /// <summary>An interrupted fit is closed where it stands.</summary>
    private IWitness Witness()
    {
        if (!IsOver)
            _leader.Close(StopReason.Interrupted);
        if (_leader.IsClosing)
            Pass();
        return setup.WitnessOf(_leader.Result! with { Seconds = _watch.Elapsed.TotalSeconds });
    }
}
