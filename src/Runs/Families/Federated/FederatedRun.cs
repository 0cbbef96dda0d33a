using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Engines.Federated;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Federated;

/// <summary>Clients and their server, or servers on a graph, in virtual time.</summary>
internal sealed class FederatedRun(FederatedSetup setup, FederatedRuntime runtime) : Runnable
{
    private readonly Recorder _recorder = setup.Measuring(setup.Problem);

    /// <summary>The servers.</summary>
    public FederationState State => runtime.State;

    public override string Runtime => runtime.Name;

    public override double Time => runtime.Time;

    public override double End => setup.Experiment.Stop.Time ?? double.PositiveInfinity;

    public override long Events => runtime.Updates;

    public override double Slice => 1e-3;

    public override long Numbers => (long)State.Clients * ((runtime.Federation.Compression is null ? 1 : 3) * setup.Dimension + runtime.Federation.Method.Local.MemoryLength(setup.Dimension))
        + (State.Server.Latest?.Numbers ?? 0);

    public override double Origin
    {
        get => _recorder.Origin;
        set => _recorder.Origin = value;
    }

    public override string Digest => State.Digest();

    public override double[] Model => State.MeanModel();

    public override double[] Result => setup.Reported(setup.Problem, Model);

    public override double Releases(int node) => Protection.OfClient(runtime.Federation.Method, State, node);

    public override void Advance(double until) => runtime.Advance(until);

    public override Row Measure(CancellationToken stop) => _recorder.Measure(State.States.Count, (k, x) => State.States[k].Model.CopyTo(x), Time, stop,
        ("rounds", runtime.Rounds), ("updates", runtime.Updates), ("gradients", runtime.Gradients), ("bytes", setup.BytesSent(State, runtime.Rounds, runtime.Updates)),
        ("simulated_time", Time * setup.Unit), ("batch", State.Batches?.Size ?? State.Protocol?.Batch ?? double.NaN));

    public override void Save(BinaryWriter to) => runtime.Save(to);

    public override void Load(BinaryReader from) => runtime.Load(from);

    public override IEnumerable<string> EventLines() => UpdateFile.Lines(setup.Federation, Time);

    public override void Leave(RunFolder folder) => setup.Leave(State, folder);

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
        setup.Add(summary with { Advice = LatestModelsAdvice.After(setup, run, summary, State.Server, stop) }, run, State, _recorder.Score(stop));

    public override void Dispose()
    {
        State.Dispose();
        runtime.Dispose();
    }
}
