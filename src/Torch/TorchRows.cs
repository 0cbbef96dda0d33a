using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Privacy;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>
/// f(x) = (1/m) Σᵣ φᵣ(x) + (l2/2)|x|² over a node's rows and their targets, with x all of the model's parameters. Rows and targets stay on the
/// node's device; x goes there and ∇f comes back. Modules belong to nobody: each thread borrows one.
/// </summary>
internal abstract class TorchRows : IRowLosses, INamedParameters, IContentHashed, IClippedRows, IHessianProducts
{
    private torch.Tensor _rows, _targets;

    /// <summary>Rows of a table with their targets, as the model wants these.</summary>
    private protected TorchRows(Network network, Table data, torch.Tensor targets, double l2, torch.Device device)
    {
        (Network, Device, Rows, L2) = (network, device, data.Rows, l2);
        int each = network.IsSingle ? sizeof(float) : sizeof(double);
        if ((long)data.Rows * data.Width * each > int.MaxValue) throw InputException.At(data.Source, $"{data.Rows} rows of {data.Width} numbers for one node", "at most 2 GB: more nodes, or fewer rows");
        torch.Tensor rows = torch.empty([data.Rows, .. network.Shape], network.Type);
        if (network.IsSingle) data.CopyTo(MemoryMarshal.Cast<byte, float>(rows.bytes));
        else data.CopyTo(MemoryMarshal.Cast<byte, double>(rows.bytes));
        ContentHash = Hash(network, rows, targets, l2);
        (_rows, _targets) = (To(rows), To(targets));
    }

    /// <inheritdoc/>
    public int Dimension => Network.Dimension;

    /// <inheritdoc/>
    public int Rows { get; private set; }

    /// <summary>Rows of one pass over all of them; more would only take memory.</summary>
    public virtual int RowsAtOnce => 512;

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
        Look(x, (replica, rows, targets) => sum += Sum(replica, rows, targets).to(torch.ScalarType.Float64).item<double>());
        return sum / Rows + Penalty(x);
    }

    /// <inheritdoc/>
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        gradient.Clear();
        Conversion.Add(L2, x[..Dimension], gradient);
        ThreadModule replica = Network.Borrow(Device, x);
        for (int first = 0; first < Rows; first += RowsAtOnce)
        {
            using DisposeScope scope = torch.NewDisposeScope();
            int count = Math.Min(RowsAtOnce, Rows - first);
            Sum(replica, _rows.narrow(0, first, count), _targets.narrow(0, first, count)).backward();
        }
        replica.AddGradient(1.0 / Rows, gradient);
        Network.Return(replica);
    }

    /// <inheritdoc/>
    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        // borrowed first: a module that is made for it outlives what is made for these rows
        ThreadModule replica = Network.Borrow(Device, x);
        using DisposeScope scope = torch.NewDisposeScope();
        torch.Tensor index = Index(rows);
        Sum(replica, _rows.index_select(0, index), _targets.index_select(0, index)).backward();
        replica.AddGradient(scale, gradient);
        Network.Return(replica);
    }

    /// <inheritdoc/>
    public void RowLosses(ReadOnlySpan<double> x, Span<double> losses)
    {
        List<double> all = new(Rows);
        Look(x, (replica, rows, targets) =>
        {
            for (int r = 0; r < rows.shape[0]; r++) all.Add(Sum(replica, rows.narrow(0, r, 1), targets.narrow(0, r, 1)).to(torch.ScalarType.Float64).item<double>());
        });
        all.CopyTo(losses);
    }

    /// <inheritdoc/>
    public bool TryAddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        ThreadModule replica = Network.Borrow(Device, x);
        using DisposeScope all = torch.NewDisposeScope();
        torch.Tensor along = To(torch.tensor(v[..Dimension].ToArray()).to(Network.Type));
        try
        {
            for (int first = 0; first < Rows; first += RowsAtOnce)
            {
                using DisposeScope scope = torch.NewDisposeScope();
                int count = Math.Min(RowsAtOnce, Rows - first);
                replica.BackTwice(Sum(replica, _rows.narrow(0, first, count), _targets.narrow(0, first, count)), along);
            }
            replica.AddGradient(scale / Rows, result);
            Conversion.Add(scale * L2, v[..Dimension], result);
            return true;
        }
        catch (ExternalException)
        {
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
        for (; !rows.IsEmpty; rows = rows[Math.Min(Together, rows.Length)..])
            if (rows[..Math.Min(Together, rows.Length)] is var some && (Network.Architecture is null || IsMoved || !TryAddClipped(x, some, clip, sum))) new RowByRow(this).AddClipped(x, some, clip, sum);
    }

    /// <summary>See <see cref="Network.Pool"/>.</summary>
    public static TorchRows? Pool(TorchRows[] all, int most)
    {
        if (all[0] is TorchLoss { Network.LosesByRow: false }) return null;
        long every = 1 + (all.Sum(each => (long)each.Rows) - 1) / most;
        TorchRows pool = (TorchRows)all[0].MemberwiseClone();
        (pool._rows, pool._targets) = (Joined(each => each._rows), Joined(each => each._targets));
        pool.Rows = (int)pool._rows.shape[0];
        return pool;

        torch.Tensor Joined(Func<TorchRows, torch.Tensor> of) => torch.cat([.. all.Select(each => (every == 1 ? of(each) : of(each).index_select(0, each.To(Sample(each.Rows)))).to(pool.Device))]);

        // any row of each stretch: labels may alternate
        torch.Tensor Sample(int rows) => torch.tensor(Enumerable.Range(0, (int)((rows + every - 1) / every)).Select(k => (k * every + (long)(CounterStream.Mix((ulong)k) % (ulong)every)) % rows).ToArray());
    }

    /// <summary>All rows and their targets, on the device.</summary>
    internal (torch.Tensor Rows, torch.Tensor Targets) Data => (_rows, _targets);

    /// <inheritdoc cref="Sum"/>
    internal torch.Tensor LossOf(ThreadModule replica, torch.Tensor rows, torch.Tensor targets) => Sum(replica, rows, targets);

    /// <summary>Σφ over some rows, as a tensor that knows its gradient.</summary>
    private protected abstract torch.Tensor Sum(ThreadModule replica, torch.Tensor rows, torch.Tensor targets);

    /// <summary>Looks at all rows with the parameters x, part by part and without gradients.</summary>
    private protected void Look(ReadOnlySpan<double> x, Action<ThreadModule, torch.Tensor, torch.Tensor> look)
    {
        ThreadModule replica = Network.Borrow(Device, x);
        using (torch.no_grad())
        {
            for (int first = 0; first < Rows; first += RowsAtOnce)
            {
                using DisposeScope scope = torch.NewDisposeScope();
                int count = Math.Min(RowsAtOnce, Rows - first);
                look(replica, _rows.narrow(0, first, count), _targets.narrow(0, first, count));
            }
        }
        Network.Return(replica);
    }

    /// <summary>What <paramref name="see"/> makes of each part of the rows with the parameters x, when it is asked for.</summary>
    private protected IEnumerable<T> Parts<T>(double[] x, Func<ThreadModule, torch.Tensor, T> see) => Enumerable.Range(0, 1 + (Rows - 1) / RowsAtOnce).Select(part =>
    {
        ThreadModule replica = Network.Borrow(Device, x);
        using DisposeScope scope = torch.NewDisposeScope();
        T seen = see(replica, _rows.narrow(0, part * RowsAtOnce, Math.Min(RowsAtOnce, Rows - part * RowsAtOnce)));
        Network.Return(replica);
        return seen;
    });

    /// <summary>(l2/2)|x|².</summary>
    private protected double Penalty(ReadOnlySpan<double> x)
    {
        double square = 0;
        for (int k = 0; k < Dimension; k++) square += x[k] * x[k];
        return L2 / 2 * square;
    }

    /// <summary>False where a row overflows, which would spoil the sum of all.</summary>
    private bool TryAddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        ThreadModule replica = Network.Borrow(Device, x);
        using DisposeScope scope = torch.NewDisposeScope();
        torch.Tensor index = Index(rows), losses, lengths;
        using (RowNorms norms = replica.Listen())
            lengths = norms.Of(losses = torch.nn.functional.cross_entropy(replica.Scores(_rows.index_select(0, index)), _targets.index_select(0, index), reduction: torch.nn.Reduction.None));
        bool isFinite = lengths.isfinite().all().item<bool>();
        using Scalar longest = clip;
        if (isFinite) (losses * lengths.reciprocal().mul(longest).clamp_max(Sums.One)).sum().backward();
        replica.AddGradient(1, sum);
        Network.Return(replica);
        return isFinite;
    }

    private torch.Tensor Index(ReadOnlySpan<int> rows)
    {
        torch.Tensor index = torch.zeros([rows.Length], torch.ScalarType.Int64);
        Span<long> to = MemoryMarshal.Cast<byte, long>(index.bytes);
        for (int k = 0; k < to.Length; k++) to[k] = rows[k];
        return To(index);
    }

    private torch.Tensor To(torch.Tensor tensor) => Device.type == DeviceType.CPU ? tensor : tensor.to(Device);

    private static string Hash(Network network, torch.Tensor rows, torch.Tensor targets, double l2)
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(System.Text.Encoding.UTF8.GetBytes(network.Description));
        hash.AppendData(BitConverter.GetBytes(l2));
        hash.AppendData(rows.bytes);
        hash.AppendData(targets.bytes);
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
