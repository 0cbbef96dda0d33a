using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Privacy;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>
/// f(x) = (1/m) Σᵣ φᵣ(x) + (l2/2)|x|² over a node's rows and their targets, with x all of the model's parameters. Rows and targets stay on the
/// node's device; x goes there and ∇f comes back. Modules belong to nobody: each thread borrows one.
/// </summary>
internal abstract partial class TorchRows : IRowLosses, INamedParameters, IContentHashed, IClippedRows, IHessianProducts, IWritesRowGradients
{
    /// <summary>They go to the device at their first use, so a process holds there only the rows of the nodes that it runs.</summary>
    private Lazy<(torch.Tensor Rows, torch.Tensor Targets)> _held;

    /// <summary>Rows of a table with their targets, as the model wants these.</summary>
    private protected TorchRows(Network network, Table data, torch.Tensor targets, double l2, torch.Device device)
    {
        (Network, Device, Rows, L2) = (network, device, data.Rows, l2);
        torch.Tensor rows = torch.empty([data.Rows, .. network.Shape], network.Type);
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(System.Text.Encoding.UTF8.GetBytes(network.Description));
        hash.AppendData(BitConverter.GetBytes(l2));
        foreach ((int first, int count) in DeviceMemory.Stretches(data.Rows, data.Width))
        {
            using torch.Tensor part = rows.narrow(0, first, count);
            TableTensors.Fill(part, data, first);
            hash.AppendData(part.bytes);
        }
        hash.AppendData(targets.bytes);
        ContentHash = Convert.ToHexStringLower(hash.GetHashAndReset());
        if (device.type != DeviceType.CPU) DeviceMemory.CountRows(rows.numel() * rows.element_size() + targets.numel() * targets.element_size());
        _held = new(() => (Moved(rows), Moved(targets)));

        torch.Tensor Moved(torch.Tensor host) => device.type == DeviceType.CPU ? host : host.to(device, disposeAfter: true).DetachFromDisposeScope();
    }

    /// <inheritdoc/>
    public int Dimension => Network.Dimension;

    /// <inheritdoc/>
    public int Rows { get; private set; }

    /// <summary>A GPU takes a whole batch for each copy of the model, and divides it into passes itself.</summary>
    public int RowsAtOnce => Device.type == DeviceType.CPU ? RowsOfPass : int.MaxValue;

    /// <inheritdoc/>
    public double L2 { get; }

    /// <inheritdoc/>
    public double Mu => Network.IsConvex ? L2 : 0;

    /// <summary>Not known.</summary>
    public double L => double.PositiveInfinity;

    /// <inheritdoc/>
    public IReadOnlyList<NamedArray> Parameters => Network.Parameters;

    /// <inheritdoc/>
    public IReadOnlyList<NamedValues> Constants => Network.Constants;

    /// <inheritdoc/>
    public bool IsSingle => Network.IsSingle;

    /// <inheritdoc/>
    public string ContentHash { get; private protected set; }

    /// <summary>Rows of one pass over all of them; more would only take memory.</summary>
    internal virtual int RowsOfPass => 512;

    private torch.Tensor Features => _held.Value.Rows;

    private torch.Tensor Targets => _held.Value.Targets;

    /// <summary>The model.</summary>
    internal Network Network { get; }

    /// <summary>Whether the loss is that of moved rows.</summary>
    private protected bool IsMoved { get; set; }

    /// <summary>Where the rows are.</summary>
    internal torch.Device Device { get; }

    /// <inheritdoc/>
    public virtual double Value(ReadOnlySpan<double> x)
    {
        double sum = 0;
        Look(x, (replica, rows, targets) => sum += Sum(replica, rows, targets).Download()[0]);
        return sum / Rows + Penalty(x);
    }

    /// <inheritdoc/>
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        if (L2 == 0)
        {
            WriteRowGradients(x, [], 1.0 / Rows, gradient);
            return;
        }
        gradient.Clear();
        Conversion.Add(L2, x[..Dimension], gradient);
        Differentiate(x, [], 1.0 / Rows, gradient, add: true);
    }

    /// <inheritdoc/>
    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        if (!rows.IsEmpty) Differentiate(x, rows, scale, gradient, add: true);
    }

    /// <inheritdoc/>
    public void WriteRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        gradient[Dimension..].Clear();
        Differentiate(x, rows, scale, gradient, add: false);
    }

    /// <inheritdoc/>
    public void RowLosses(ReadOnlySpan<double> x, Span<double> losses)
    {
        List<double> all = new(Rows);
        Look(x, (replica, rows, targets) =>
        {
            for (int r = 0; r < rows.shape[0]; r++) all.Add(Sum(replica, rows.narrow(0, r, 1), targets.narrow(0, r, 1)).Download()[0]);
        });
        all.CopyTo(losses);
    }

    /// <inheritdoc/>
    public bool TryAddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        ThreadModule replica = Borrow(x);
        using DisposeScope all = torch.NewDisposeScope();
        torch.Tensor along = To(torch.tensor(v[..Dimension].ToArray()).to(Network.Type));
        try
        {
            for (int first = 0; first < Rows; first += RowsOfPass)
            {
                using DisposeScope scope = torch.NewDisposeScope();
                int count = Math.Min(RowsOfPass, Rows - first);
                replica.BackTwice(Sum(replica, Features.narrow(0, first, count), Targets.narrow(0, first, count)), along);
            }
            replica.AddGradient(scale / Rows, result);
            Conversion.Add(scale * L2, v[..Dimension], result);
            return true;
        }
        catch (ExternalException error)
        {
            if (DeviceMemory.IsFull(error)) throw DeviceMemory.Full(Device);
            // libtorch differentiates some operators only once, such as its attention
            return false;
        }
        finally
        {
            Network.Return(replica);
        }
    }

    /// <summary>A loss of all rows together has no gradient of one.</summary>
    int IClippedRows.Rows => this is TorchLoss { Network.LosesByRow: false } ? 0 : Rows;

    /// <summary>Built-in models take two passes back for a batch: for the lengths, and for the weighted sum. TorchScript hides its layers, and goes row by row.</summary>
    public void AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        const int Together = 64;
        try
        {
            for (; !rows.IsEmpty; rows = rows[Math.Min(Together, rows.Length)..])
                if (rows[..Math.Min(Together, rows.Length)] is var some && (Network.Architecture is null || IsMoved || Network.MixesPrecision || !TryAddClipped(x, some, clip, sum))) new RowByRow(this).AddClipped(x, some, clip, sum);
        }
        catch (ExternalException error) when (DeviceMemory.IsFull(error))
        {
            throw DeviceMemory.Full(Device);
        }
    }

    /// <summary>See <see cref="Network.Pool"/>.</summary>
    public static TorchRows? Pool(TorchRows[] all, int most)
    {
        if (all[0] is TorchLoss { Network.LosesByRow: false }) return null;
        long every = 1 + (all.Sum(each => (long)each.Rows) - 1) / most;
        TorchRows pool = (TorchRows)all[0].MemberwiseClone();
        try
        {
            pool._held = new((Joined(each => each.Features), Joined(each => each.Targets)));
        }
        catch (ExternalException error) when (DeviceMemory.IsFull(error))
        {
            throw DeviceMemory.Full(pool.Device);
        }
        pool.Rows = (int)pool.Features.shape[0];
        return pool;

        torch.Tensor Joined(Func<TorchRows, torch.Tensor> of) => torch.cat([.. all.Select(each => (every == 1 ? of(each) : of(each).index_select(0, each.To(Sample(each.Rows)))).to(pool.Device))]);

        // any row of each stretch: labels may alternate
        torch.Tensor Sample(int rows) => torch.tensor(Enumerable.Range(0, (int)((rows + every - 1) / every)).Select(k => (k * every + (long)(CounterStream.Mix((ulong)k) % (ulong)every)) % rows).ToArray());
    }

    /// <summary>All rows and their targets, on the device.</summary>
    internal (torch.Tensor Rows, torch.Tensor Targets) Data => _held.Value;

    /// <inheritdoc cref="Sum"/>
    internal torch.Tensor LossOf(ThreadModule replica, torch.Tensor rows, torch.Tensor targets) => Sum(replica, rows, targets);

    /// <summary>Σφ over some rows, as a tensor that knows its gradient.</summary>
    private protected abstract torch.Tensor Sum(ThreadModule replica, torch.Tensor rows, torch.Tensor targets);

    /// <summary>Looks at all rows with the parameters x, part by part and without gradients.</summary>
    private protected void Look(ReadOnlySpan<double> x, Action<ThreadModule, torch.Tensor, torch.Tensor> look)
    {
        try
        {
            ThreadModule replica = Borrow(x);
            using IDisposable off = torch.no_grad();
            for (int first = 0; first < Rows; first += RowsOfPass)
            {
                using DisposeScope scope = torch.NewDisposeScope();
                int count = Math.Min(RowsOfPass, Rows - first);
                look(replica, Features.narrow(0, first, count), Targets.narrow(0, first, count));
            }
            Network.Return(replica);
        }
        catch (ExternalException error) when (DeviceMemory.IsFull(error))
        {
            throw DeviceMemory.Full(Device);
        }
    }

    /// <summary>What <paramref name="see"/> makes of each part of the rows with the parameters x, when it is asked for.</summary>
    private protected IEnumerable<T> Parts<T>(double[] x, Func<ThreadModule, torch.Tensor, T> see) => Enumerable.Range(0, 1 + (Rows - 1) / RowsOfPass).Select(part =>
    {
        ThreadModule replica = Borrow(x);
        using DisposeScope scope = torch.NewDisposeScope();
        T seen = see(replica, Features.narrow(0, part * RowsOfPass, Math.Min(RowsOfPass, Rows - part * RowsOfPass)));
        Network.Return(replica);
        return seen;
    });

    /// <summary>(l2/2)|x|².</summary>
    private protected double Penalty(ReadOnlySpan<double> x)
    {
        if (L2 == 0) return 0;
        double square = 0;
        for (int k = 0; k < Dimension; k++) square += x[k] * x[k];
        return L2 / 2 * square;
    }

    /// <summary>False where a row overflows, which would spoil the sum of all.</summary>
    private bool TryAddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        ThreadModule replica = Borrow(x);
        using DisposeScope scope = torch.NewDisposeScope();
        torch.Tensor index = Index(rows), losses, lengths;
        using (RowNorms norms = replica.Listen())
            lengths = norms.Of(losses = torch.nn.functional.cross_entropy(replica.Scores(Features.index_select(0, index)), Targets.index_select(0, index), reduction: torch.nn.Reduction.None));
        bool isFinite = lengths.isfinite().all().item<bool>();
        using Scalar longest = clip;
        if (isFinite) (losses * lengths.reciprocal().mul(longest).clamp_max(Sums.One)).sum().backward();
        replica.AddGradient(1, sum);
        Network.Return(replica);
        return isFinite;
    }

    /// <summary>Adds or writes scale·Σ∇φ over some rows, or over all where none are given.</summary>
    private void Differentiate(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient, bool add)
    {
        try
        {
            // borrowed first: a module that is made for it outlives what is made for these rows
            ThreadModule replica = Borrow(x);
            using DisposeScope scope = torch.NewDisposeScope();
            using (BusyClock.Measure(Device)) Backward(replica, rows.IsEmpty ? null : Index(rows), asMean: false);
            if (add) replica.AddGradient(scale, gradient);
            else replica.WriteGradient(scale, gradient);
            Network.Return(replica);
        }
        catch (ExternalException error) when (DeviceMemory.IsFull(error))
        {
            throw DeviceMemory.Full(Device);
        }
    }

    /// <summary>Adds to a module's gradients the sum or the mean over the rows of an index, or over all rows.</summary>
    private void Backward(ThreadModule replica, torch.Tensor? index, bool asMean)
    {
        long all = index?.shape[0] ?? Rows;
        for (long first = 0; first < all; first += RowsOfPass)
        {
            using DisposeScope scope = torch.NewDisposeScope();
            long count = Math.Min(RowsOfPass, all - first);
            torch.Tensor Part(torch.Tensor of) => index is null ? of.narrow(0, first, count) : of.index_select(0, index.narrow(0, first, count));
            torch.Tensor sum = Sum(replica, Part(Features), Part(Targets));
            (asMean ? sum.Times(1.0 / all) : sum).backward();
        }
    }

    private ThreadModule Borrow(ReadOnlySpan<double> x) => Network.Borrow(Device, x);

    private torch.Tensor Index(ReadOnlySpan<int> rows) => DeviceMemory.Upload(rows, Device);

    private torch.Tensor To(torch.Tensor tensor) => Device.type == DeviceType.CPU ? tensor : tensor.to(Device);
}
