using System.Runtime.InteropServices;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>Sums products on a CUDA device. The rows go there in float32, and only the total comes back.</summary>
internal sealed class DeviceProductSum(torch.Device device, int width) : IProductSum
{
    private torch.Tensor? _sum;

    public void Add(ReadOnlySpan<float> rows, double[] origin, ReadOnlySpan<double> roots)
    {
        try
        {
            Libtorch.StayOnThisThread();
            using DisposeScope scope = torch.NewDisposeScope();
            torch.Tensor host = torch.empty([roots.Length, width], torch.ScalarType.Float32);
            MemoryMarshal.AsBytes(rows).CopyTo(host.bytes);
            torch.Tensor z = host.to(device).to(torch.ScalarType.Float64);
            z.Add(-1, DeviceMemory.Upload(origin, z.dtype, device));
            z.mul_(DeviceMemory.Upload(roots, z.dtype, device).view(-1, 1));
            torch.Tensor products = z.t().mm(z);
            _sum = _sum?.Add(1, products) ?? products.DetachFromDisposeScope();
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, device) is { } fault)
        {
            throw fault;
        }
    }

    public double[] Total() => DeviceFaults.Guarded(device, Download);

    public void Dispose() => _sum?.Dispose();

    private double[] Download()
    {
        using DisposeScope scope = torch.NewDisposeScope();
        Span<double> square = _sum!.Download();
        double[] triangle = new double[Gram.PlaceOf(width, 0)];
        for (int i = 0; i < width; i++)
            square.Slice(i * width, i + 1).CopyTo(triangle.AsSpan(Gram.PlaceOf(i, 0)));
        return triangle;
    }
}
