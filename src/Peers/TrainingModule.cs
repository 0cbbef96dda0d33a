using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Torch;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Peers;

/// <summary>A node's own module, which stays on its device with its statistics and its optimizer. For one thread at a time.</summary>
internal sealed class TrainingModule : IOptimizerState, IDisposable
{
    private readonly Network _network;
    private readonly ThreadModule _replica;
    private readonly torch.Tensor _gradient;
    private FlatAdamW? _optimizer;

    /// <param name="network">The network.</param>
    /// <param name="device">Where the module computes.</param>
    /// <param name="start">Its first weights.</param>
    /// <param name="statistics">A safetensors file with its first statistics; null keeps the module's own.</param>
    public TrainingModule(Network network, torch.Device device, ReadOnlySpan<float> start, string? statistics)
    {
        (_network, _replica) = (network, network.MakeOn(device));
        (_, Weights, _gradient) = _replica.Parts;
        if (statistics is not null)
            ModuleBuffers.Read(_replica, statistics);
        Statistics = ModuleBuffers.Of(_replica);
        Counters = [.. ModuleBuffers.All(_replica).Select(buffer => buffer.Tensor).Where(buffer => !buffer.is_floating_point())];
        using torch.Tensor host = torch.empty(start.Length, torch.ScalarType.Float32);
        MemoryMarshal.AsBytes(start).CopyTo(host.bytes);
        using IDisposable noGradients = torch.no_grad();
        Weights.copy_(host);
    }

    /// <summary>All trainable weights, flat.</summary>
    public torch.Tensor Weights { get; }

    public torch.Device Device => _replica.Device;

    /// <summary>The floating-point buffers.</summary>
    public (string Name, torch.Tensor Tensor)[] Statistics { get; }

    /// <summary>The other buffers.</summary>
    public torch.Tensor[] Counters { get; }

    private FlatAdamW Optimizer => _optimizer ??= new(Weights, _gradient);

    public void Save(BinaryWriter to) => Optimizer.Save(to);

    public bool TryLoad(BinaryReader from)
    {
        Optimizer.Load(from);
        return true;
    }

    /// <summary>Takes a step of AdamW in training mode, and returns the mean loss of the batch before it.</summary>
    /// <param name="rows">The node's rows.</param>
    /// <param name="batch">The numbers of some rows.</param>
    /// <param name="rate">The learning rate.</param>
    /// <param name="weightDecay">The weight decay.</param>
    /// <param name="seed">Makes dropout repeat, but lets only one module of this process run forward at a time; null does neither.</param>
    /// <exception cref="RunFailedException">The module fails in training mode.</exception>
    public double Step(TorchRows rows, long[] batch, double rate, double weightDecay, long? seed)
    {
        try
        {
            using BusyClock.Stretch busy = BusyClock.Measure(_replica.Device);
            return Descend(rows, batch, rate, weightDecay, seed);
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, _replica.Device) is { } fault)
        {
            throw fault;
        }
    }

    private double Descend(TorchRows rows, long[] batch, double rate, double weightDecay, long? seed)
    {
        Libtorch.StayOnThisThread();
        _replica.Train();
        _replica.ClearGradient();
        double loss = 0;
        int parts = 1 + (batch.Length - 1) / rows.RowsOfPass;
        // Parts are equally long, since BatchNorm cannot train on a single row.
        for (long part = 0; part < parts; part++)
        {
            Range range = (int)(part * batch.Length / parts)..(int)((part + 1) * batch.Length / parts);
            loss += AddGradient(rows, batch[range], batch.Length, seed + part);
        }
        using (Scalar l2 = rows.L2)
        using (torch.no_grad())
        {
            if (rows.L2 > 0)
                _gradient.add_(Weights, l2);
        }
        Optimizer.Step(rate, weightDecay);
        return loss;
    }

    /// <summary>The module in evaluation mode, on the calling thread.</summary>
    public ThreadModule Evaluating()
    {
        Libtorch.StayOnThisThread();
        _replica.Parts.Module.eval();
        return _replica;
    }

    /// <summary>The frozen parameters and the buffers, with the statistics as they are now.</summary>
    public IReadOnlyList<NamedValues> Constants()
    {
        using DisposeScope scope = torch.NewDisposeScope();
        return _replica.Constants();
    }

    public void Dispose()
    {
        _optimizer?.Dispose();
        _replica.Dispose();
    }

    private double AddGradient(TorchRows rows, long[] some, int all, long? seed)
    {
        using DeviceMemory.Turn turn = DeviceMemory.TurnOn(Device);
        using DisposeScope scope = torch.NewDisposeScope();
        using Scalar share = 1.0 / all;
        using var use = rows.Keep();
        torch.Tensor index = torch.tensor(some).to(rows.Data.Rows.device);
        torch.Tensor inputs = rows.Data.Rows.index_select(0, index).to(Device);
        torch.Tensor targets = rows.Data.Targets.index_select(0, index).to(Device);
        try
        {
            torch.Tensor loss = Forward(() => rows.LossOf(_replica, inputs, targets), seed).mul(share);
            loss.backward();
            return loss.item<float>();
        }
        catch (ExternalException error) when (DeviceFaults.Behind(error) is null)
        {
            throw ModuleModes.Failure(error, some.Length);
        }
    }

    /// <summary>Built-in architectures draw nothing.</summary>
    private torch.Tensor Forward(Func<torch.Tensor> loss, long? seed) =>
        seed is null || _network.Architecture is not null ? loss() : ModuleModes.Seeded(seed.Value, Device, loss);
}
