using Gossip.Objectives;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>Rows with all their numbers.</summary>
internal sealed class DenseBlock(torch.Tensor a) : RowBlock
{
    /// <summary>Uploads a table in stretches, so that it may have any size.</summary>
    public static DenseBlock Of(Table table, int[]? columns, torch.ScalarType type, torch.Device device)
    {
        torch.Tensor a = torch.empty([table.Rows, columns?.Length ?? table.Width], type, device);
        foreach ((int first, int count) in DeviceMemory.Stretches(table.Rows, table.Width))
        {
            using DisposeScope scope = torch.NewDisposeScope();
            torch.Tensor host = torch.empty([count, table.Width], type);
            TableTensors.Fill(host, table, first);
            a.narrow(0, first, count).copy_(columns is null ? host : host.index_select(1, DeviceMemory.Upload(columns, torch.CPU)));
        }
        table.Free();
        return new(a.DetachFromDisposeScope());
    }

    public override RowBlock Range(int first, int count) => new DenseBlock(a.narrow(0, first, count));

    public override RowBlock Take(ReadOnlySpan<int> rows, torch.Tensor index) => new DenseBlock(a.index_select(0, index));

    public override RowBlock Squared() => new DenseBlock(a * a);

    public override torch.Tensor Predict(torch.Tensor x) => a.mm(x.t());

    public override torch.Tensor Combine(torch.Tensor c) => c.t().mm(a);

    public override torch.Tensor Dense() => a;

    public override void Free() => a.Dispose();
}
