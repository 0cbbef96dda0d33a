using System.Text.Json;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes;
using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Nodes.Engines.Events;
using Gossip.Nodes.Engines.Timing;
using Gossip.Nodes.Virtual;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Graphs;

/// <summary>Nodes on a graph in virtual time, by events or in rounds.</summary>
internal sealed class GossipRun(GossipSetup setup, IRuntime runtime) : Runnable
{
    private readonly Recorder _recorder = new(setup, setup.Problem, setup.Theory) { State = runtime.State };
    private readonly TimingModel _wall = setup.Wall();
    private readonly long _bytesEach = setup.Experiment.BytesOf(setup.Dimension);

    /// <summary>The time at which the run begins to wait for a node that never returns.</summary>
    private readonly double _lossOfNode = setup.Awaited?.LastTime(setup.Definition) ?? double.PositiveInfinity;

    /// <summary>The rows of all nodes.</summary>
    public StateVectors State => runtime.State;

    public override string Runtime => runtime.Name;

    public override double Time => runtime.Time;

    public override double End => Math.Min(Math.Min(setup.Experiment.Stop.Time ?? double.PositiveInfinity, _lossOfNode), EndOfEvents);

    public override StopReason AtEnd =>
        Time >= setup.Experiment.Stop.Time ? StopReason.Time
        : Time >= _lossOfNode ? StopReason.LostQuorum
        : StopReason.EventsExhausted;

    private double EndOfEvents => setup.Recorded is { Events: [.., var last] } ? Math.BitIncrement(last.Time) : double.PositiveInfinity;

    public override long Events => runtime.Gradients + runtime.Exchanges;

    public override double Slice => 1 / (setup.Schedule.Nodes + setup.Schedule.Graphs.Max(g => g.TotalRate));

    /// <summary>On processes of a cluster the state is theirs.</summary>
    public override long Numbers { get; } = runtime is IClusterRuntime ? 0 : runtime.State.Dimension
        * ((long)runtime.State.Nodes * runtime.State.RowCount + (setup.Experiment.Exchange.Bits is null ? 0 : 2L * setup.Schedule.Graphs.Sum(g => g.Rates.Length)));

    public override double Origin
    {
        get => _recorder.Origin;
        set => _recorder.Origin = value;
    }

    public override string Digest => State.Digest();

    public override Methods.Linear.CoordinateLag? Lag => (runtime as VirtualRuntime)?.Stage?.Lag;

    public override double? ExcessLoss => (runtime as VirtualRuntime)?.Stage?.Excess;

    public override double[] Model => setup.MeanOf(State);

    public override double[] Result => setup.Reported(Model);

    public override double Releases(int node) => Protection.OfEvents(setup.Experiment, State.GradientsOf(node));

    /// <summary>The rows of all nodes at this moment, to start another run from. Sums that a method keeps hold only at a common time.</summary>
    public override double[][] Rows()
    {
        using NodeStates? flowed = (State as NodeStates)?.At(Time);
        return (flowed ?? State).AllRows();
    }

    /// <summary>Starts from the <see cref="Rows"/> of another run. Errors are relative to the size of the coefficients at least: a large intercept would hide them.</summary>
    public override void StartFrom(double[][] rows)
    {
        State.StartFrom(rows);
        if (!setup.KnowsOptimum) return;
        double size = Coefficient.Of(setup.Problem, setup.Problem.Optimum.Point[..setup.Dimension]).Sum(c => c.Scaled * c.Scaled);
        if (Math.Max(size, _recorder.HeldBack) is > 0 and var least) Origin = Math.Max(least, _recorder.NodeDistances(State.Nodes, State.Estimate).Average());
    }

    public override void Advance(double until)
    {
        runtime.Advance(until);
        if (until >= End) (runtime as VirtualRuntime)?.Conclude();
    }

    public override void AdvanceUnseen(double until)
    {
        if (runtime is VirtualRuntime byEvents) byEvents.AdvanceUnseen(until);
        else Advance(until);
    }

    public override Row Measure(CancellationToken stop) => _recorder.Measure(State.Nodes, State.Estimate, Time, stop,
        ("gradients", runtime.Gradients), ("exchanges", runtime.Exchanges), ("simulated_time", _wall.At(Time)), ("bytes", (double)runtime.VectorsSent * _bytesEach),
        (Columns.ExcessLoss, ExcessLoss ?? 1),
        ("simulated_seconds", _wall.At(Time) * setup.Experiment.Links.GradientSeconds));

    public override void Save(BinaryWriter to) => runtime.Save(to);

    public override void Load(BinaryReader from) => runtime.Load(from);

    public override IEnumerable<string>? EventLines() => setup.Rounds is null ? EventFile.Lines(setup.Definition, Time) : null;

    public override void Leave(RunFolder folder) => setup.Leave(folder, State);

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop)
    {
        summary = setup.Add(summary, run, _recorder.Score(stop), _recorder.NodeDistances(State.Nodes, State.Estimate), State);
        return WithNodeAccuracies(summary, stop);
    }

    /// <summary>
    /// No node holds the model whose accuracy a summary gives, so the nodes' own models are scored at the end, where that is cheap.
    /// </summary>
    private Summary WithNodeAccuracies(Summary summary, CancellationToken stop)
    {
        bool isWanted = summary is { Accuracy: not null, StopReason: not StopReason.Diverged }
            && setup.Experiment is { Privacy: null, Profile.IsOfPeers: false };
        if (!isWanted || setup.Experiment.Records("node-accuracy-mean") || !SideWork.AffordsNodeScores(setup, summary.Gradients))
            return summary;
        Dictionary<string, JsonElement> measures = new(summary.Measures ?? []);
        foreach ((string column, double value) in _recorder.NodeAccuracies(State.Estimate, stop))
            measures[column] = JsonSerializer.SerializeToElement(value, Results.SummaryJson.Writing);
        return summary with { Measures = measures };
    }

    public override void Dispose()
    {
        State.Dispose();
        runtime.Dispose();
    }
}
