using Gossip.Torch;
using TorchSharp;

namespace Gossip.Peers;

/// <summary>
/// AdamW with PyTorch's constants, on the flat tensors of a <see cref="ThreadModule"/>. A step is a few operations, however many layers the
/// module has, and each of its numbers is held as <see cref="Sums"/> requires.
/// </summary>
internal sealed class FlatAdamW(torch.Tensor x, torch.Tensor g) : IDisposable
{
    private const double β1 = 0.9;
    private const double β2 = 0.999;
    private const double ε = 1e-8;

    private readonly torch.Tensor _m = torch.zeros_like(x).DetachFromDisposeScope();
    private readonly torch.Tensor _v = torch.zeros_like(x).DetachFromDisposeScope();
    private long _t;

    /// <summary>Takes a step with the learning rate η and the weight decay λ. The gradient is overwritten.</summary>
    public void Step(double η, double λ)
    {
        _t++;
        double root = Math.Sqrt(1 - Math.Pow(β2, _t));
        using Scalar shrink = Math.Max(0, 1 - η * λ);
        using Scalar kept1 = β1;
        using Scalar new1 = 1 - β1;
        using Scalar kept2 = β2;
        using Scalar new2 = 1 - β2;
        using Scalar floor = ε * root;
        using Scalar step = -η * root / (1 - Math.Pow(β1, _t));
        using IDisposable noGradients = torch.no_grad();
        _m.mul_(kept1).add_(g, new1);
        _v.mul_(kept2).addcmul_(g, g, new2);
        torch.Tensor denominator = g.copy_(_v).sqrt_().add_(floor, Sums.One);
        x.mul_(shrink).addcdiv_(_m, denominator, step);
    }

    /// <summary>Writes the number of steps, and both moments in float32.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(_t);
        ForEachPart((moment, host) => to.Write(host.copy_(moment).bytes));
    }

    public void Load(BinaryReader from)
    {
        _t = from.ReadInt64();
        ForEachPart(
            (moment, host) =>
            {
                from.BaseStream.ReadExactly(host.bytes);
                moment.copy_(host);
            }
        );
    }

    public void Dispose()
    {
        _m.Dispose();
        _v.Dispose();
    }

    /// <summary>Calls a function with each part of the moments, and with room for that part on the host.</summary>
    private void ForEachPart(Action<torch.Tensor, torch.Tensor> work)
    {
        foreach (torch.Tensor moment in (torch.Tensor[])[_m, _v])
        {
            for (long first = 0; first < moment.numel(); first += Fragments.Longest)
            {
                using DisposeScope scope = torch.NewDisposeScope();
                long count = Math.Min(Fragments.Longest, moment.numel() - first);
                work(moment.narrow(0, first, count), torch.empty(count, torch.ScalarType.Float32, torch.CPU));
            }
        }
    }
}
