using System.Runtime.InteropServices;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Likelihoods;
using Gossip.Torch.Devices;
using Gossip.Torch.Rows;
using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>
/// The rows of a linear loss on a device. A gradient is φ′(Axᵀ)ᵀA, without automatic differentiation. The rows are uploaded at their
/// first use, so a process holds only those of the nodes that it runs.
/// </summary>
internal sealed partial class LinearRows : IRowsOnDevice, IFreesRows
{
    private readonly LinearData _data;
    private readonly LossFormulas _φ;
    private readonly HeldRows<Held> _held;

    public LinearRows(LinearData data, LossFormulas formulas, torch.Device device)
    {
        (_data, _φ, Device) = (data, formulas, device);
        _held = new(Upload);
    }

    /// <summary>Checks the device before the rows go there, and returns whether it computes rightly.</summary>
    public Func<bool>? Check { get; init; }

    /// <summary>Hears that the rows are given up.</summary>
    public Action? Freed { get; init; }

    public bool HasFailedCheck => Check?.Invoke() == false;

    /// <summary>Whether the rows are kept in float32. Apple's GPUs have no other type.</summary>
    public bool IsSingle { get; init; }

    public torch.Device Device { get; }

    /// <summary>The type of the rows, and of all products with them.</summary>
    public torch.ScalarType Type => IsSingle || Device.type == DeviceType.MPS ? torch.ScalarType.Float32 : torch.ScalarType.Float64;

    private int Rows => _data.Table.Rows;

    private int Width => _data.Columns?.Length ?? _data.Table.Width;

    /// <summary>About the numbers that a pass needs for each row, beside the rows themselves.</summary>
    private long NumbersEach => (_data.Table.Sparse is null ? Width : 0) + _data.Outputs;

    public double AddGradients(
        ReadOnlySpan<double> x,
        ReadOnlySpan<int> rows,
        double scale,
        Span<double> sum,
        RowSumOptions options = default
    )
    {
        try
        {
            using HeldRows<Held>.Use use = _held.Keep();
            Hold();
            using DisposeScope scope = torch.NewDisposeScope();
            torch.Tensor model = Model(x);
            torch.Tensor? loss = options.WantsLoss ? torch.zeros([1], Type, Device) : null;
            torch.Tensor gradient;
            using (BusyClock.Measure(Device))
                gradient = Gradients(model, rows, options.Clip, loss);
            gradient.AddTo(scale, sum);
            return loss?.Download()[0] ?? double.NaN;
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, Device) is { } fault)
        {
            throw fault;
        }
    }

    /// <summary>
    /// Σ ∇φᵣ(x) over some rows, or over all where none are given. Both x and the sum are flat, on the device, and of the rows' type.
    /// The sum lives in the caller's dispose scope. The caller also times the device, and translates its faults.
    /// </summary>
    public torch.Tensor SumOfGradients(torch.Tensor x, ReadOnlySpan<int> rows) =>
        Gradients(x.view(_data.Outputs, Width), rows, clip: null, loss: null).view(-1);

    /// <summary>It runs on the stream of the exchanges, and so waits for no gradient.</summary>
    public bool TryMultiply(Span<double> x, Lazy<double[]> r, int width)
    {
        if (Device.type != DeviceType.CUDA || !RowStream.IsAvailable || HasFailedCheck)
            return false;
        try
        {
            Libtorch.StayOnThisThread();
            using RowStream.Visit visit = RowStream.Of(Device).Enter();
            using DisposeScope scope = torch.NewDisposeScope();
            torch.Tensor left = DeviceMemory.Upload(x, torch.ScalarType.Float64, Device).view(-1, width);
            torch.Tensor right = DeviceMemory.Upload(r.Value, torch.ScalarType.Float64, Device).view(width, width);
            left.mm(right).Download().CopyTo(x);
            return true;
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, Device) is { } fault)
        {
            throw fault;
        }
    }

    public void FreeRows()
    {
        _held.Free();
        Freed?.Invoke();
    }

    /// <summary>Σ ∇φᵣ(x) [C, p]. Adds Σ φᵣ(x) to <paramref name="loss"/>, if there is one.</summary>
    private torch.Tensor Gradients(torch.Tensor model, ReadOnlySpan<int> rows, double? clip, torch.Tensor? loss)
    {
        using HeldRows<Held>.Use use = _held.Keep();
        Held held = Hold();
        torch.Tensor? sum = null;
        foreach ((int first, int count) in DeviceMemory.Stretches(rows.IsEmpty ? Rows : rows.Length, NumbersEach))
        {
            using DisposeScope stretch = torch.NewDisposeScope();
            Held some = rows.IsEmpty ? held.Range(first, count) : held.Take(rows.Slice(first, count));
            torch.Tensor t = some.A.Predict(model);
            torch.Tensor slopes = _φ.Slope(t, some.B);
            torch.Tensor part = some.A.Combine(clip is { } length ? Clipped(some.A, slopes, length) : slopes);
            if (sum is null)
                sum = part.contiguous().MoveToOuterDisposeScope();
            else
                sum.Add(1, part);
            loss?.Add(1, _φ.Value(t, some.B).sum());
        }
        return sum ?? torch.zeros_like(model);
    }

    /// <summary>A row's gradient is slopes ⊗ a, whose length is the product of theirs. A row that overflows counts nothing.</summary>
    private torch.Tensor Clipped(RowBlock a, torch.Tensor slopes, double clip)
    {
        torch.Tensor ofRows = a.Squared().Predict(torch.ones([1, Width], Type, Device)).sqrt();
        torch.Tensor lengths = ofRows * slopes.square().sum(1, keepdim: true).sqrt();
        return (slopes * lengths.reciprocal().Times(clip).clamp_max(Sums.One)).nan_to_num(0, 0, 0);
    }

    private torch.Tensor Model(ReadOnlySpan<double> x) =>
        DeviceMemory.Upload(x[..(_data.Outputs * Width)], Type, Device).view(_data.Outputs, Width);

    private Held Hold()
    {
        Libtorch.StayOnThisThread();
        return _held.Value;
    }

    private Held Upload()
    {
        Check?.Invoke();
        using DisposeScope scope = torch.NewDisposeScope();
        (Table table, int[]? columns) = (_data.Table, _data.Columns?.Length == _data.Table.Width ? null : _data.Columns);
        RowBlock a = table.Sparse is { } sparse
            ? SparseBlock.Of(columns is null ? sparse : sparse.Select(columns), Type, Device)
            : DenseBlock.Of(table, columns, Type, Device);
        torch.Tensor b = DeviceMemory.Upload(table.Targets, Type, Device).view(Rows, table.Outputs);
        using torch.Tensor? classes =
            _data.Loss.Labels == Labels.Classes ? Column([.. Enumerable.Range(0, _data.Outputs).Select(c => (double)c)]) : null;
        return new(a, b.DetachFromDisposeScope(), Column(_data.Offsets), Column(_data.Weights))
        {
            Classes = classes?.t().DetachFromDisposeScope(),
        };

        torch.Tensor? Column(double[]? numbers) =>
            numbers is null ? null : DeviceMemory.Upload(numbers, Type, Device).view(-1, 1).DetachFromDisposeScope();
    }

    /// <summary>
    /// Features, targets [m, C], and the offsets and weights [m, 1] of a fit. The whole of a softmax has one label for each row, and
    /// only its parts have the indicators of all classes.
    /// </summary>
    private sealed record Held(RowBlock A, torch.Tensor B, torch.Tensor? Offsets = null, torch.Tensor? Weights = null) : IDisposable
    {
        /// <summary>The labels 0, …, C − 1 as [1, C], where B has labels; else null.</summary>
        public torch.Tensor? Classes { get; init; }

        public Held Range(int first, int count) =>
            new(
                A.Range(first, count),
                Targets(B.narrow(0, first, count)),
                Offsets?.narrow(0, first, count),
                Weights?.narrow(0, first, count)
            );

        public Held Take(ReadOnlySpan<int> rows)
        {
            torch.Tensor index = DeviceMemory.Upload(rows, B.device);
            return new(A.Take(rows, index), Targets(B.index_select(0, index)));
        }

        public void Dispose()
        {
            A.Free();
            foreach (torch.Tensor? tensor in (torch.Tensor?[])[B, Offsets, Weights, Classes])
                tensor?.Dispose();
        }

        private torch.Tensor Targets(torch.Tensor b) => Classes is null ? b : b.eq(Classes).to(b.dtype);
    }
}
