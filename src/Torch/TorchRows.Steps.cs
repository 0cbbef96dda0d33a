using System.Runtime.InteropServices;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Objectives;
using Gossip.Torch.Devices;
using Gossip.Torch.Rows;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>Work that stays on the device: gradients for rows that live there, and local steps, for which the model goes there and back once.</summary>
internal abstract partial class TorchRows : IStepsOnDevice, ITensorLoss
{
    torch.Device ITensorLoss.Device => Device;

    torch.ScalarType ITensorLoss.Type => Network.Type;

    void ITensorLoss.AddGradients(torch.Tensor x, int[] rows, double scale, torch.Tensor sum)
    {
        using DeviceMemory.Turn turn = DeviceMemory.TurnOn(Device);
        ThreadModule replica = Borrow([]);
        using DisposeScope scope = torch.NewDisposeScope();
        using var use = Keep();
        using (torch.no_grad())
            replica.Parts.X.copy_(x);
        Backward(replica, rows.Length == 0 ? null : Index(rows), asMean: false);
        sum.Add(scale, replica.Parts.Gradient);
        Network.Return(replica);
    }

    /// <summary>On the CPU, steps stay with the methods, which take them in double precision.</summary>
    public bool Takes(LocalOptimizer optimizer) => Device.type != DeviceType.CPU && OptimizerOnDevice.Knows(optimizer);

    /// <inheritdoc/>
    public void Take(StepPlan plan, Minibatch? batches, Span<double> x, Span<double> state, Span<double> mean)
    {
        try
        {
            using DeviceMemory.Turn turn = DeviceMemory.TurnOn(Device);
            ThreadModule replica = Borrow(x);
            using DisposeScope scope = torch.NewDisposeScope();
            torch.Tensor? index = batches is null ? null : DeviceMemory.Upload(RowsOf(plan, batches), Device).view(plan.Rates.Count, -1);
            Corrections corrections = new(
                Start: plan.Proximal == 0 ? null : replica.Parts.X.clone(),
                Shift: plan.Shift is null ? null : DeviceMemory.Upload(plan.Shift, Network.Type, Device),
                Mean: mean.IsEmpty ? null : torch.zeros_like(replica.Parts.X)
            );
            torch.Tensor[] rows = new torch.Tensor[plan.Optimizer.Rows];
            for (int r = 0; r < rows.Length; r++)
                rows[r] = state.IsEmpty
                    ? torch.zeros_like(replica.Parts.X)
                    : DeviceMemory.Upload(state.Slice(r * x.Length, Dimension), Network.Type, Device);

            using (BusyClock.Measure(Device))
            {
                for (int k = 0; k < plan.Rates.Count; k++)
                    Step(replica, plan, k, index, corrections, rows);
            }

            replica.Get(x);
            corrections.Mean?.Download().CopyTo(mean);
            for (int r = 0; r < rows.Length && !state.IsEmpty; r++)
                rows[r].Download().CopyTo(state[(r * x.Length)..]);
            Network.Return(replica);
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, Device) is { } fault)
        {
            throw fault;
        }
    }

    /// <summary>The rows of all steps' batches, as the host would draw them.</summary>
    private static int[] RowsOf(StepPlan plan, Minibatch batches)
    {
        int[] rows = new int[plan.Rates.Count * batches.Batch];
        for (int at = 0; at < rows.Length; at++)
            rows[at] = batches.Row(plan.Draw + at / batches.Batch, at % batches.Batch);
        return rows;
    }

    private void Step(ThreadModule replica, StepPlan plan, int k, torch.Tensor? index, Corrections corrections, torch.Tensor[] rows)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        if (k > 0)
            replica.ClearGradient();
        Backward(replica, index?.select(0, k), asMean: true);

        using IDisposable off = torch.no_grad();
        (_, torch.Tensor x, torch.Tensor g) = replica.Parts;
        if (L2 != 0)
            g.Add(L2, x);
        corrections.Mean?.Add(1.0 / plan.Rates.Count, g);
        if (corrections.Shift is { } shift)
            g.Add(1, shift);
        if (corrections.Start is { } start)
            g.Add(plan.Proximal, x - start);
        if (double.IsFinite(plan.Clip))
            g.mul_(g.norm().reciprocal().Times(plan.Clip).clamp_max(Sums.One));
        OptimizerOnDevice.Step(plan.Optimizer, plan.Rates[k], plan.Seen + k + 1, x, g, rows);
    }

    /// <summary>What the corrections of a local round keep on the device: x₀, the shift of all gradients, and their mean so far.</summary>
    private sealed record Corrections(torch.Tensor? Start, torch.Tensor? Shift, torch.Tensor? Mean);
}
