using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Data.Tables;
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
internal abstract partial class TorchRows
    : IRowLosses, INamedParameters, IContentHashed, IClippedRows, IHessianProducts, IWritesRowGradients, IFreesRows, IWeighable
{
    /// <summary>They go to the device at their first use, so a process holds there only the rows of the nodes that it runs.</summary>
    private HeldRows<Held> _held;

    private bool _staysOnHost;

    /// <summary>The objective of which this is a weighted copy; null for none.</summary>
    private TorchRows? _plain;
    private double _weight = 1;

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
        Bytes = rows.numel() * rows.element_size() + targets.numel() * targets.element_size();
        _held = new(() => rows.IsInvalid ? throw new ObjectDisposedException("the rows of a node") : new(Moved(rows), Moved(targets)));

        torch.Tensor Moved(torch.Tensor host) =>
            device.type == DeviceType.CPU || _staysOnHost ? host : host.to(device, disposeAfter: true).DetachFromDisposeScope();
    }

    /// <inheritdoc/>
    public int Dimension => Network.Dimension;

    /// <inheritdoc/>
    public int Rows { get; private set; }

    /// <summary>A GPU takes a whole batch for each copy of the model, and divides it into passes itself.</summary>
    public int RowsAtOnce => Device.type == DeviceType.CPU && Training is null ? RowsOfPass : int.MaxValue;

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

    /// <summary>The most rows of a batch in one pass.</summary>
    internal virtual int RowsOfPass => PassSize.Most;

    /// <summary>The bytes of the rows and their targets.</summary>
    internal long Bytes { get; }

    /// <summary>The node whose rows these are.</summary>
    internal int Node { get; set; }

    /// <summary>Checks the device before it first computes for these rows.</summary>
    internal Action? CheckDevice { get; set; }

    /// <summary>Lets its gradients use dropout and BatchNorm; null keeps them in evaluation mode.</summary>
    internal TrainingMode? Training { get; set; }

    (IObjective Plain, double Weight) IWeighable.Parts => (_plain ?? this, _weight);

    /// <summary>Whether its gradients mix no precision, whatever the network does.</summary>
    internal bool HasFullPrecision { get; set; }

    private torch.Tensor Features => _held.Value.Rows;

    private torch.Tensor Targets => _held.Value.Targets;

    /// <summary>The model.</summary>
    internal Network Network { get; }

    /// <summary>Whether the loss is that of moved rows.</summary>
    private protected bool IsMoved { get; set; }

    /// <summary>Where the rows are.</summary>
    internal torch.Device Device { get; }

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x)
    {
        double sum = 0;
        Look(x, (outputs, targets) => sum += Sum(outputs, targets).Download()[0], IsMoved);
        return _weight * sum / Rows + Penalty(x);
    }

    IFiniteSum IWeighable.Times(double weight)
    {
        TorchRows weighted = (TorchRows)MemberwiseClone();
        (weighted._plain, weighted._weight) = (this, weight);
        return weighted;
    }

    IReadOnlyList<NamedValues> INamedParameters.ConstantsAt(ReadOnlySpan<double> x)
    {
        if (Training is not { HasStatistics: true }) return Constants;
        using DeviceMemory.Turn turn = DeviceMemory.TurnOn(Device);
        ThreadModule replica = BorrowToScore(x);
        using DisposeScope scope = torch.NewDisposeScope();
        IReadOnlyList<NamedValues> constants = replica.Constants();
        Network.Return(replica);
        return constants;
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
        Look(x, (outputs, targets) => all.Add(Sum(outputs, targets).Download()[0]), IsMoved, new PassSize(1));
        all.CopyTo(losses);
    }

    /// <inheritdoc/>
    public bool TryAddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        using DeviceMemory.Turn turn = DeviceMemory.TurnOn(Device);
        ThreadModule replica = BorrowToScore(x);
        using DisposeScope all = torch.NewDisposeScope();
        try
        {
            torch.Tensor along = To(torch.tensor(v[..Dimension].ToArray()).to(Network.Type));
            Accumulate(replica, null, (rows, targets) => replica.BackTwice(LossOf(replica, rows, targets), along));
            replica.AddGradient(_weight * scale / Rows, result);
            Conversion.Add(scale * L2, v[..Dimension], result);
            return true;
        }
        catch (Exception error) when (error is ExternalException or NotSupportedException)
        {
            if (DeviceFaults.Of(error, Device) is { } fault) throw fault;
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
            {
                ReadOnlySpan<int> some = rows[..Math.Min(Together, rows.Length)];
                bool needsEachRow = IsMoved || Network.Architecture is null || Network.MixesPrecision;
                if (needsEachRow || !TryAddClipped(x, some, clip, sum)) new RowByRow(this).AddClipped(x, some, clip, sum);
            }
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, Device) is { } fault)
        {
            throw fault;
        }
    }

    /// <summary>See <see cref="Network.Pool"/>.</summary>
    public static TorchRows? Pool(TorchRows[] all, int most)
    {
        if (all[0] is TorchLoss { Network.LosesByRow: false }) return null;
        long every = 1 + (all.Sum(each => (long)each.Rows) - 1) / most;
        return DeviceFaults.Guarded(all[0].Device, () => all[0].With(Joined(each => each.Features), Joined(each => each.Targets)));

        // on the host, so that no card holds rows twice
        torch.Tensor Joined(Func<TorchRows, torch.Tensor> of) => torch.cat([.. all.Select(each => of(each).cpu() is var rows && every == 1 ? rows : rows.index_select(0, Sample(each.Rows)))]);

        // any row of each stretch: labels may alternate
        torch.Tensor Sample(int rows) => torch.tensor(Enumerable.Range(0, (int)((rows + every - 1) / every)).Select(k => (k * every + (long)(CounterStream.Mix((ulong)k) % (ulong)every)) % rows).ToArray());
    }

    /// <summary>The rows of several nodes as one objective on the host, from where they visit any device. The nodes lose theirs.</summary>
    internal static TorchRows Joined(TorchRows[] all)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        Array.ForEach(all, each => each._staysOnHost = true);
        torch.Tensor rows = torch.cat([.. all.Select(each => each.Features.cpu())]).DetachFromDisposeScope();
        torch.Tensor targets = torch.cat([.. all.Select(each => each.Targets.cpu())]).DetachFromDisposeScope();
        Array.ForEach(all, each => each.FreeRows());
        return all[0].With(rows, targets);
    }

    /// <summary>All rows and their targets, on the device.</summary>
    internal (torch.Tensor Rows, torch.Tensor Targets) Data => (Features, Targets);

    /// <summary>Keeps <see cref="Data"/> from being freed, until the result is disposed of.</summary>
    internal HeldRows<Held>.Use Keep() => _held.Keep();

    /// <summary>The rows have no other copy, so they cannot be used again.</summary>
    public void FreeRows()
    {
        _held.Free();
        Network.Leave(Node, Device);
    }

    /// <summary>The same loss of other rows, which may stay on the host.</summary>
    internal TorchRows With(torch.Tensor rows, torch.Tensor targets)
    {
        TorchRows other = (TorchRows)MemberwiseClone();
        (other._held, other.Rows) = (new(() => new(rows, targets)), (int)rows.shape[0]);
        (other._plain, other._weight) = (null, 1);
        return other;
    }

    /// <summary>Σφ over some rows, as a tensor that knows its gradient.</summary>
    internal torch.Tensor LossOf(ThreadModule replica, torch.Tensor rows, torch.Tensor targets) => Sum(Outputs(replica, rows, targets), targets);

    /// <summary>Σφ of what the module has returned for some rows.</summary>
    internal abstract torch.Tensor Sum(torch.Tensor outputs, torch.Tensor targets);

    /// <summary>Shows what a module returns for all rows, pass by pass and on the host, beside their targets. Rows of another device visit the module's.</summary>
    internal void Look(ThreadModule replica, Action<torch.Tensor, torch.Tensor> look, bool moves = false, PassSize? pass = null)
    {
        pass ??= Network.PassOn(replica.Device);
        using IDisposable off = torch.no_grad();
        using var use = Keep();
        for (int first = 0; first < Rows;)
        {
            using DeviceMemory.Turn turn = DeviceMemory.TurnOn(replica.Device);
            using DisposeScope scope = torch.NewDisposeScope();
            int count = Math.Min(pass.Rows, Rows - first);
            torch.Tensor targets = Targets.narrow(0, first, count), outputs;
            try
            {
                (torch.Tensor rows, torch.Tensor there) = (Features.narrow(0, first, count).to(replica.Device), targets.to(replica.Device));
                if (moves) rows = Move(replica, rows, there);
                outputs = Outputs(replica, rows, there).cpu();
            }
            catch (ExternalException error) when (pass.Shrinks(error, count))
            {
                continue;
            }
            look(outputs, targets.cpu());
            first += count;
        }
    }

    /// <summary>What the module returns for some rows: scores, or losses.</summary>
    private protected abstract torch.Tensor Outputs(ThreadModule replica, torch.Tensor rows, torch.Tensor targets);

    /// <summary>a + δ, for a loss of moved rows.</summary>
    private protected virtual torch.Tensor Move(ThreadModule replica, torch.Tensor rows, torch.Tensor targets) => rows;

    /// <summary>The same with the parameters x.</summary>
    private protected void Look(ReadOnlySpan<double> x, Action<torch.Tensor, torch.Tensor> look, bool moves = false, PassSize? pass = null)
    {
        try
        {
            using DeviceMemory.Turn turn = DeviceMemory.TurnOn(Device);
            ThreadModule replica = BorrowToScore(x);
            Look(replica, look, moves, pass);
            Network.Return(replica);
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, Device) is { } fault)
        {
            throw fault;
        }
    }

    /// <summary>What <paramref name="see"/> makes of each part of the rows with the parameters x, when it is asked for.</summary>
    private protected IEnumerable<T> Parts<T>(double[] x, Func<ThreadModule, torch.Tensor, T> see) => Enumerable.Range(0, 1 + (Rows - 1) / RowsOfPass).Select(part =>
    {
        using DeviceMemory.Turn turn = DeviceMemory.TurnOn(Device);
        ThreadModule replica = BorrowToScore(x);
        using DisposeScope scope = torch.NewDisposeScope();
        using var use = Keep();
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
        using DeviceMemory.Turn turn = DeviceMemory.TurnOn(Device);
        ThreadModule replica = Borrow(x);
        using DisposeScope scope = torch.NewDisposeScope();
        using var use = Keep();
        torch.Tensor index = Index(rows), losses, lengths;
        (torch.Tensor some, torch.Tensor targets) = (To(Features.index_select(0, index)), To(Targets.index_select(0, index)));
        using (RowNorms norms = replica.Listen())
            lengths = norms.Of(losses = torch.nn.functional.cross_entropy(replica.Scores(some), targets, reduction: torch.nn.Reduction.None));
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
            using DeviceMemory.Turn turn = DeviceMemory.TurnOn(Device);
            // borrowed first: a module that is made for it outlives what is made for these rows
            ThreadModule replica = Borrow(x);
            using DisposeScope scope = torch.NewDisposeScope();
            using var use = Keep();
            using (BusyClock.Measure(Device)) Backward(replica, rows.IsEmpty ? null : Index(rows), asMean: false);
            if (add) replica.AddGradient(scale, gradient);
            else replica.WriteGradient(scale, gradient);
            Network.Return(replica);
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, Device) is { } fault)
        {
            throw fault;
        }
    }

    /// <summary>Adds to a module's gradients the sum or the mean over the rows of an index, or over all rows.</summary>
    private void Backward(ThreadModule replica, torch.Tensor? index, bool asMean)
    {
        double factor = asMean ? _weight / (index?.shape[0] ?? Rows) : _weight;
        Accumulate(replica, index, (rows, targets) =>
        {
            torch.Tensor loss = Training?.LossOf(replica, this, rows, targets) ?? LossOf(replica, rows, targets);
            (factor == 1 ? loss : loss.Times(factor)).backward();
        });
    }

    /// <summary>Lets passes add to a module's gradients, which are zero. All rows of a GPU go in passes that follow the bytes, and begin anew with half as many when it is full.</summary>
    private void Accumulate(ThreadModule replica, torch.Tensor? index, Action<torch.Tensor, torch.Tensor> add)
    {
        using var use = Keep();
        PassSize? pass = index is null && Device.type != DeviceType.CPU ? Network.PassOn(Device) : null;
        long all = index?.shape[0] ?? Rows;
        for (long first = 0; first < all;)
        {
            using DisposeScope scope = torch.NewDisposeScope();
            int count = (int)Math.Min(pass?.Rows ?? RowsOfPass, all - first);
            // BatchNorm cannot train on a last single row.
            if (Training is { HasStatistics: true } && all - first - count == 1) count++;
            torch.Tensor Part(torch.Tensor of) => To(index is null ? of.narrow(0, first, count) : of.index_select(0, index.narrow(0, first, count)));
            try
            {
                (torch.Tensor rows, torch.Tensor targets) = (Part(Features), Part(Targets));
                add(IsMoved ? Move(replica, rows, targets) : rows, targets);
                first += count;
            }
            catch (ExternalException error) when (pass?.Shrinks(error, count) == true)
            {
                replica.ClearGradient();
                first = 0;
            }
        }
    }

    private protected ThreadModule Borrow(ReadOnlySpan<double> x)
    {
        CheckDevice?.Invoke();
        CheckDevice = null;
        ThreadModule replica = Network.Borrow(Device, x);
        replica.MixesPrecision &= !HasFullPrecision;
        return replica;
    }

    private ThreadModule BorrowToScore(ReadOnlySpan<double> x)
    {
        ThreadModule replica = Borrow(x);
        Training?.Fit(replica, x);
        return replica;
    }

    private torch.Tensor Index(ReadOnlySpan<int> rows) => DeviceMemory.Upload(rows, Features.device);

    private torch.Tensor To(torch.Tensor tensor) => Device.type == DeviceType.CPU ? tensor : tensor.to(Device);

    /// <summary>Rows and their targets.</summary>
    internal sealed record Held(torch.Tensor Rows, torch.Tensor Targets) : IDisposable
    {
        public void Dispose()
        {
            Rows.Dispose();
            Targets.Dispose();
        }
    }
}
