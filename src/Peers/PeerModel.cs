using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Methods.Peers;
using Gossip.Objectives;
using Gossip.Torch;
using Gossip.Torch.Devices;

namespace Gossip.Peers;

/// <summary>The network of one node with its rows: the steps that an experiment file asks for, and the copying that the node asks for.</summary>
internal sealed class PeerModel : IPeerModel, IDisposable
{
    private readonly IObjective _objective;
    private readonly PeerMethod _method;
    private readonly StepSchedule? _schedule;
    private readonly CounterStream? _dropout;
    private readonly ModuleMirror _mirror;
    private long _draw;

    /// <summary>Takes over a module, and the objective from which it draws its batches.</summary>
    public PeerModel(Experiment experiment, int node, IObjective objective, TrainingModule module)
    {
        (_objective, Module) = (objective, module);
        (_method, _schedule) = ((PeerMethod)experiment.Method, experiment.StepSchedule);
        _dropout = experiment.Runtime.IsReal ? null : new(experiment.Seed, RandomStreamId.LocalStep, node);
        _mirror = new(new([("weights", module.Weights)], module.Statistics, []));
    }

    public TrainingModule Module { get; }

    /// <summary>Copies between the module and its mirror.</summary>
    public ModuleMirror Copies => _mirror;

    public Fragments Fragments => _mirror.Fragments;

    public Span<float> Mirror(long offset, int count) => _mirror[offset];

    public void CarryOut(DriverOrder order, long offset) => _mirror.CarryOut(order, offset);

    public double Step(double time, double duration)
    {
        TorchRows rows = (TorchRows)Minibatch.WholeOf(_objective);
        long draw = _draw++;
        long[] batch = _objective is Minibatch some
            ? [.. Enumerable.Range(0, some.Batch).Select(k => (long)some.Row(draw, k))]
            : [.. Enumerable.Range(0, rows.Rows).Select(row => (long)row)];
        double rate = _method.Rate * (_schedule?.Over(time, duration) ?? 1);
        long? seed = (long?)(_dropout?.Bits(draw) >> 2);
        return DeviceFaults.Guarded(Module.Device, () => Module.Step(rows, batch, rate, _method.WeightDecay, seed));
    }

    /// <summary>The weights, then the statistics. No node may use the mirror meanwhile.</summary>
    public float[] Read()
    {
        float[] numbers = new float[Fragments.Length];
        for (int k = 0; k < Fragments.Count; k++)
        {
            long offset = Fragments[k].Offset;
            CarryOut(DriverOrder.Copy, offset);
            _mirror[offset].CopyTo(numbers.AsSpan((int)offset));
        }
        return numbers;
    }

    /// <summary>Takes over what <see cref="Read"/> has given.</summary>
    public void Write(ReadOnlySpan<float> numbers)
    {
        for (int k = 0; k < Fragments.Count; k++)
        {
            (long offset, int count) = Fragments[k];
            numbers.Slice((int)offset, count).CopyTo(_mirror[offset]);
            CarryOut(DriverOrder.Set, offset);
        }
    }

    public void Dispose()
    {
        _mirror.Dispose();
        Module.Dispose();
    }
}
