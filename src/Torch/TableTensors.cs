using System.Runtime.InteropServices;
using Gossip.Objectives;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>Copies a table's features into tensors of the host.</summary>
internal static class TableTensors
{
    /// <summary>Fills a tensor of at most 2 GB with the rows from one on.</summary>
    public static void Fill(torch.Tensor host, Table table, int first)
    {
        if (host.dtype == torch.ScalarType.Float32)
            table.CopyRows(first, MemoryMarshal.Cast<byte, float>(host.bytes));
        else
            table.CopyRows(first, MemoryMarshal.Cast<byte, double>(host.bytes));
    }
}
