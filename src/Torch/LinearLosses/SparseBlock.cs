using System.Runtime.InteropServices;
using Gossip.Data.Tables;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>
/// Compressed rows, whose entries are stored by rows and by columns. So each product sums whole lines in one kernel, in a fixed order
/// and without sorting. Products cost in proportion to the entries.
/// </summary>
internal sealed class SparseBlock : RowBlock
{
    /// <summary>TorchSharp has this operator only as a layer that draws new weights.</summary>
    private static readonly Lazy<torch.jit.CompilationUnit> s_sums = new(() =>
        torch.jit.compile(
            """
            def sums(matrix, indices, starts, values):
                return torch.embedding_bag(matrix, indices, starts, False, 0, False, values, True)[0]

            """
        )
    );

    private readonly SparseRows _host;
    private readonly Lines _rows;
    private readonly Lines _columns;

    /// <summary>The rows of <see cref="_host"/> that this block stands for.</summary>
    private readonly (int First, int Count) _range;

    private SparseBlock(SparseRows host, Lines rows, Lines columns, (int, int) range) =>
        (_host, _rows, _columns, _range) = (host, rows, columns, range);

    private bool IsWhole => _range.Count == _host.Rows;

    /// <summary>Uploads rows, which stay on the device beyond the present scope.</summary>
    public static SparseBlock Of(SparseRows rows, torch.ScalarType type, torch.Device device)
    {
        SparseBlock block = Upload(rows, type, device);
        foreach (torch.Tensor tensor in block._rows.Tensors.Concat(block._columns.Tensors))
            tensor.DetachFromDisposeScope();
        return block;
    }

    public override RowBlock Range(int first, int count) => new SparseBlock(_host, _rows, _columns, (first, count));

    /// <summary>The host orders the batch's entries, which takes a device many more calls.</summary>
    public override RowBlock Take(ReadOnlySpan<int> rows, torch.Tensor index) =>
        Upload(_host.Take(rows, _host.Width), _rows.Values.dtype, index.device);

    public override RowBlock Squared() => new SparseBlock(_host, _rows.Squared(), _columns.Squared(), _range);

    public override torch.Tensor Predict(torch.Tensor x) => OwnRows().Times(x.t());

    public override torch.Tensor Combine(torch.Tensor c)
    {
        long after = _host.Rows - _range.First - _range.Count;
        return _columns.Times(IsWhole ? c : torch.nn.functional.pad(c, [0L, 0L, _range.First, after])).t();
    }

    public override torch.Tensor Dense()
    {
        (torch.Tensor starts, torch.Tensor columns, torch.Tensor values) = OwnRows();
        torch.Tensor lengths = (starts.narrow(0, 1, _range.Count) - starts.narrow(0, 0, _range.Count)).to(torch.ScalarType.Int64);
        using Scalar end = (long)_range.Count * _host.Width;
        using Scalar stride = _host.Width;
        torch.Tensor beginnings = torch.arange(Sums.Zero, end, stride, torch.ScalarType.Int64, values.device);
        torch.Tensor places = beginnings.repeat_interleave(lengths, 0, values.shape[0]).Plus(columns);
        torch.Tensor zeros = torch.zeros([(long)_range.Count * _host.Width], values.dtype, values.device);
        return zeros.index_add_(0, places, values, Sums.One).view(_range.Count, _host.Width);
    }

    public override void Free()
    {
        foreach (torch.Tensor tensor in _rows.Tensors.Concat(_columns.Tensors))
            tensor.Dispose();
    }

    private static SparseBlock Upload(SparseRows rows, torch.ScalarType type, torch.Device device) =>
        new(rows, Lines.Of(rows, type, device), Lines.Of(Transposed(rows), type, device), (0, rows.Rows));

    /// <summary>A counting sort of the entries by their columns.</summary>
    private static SparseRows Transposed(SparseRows rows)
    {
        int[] starts = new int[rows.Width + 1];
        foreach (int column in rows.Columns)
            starts[column + 1]++;
        for (int column = 0; column < rows.Width; column++)
            starts[column + 1] += starts[column];
        (int[] next, int[] rowOf, double[] values) = ([.. starts], new int[rows.Values.Length], new double[rows.Values.Length]);
        for (int row = 0; row < rows.Rows; row++)
        for (int entry = rows.Starts[row]; entry < rows.Starts[row + 1]; entry++)
        {
            int place = next[rows.Columns[entry]]++;
            (rowOf[place], values[place]) = (row, rows.Values[entry]);
        }
        return new(rows.Rows, starts, rowOf, values);
    }

    private Lines OwnRows()
    {
        if (IsWhole)
            return _rows;
        (int from, int to) = (_host.Starts[_range.First], _host.Starts[_range.First + _range.Count]);
        using Scalar shift = from;
        torch.Tensor starts = _rows.Starts.narrow(0, _range.First, _range.Count + 1).sub(shift);
        return new(starts, _rows.Indices.narrow(0, from, to - from), _rows.Values.narrow(0, from, to - from));
    }

    /// <summary>The rows or the columns of a matrix: where each begins, followed by the end, and each entry's place and value.</summary>
    private sealed record Lines(torch.Tensor Starts, torch.Tensor Indices, torch.Tensor Values)
    {
        public torch.Tensor[] Tensors => [Starts, Indices, Values];

        public static Lines Of(SparseRows rows, torch.ScalarType type, torch.Device device) =>
            new(
                Upload<int>(rows.Starts, torch.ScalarType.Int32, torch.ScalarType.Int32, device),
                Upload<int>(rows.Columns, torch.ScalarType.Int32, torch.ScalarType.Int32, device),
                Upload<double>(rows.Values, torch.ScalarType.Float64, type, device)
            );

        public Lines Squared() => this with { Values = Values * Values };

        /// <summary>For each line, the sum of its values times the rows of a matrix at their places.</summary>
        public torch.Tensor Times(torch.Tensor matrix)
        {
            Libtorch.RunScriptsAsWritten();
            return s_sums.Value.invoke<torch.Tensor>("sums", matrix.contiguous(), Indices, Starts, Values);
        }

        private static torch.Tensor Upload<T>(ReadOnlySpan<T> numbers, torch.ScalarType given, torch.ScalarType type, torch.Device device)
            where T : struct
        {
            torch.Tensor all = torch.empty([numbers.Length], type, device);
            foreach ((int first, int count) in DeviceMemory.Stretches(numbers.Length, 1))
            {
                using DisposeScope scope = torch.NewDisposeScope();
                torch.Tensor host = torch.empty([count], given);
                MemoryMarshal.AsBytes(numbers.Slice(first, count)).CopyTo(host.bytes);
                all.narrow(0, first, count).copy_(host.to(type));
            }
            return all;
        }
    }
}
