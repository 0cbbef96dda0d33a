using Gossip.Objectives;
using Gossip.Objectives.Data.Tables;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>Compressed rows as three lists with a number for each entry. Products cost in proportion to the entries.</summary>
/// <param name="m">The number of rows.</param>
/// <param name="p">The number of features.</param>
/// <param name="rowOf">The row of each entry, ascending.</param>
/// <param name="columnOf">The column of each entry.</param>
/// <param name="values">The value of each entry.</param>
internal sealed class SparseBlock(int m, int p, torch.Tensor rowOf, torch.Tensor columnOf, torch.Tensor values) : RowBlock
{
    /// <summary>Where each row's entries begin, on the host and on the device. Only the block of all rows has them, and can be divided.</summary>
    private (int[] Host, torch.Tensor Device) Starts { get; init; }

    public static SparseBlock Of(SparseRows rows, torch.ScalarType type, torch.Device device)
    {
        torch.Tensor column = torch.empty([rows.Values.Length], torch.ScalarType.Int64, device);
        torch.Tensor value = torch.empty([rows.Values.Length], type, device);
        foreach ((int first, int count) in DeviceMemory.Stretches(rows.Values.Length, 1))
        {
            using DisposeScope scope = torch.NewDisposeScope();
            column.narrow(0, first, count).copy_(DeviceMemory.Upload(rows.Columns.AsSpan(first, count), torch.CPU));
            value.narrow(0, first, count).copy_(DeviceMemory.Upload(rows.Values.AsSpan(first, count), type, torch.CPU));
        }
        torch.Tensor starts = DeviceMemory.Upload(rows.Starts, device);
        torch.Tensor row = RowsOfEntries(starts.narrow(0, 1, rows.Rows) - starts.narrow(0, 0, rows.Rows), rows.Values.Length);
        return new(rows.Rows, rows.Width, row.DetachFromDisposeScope(), column.DetachFromDisposeScope(), value.DetachFromDisposeScope())
        {
            Starts = (rows.Starts, starts.DetachFromDisposeScope()),
        };
    }

    public override RowBlock Range(int first, int count)
    {
        (int from, int entries) = (Starts.Host[first], Starts.Host[first + count] - Starts.Host[first]);
        using Scalar shift = first;
        torch.Tensor row = first == 0 ? rowOf.narrow(0, from, entries) : rowOf.narrow(0, from, entries).sub(shift);
        return new SparseBlock(count, p, row, columnOf.narrow(0, from, entries), values.narrow(0, from, entries));
    }

    public override RowBlock Take(ReadOnlySpan<int> rows, torch.Tensor index)
    {
        // The host counts the entries, so that it need not wait for the device.
        long entries = 0;
        foreach (int each in rows)
            entries += Starts.Host[each + 1] - Starts.Host[each];
        torch.Tensor ends = Starts.Device.narrow(0, 1, m).index_select(0, index);
        torch.Tensor lengths = ends - Starts.Device.index_select(0, index);
        torch.Tensor row = RowsOfEntries(lengths, entries);
        torch.Tensor entry = Count(entries, index.device).Plus((ends - lengths.cumsum(0)).index_select(0, row));
        return new SparseBlock(rows.Length, p, row, columnOf.index_select(0, entry), values.index_select(0, entry));
    }

    public override RowBlock Squared() => new SparseBlock(m, p, rowOf, columnOf, values * values);

    public override torch.Tensor Predict(torch.Tensor x) => Gather(x.t(), columnOf, rowOf, m);

    public override torch.Tensor Combine(torch.Tensor c) => Gather(c, rowOf, columnOf, p).t();

    public override torch.Tensor Dense()
    {
        using Scalar stride = p;
        torch.Tensor zeros = torch.zeros([(long)m * p], values.dtype, values.device);
        return zeros.index_add_(0, columnOf.add(rowOf, stride), values, Sums.One).view(m, p);
    }

    private static torch.Tensor RowsOfEntries(torch.Tensor lengths, long entries) =>
        Count(lengths.shape[0], lengths.device).repeat_interleave(lengths, 0, entries);

    /// <summary>0, 1, … up to a number.</summary>
    private static torch.Tensor Count(long end, torch.Device device)
    {
        using Scalar stop = end;
        return torch.arange(Sums.Zero, stop, Sums.One, torch.ScalarType.Int64, device);
    }

    /// <summary>Each entry adds its value times one line of a matrix to one line of the result.</summary>
    private torch.Tensor Gather(torch.Tensor matrix, torch.Tensor from, torch.Tensor to, int lines)
    {
        torch.Tensor terms = matrix.index_select(0, from) * values.unsqueeze(1);
        return torch.zeros([lines, matrix.shape[1]], values.dtype, values.device).index_add_(0, to, terms, Sums.One);
    }
}
