using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Core.Messages;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Objectives.Losses;
using Gossip.Torch.Devices;
using MathNet.Numerics.LinearAlgebra;
using TorchSharp;

namespace Gossip.Torch.Rows;

/// <summary>A loss whose gradients are computed from a tensor, and into a tensor.</summary>
internal interface ITensorLoss : IKeepsRows
{
    torch.Device Device { get; }

    /// <summary>The type in which it computes.</summary>
    torch.ScalarType Type { get; }

    /// <summary>
    /// sum ← sum + scale·Σ∇φᵣ(x) over some rows of data, or over all where none are given. Both tensors are flat. The caller has no dispose
    /// scope, which would free a module that the first call makes.
    /// </summary>
    void AddGradients(torch.Tensor x, int[] rows, double scale, torch.Tensor sum);

    /// <summary>Exchanges go on during a gradient, and libtorch lets only one thread at a time use Apple's devices.</summary>
    bool IKeepsRows.CanKeep => Device.type == DeviceType.CUDA && RowStream.IsAvailable;

    /// <summary>On the gradient's stream, every exchange would wait for the gradient, and for ever if that hangs.</summary>
    string? IKeepsRows.Note =>
        Device.type == DeviceType.CUDA && !RowStream.IsAvailable
            ? $"this libtorch has no functions for streams, so {Device} keeps one stream, for gradients; the nodes' state stays on the host"
            : null;

    IRowStore IKeepsRows.Keep(int rows, WeightedMean objective) =>
        DeviceFaults.Guarded(Device, () => new TensorRows(this, objective, rows));
}

/// <summary>
/// A node's rows on the device of its loss, and in that loss's type. Only messages and single numbers go to the host, unless a vector is read.
/// <para>
/// An event with the matrix M adds (M − I)·rows, so float32 rounds only the change. It takes one product of a matrix with a vector for each
/// row. A product of two matrices would keep only ten bits in a process that allows TF32.
/// </para>
/// <para>
/// Events run on the device's <see cref="RowStream"/>, and gradients on its default stream. The two share only the point and the gradient,
/// which <see cref="HandOver"/> passes between them. Both vectors live as long as the node, since libtorch reuses freed memory at once.
/// </para>
/// </summary>
internal sealed class TensorRows : IRowStore
{
    private readonly ITensorLoss _loss;
    private readonly WeightedMean _objective;
    private readonly int _count;
    private readonly RowStream _stream;

    /// <summary>The point, the gradient, the rows, the difference and the spare vector. So the vectors of each event are adjacent.</summary>
    private readonly torch.Tensor _all;
    private TensorCoder? _coder;

    /// <summary>The last point and gradient, and with whitening the preconditioned one; null until a secant is asked for.</summary>
    private torch.Tensor? _last;

    /// <summary>The matrix S of a full whitening, or the shifts and the inverse squared scales of a diagonal one.</summary>
    private torch.Tensor? _s;

    public TensorRows(ITensorLoss loss, WeightedMean objective, int count)
    {
        (_loss, _objective, _count) = (loss, objective, count);
        _stream = RowStream.Of(loss.Device);
        _all = Run(() => torch.zeros([count + 4, Dimension], loss.Type, Device).DetachFromDisposeScope());
        Messages = TensorMessages.NewPool();
    }

    public bool IsSingle => _loss.Type == torch.ScalarType.Float32;

    public MessagePool Messages { get; }

    public torch.Device Device => _loss.Device;

    public int Dimension => _objective.Sum.Dimension;

    private Matrix<double> Identity => Matrix<double>.Build.DenseIdentity(_count);

    public void Read(int vector, Span<double> to) => Download(() => Vector(vector), to);

    public void Write(int vector, ReadOnlySpan<double> from)
    {
        using MessageBuffer numbers = Messages.Copy(from.IsEmpty ? [] : from[..Dimension], IsSingle);
        Run(() => numbers.Length == 0 ? Vector(vector).zero_() : Vector(vector).copy_(TensorMessages.OnHost(numbers)));
    }

    public double Length(int row) => Run(() => LengthOf(Vector(row)));

    public void Add(ImmutableArray<double> weights, int vector) =>
        Run(() =>
        {
            for (int r = 0; r < _count; r++)
                Vector(r).Add(weights[r], Vector(vector));
        });

    public void Aim(Lapse lapse) => Run(() => Vector(WorkVector.Point).copy_(Estimate(lapse)));

    public void ReadEstimate(Lapse lapse, Span<double> to) => Download(() => Estimate(lapse), to);

    public void ReadEstimate(Lapse lapse, MessageBuffer to) => Run(() => TensorMessages.Download(Estimate(lapse), to));

    public void Sketch(Lapse lapse, double[] signs, double[] sums) =>
        Run(() =>
        {
            torch.Tensor blocks = torch.zeros([signs.Length, sums.Length], _loss.Type, Device);
            blocks.view(-1).narrow(0, 0, Dimension).copy_(Estimate(lapse));
            blocks.t().mv(DeviceMemory.Upload(signs, _loss.Type, Device)).Download().CopyTo(sums);
        });

    public void Differentiate(long draw, Pooling pooling) => HandOver((x, gradient) => WriteGradient(x, gradient, draw, pooling));

    public Secant Differentiate(long draw, Pooling pooling, Whitening? whitening, bool mayOverflow)
    {
        Secant secant = default;
        HandOver(
            (x, gradient) =>
            {
                WriteGradient(x, gradient, draw, pooling);
                secant = TakeSecant(x, gradient, whitening);
            }
        );
        return secant;
    }

    public void ReadPlainGradient(Span<double> to) => Download(() => _last!.select(0, 1), to);

    public void Step(Lapse lapse, double time, double weight, IProximal? term)
    {
        LinearMethod method = term is null ? lapse.Kernel.Method : throw new NotSupportedException("a device takes no proximal step");
        double s = weight * (method.Schedule?.At(time) ?? 1);
        Matrix<double> g = Identity + s * (MatrixOf(method.GradientMatrix) - Identity);
        Run(() => Apply(g * FlowOf(lapse), ofGradient: s * VectorOf(method.GradientGain)));
    }

    public void WriteMessage(Lapse lapse, MessageBuffer m) =>
        Run(() => TensorMessages.Download(Vector(WorkVector.Difference).copy_(Message(lapse)), m));

    public double Subtract(MessageBuffer own, MessageBuffer theirs) =>
        Run(() =>
        {
            torch.ScalarType type = own.IsSingle || theirs.IsSingle ? torch.ScalarType.Float32 : _loss.Type;
            torch.Tensor other = TensorMessages.OnHost(theirs).to(type).to(Device);
            torch.Tensor w = Vector(WorkVector.Difference);
            if (type != _loss.Type)
                w.copy_(w.to(type));
            return LengthOf(w.Add(-1, other));
        });

    public void Jump(LinearKernel kernel)
    {
        Matrix<double> e = kernel.Method.ExchangeMatrix is { } matrix ? MatrixOf(matrix) : Identity;
        Run(() => Apply(e, ofDifference: VectorOf(kernel.Method.ExchangeGain)));
    }

    public void EndStage(LinearKernel whole, int stage, double time)
    {
        (_, double end, double[,] change) = whole.Method.Stages[stage];
        Run(() => Apply(MatrixOf(change) * FlowOf(new(whole.OfStage(stage), Math.Max(0, end - time)))));
    }

    public ICodedEdge NewEdge(Coder coder) => Run(() => new TensorEdge(this, _coder ??= new((RotatedCoder)coder, Dimension, Device)));

    public void Dispose()
    {
        _all.Dispose();
        _last?.Dispose();
        _s?.Dispose();
        _coder?.Dispose();
        Messages.Dispose();
    }

    /// <summary>Lets the rows flow, and returns their message.</summary>
    public torch.Tensor Message(Lapse lapse)
    {
        Apply(FlowOf(lapse));
        return Combination(VectorOf(lapse.Kernel.Method.Message));
    }

    /// <summary>Sets the difference to w, and returns |w|.</summary>
    public double SetDifference(torch.Tensor w) => LengthOf(Vector(WorkVector.Difference).copy_(w));

    /// <summary>Does some work on the rows' stream, frees the tensors that it has made, and words the device's faults.</summary>
    public T Run<T>(Func<T> work)
    {
        Libtorch.StayOnThisThread();
        using RowStream.Visit visit = _stream.Enter();
        using DisposeScope scope = torch.NewDisposeScope();
        return DeviceFaults.Guarded(Device, work);
    }

    /// <inheritdoc cref="Run{T}"/>
    public void Run(Action work) =>
        Run(() =>
        {
            work();
            return true;
        });

    private static double LengthOf(torch.Tensor v) => v.norm().Download()[0];

    private static Matrix<double> MatrixOf(double[,] entries) => Matrix<double>.Build.DenseOfArray(entries);

    private static Vector<double> VectorOf(ImmutableArray<double> entries) => Vector<double>.Build.DenseOfEnumerable(entries);

    /// <summary>
    /// Lends the point and the gradient to work on the default stream, and is the only way there. The work begins when the earlier events
    /// have ended on the device. The call returns when the work has ended there too, so its duration is the one that sets a run's pace.
    /// </summary>
    private void HandOver(Action<torch.Tensor, torch.Tensor> work) => DeviceFaults.Guarded(Device, () =>
        {
            Run(AwaitStream);
            using BusyClock.Stretch busy = BusyClock.Measure(Device);
            using torch.Tensor x = Vector(WorkVector.Point);
            using torch.Tensor gradient = Vector(WorkVector.Gradient);
            try
            {
                work(x, gradient);
                return true;
            }
            finally
            {
                AwaitStream();
            }
        });

    /// <summary>The download of one number waits for all earlier work of this thread's stream, and reports its faults.</summary>
    private void AwaitStream()
    {
        using DisposeScope scope = torch.NewDisposeScope();
        Vector(WorkVector.Point).narrow(0, 0, 1).cpu();
    }

    private void WriteGradient(torch.Tensor x, torch.Tensor gradient, long draw, Pooling pooling)
    {
        (double ofGradient, double ofPoint) = pooling.Factors;
        gradient.copy_(x).Scale(ofGradient * _objective.Sum.L2 + ofPoint);
        if (_objective.Free is { AreNone: false, Width: var width })
            using (torch.Tensor intercepts = gradient.slice(0, width - 1, Dimension, width))
                intercepts.zero_();
        _loss.AddGradients(x, _objective.BatchOf(draw), ofGradient * _objective.Scale, gradient);
    }

    /// <summary>Preconditions the gradient, and returns the secant from the last one.</summary>
    private Secant TakeSecant(torch.Tensor x, torch.Tensor gradient, Whitening? whitening)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        _last ??= torch.zeros([whitening is null ? 2 : 3, Dimension], _loss.Type, Device).DetachFromDisposeScope();
        torch.Tensor Δx = Renew(0, x);
        torch.Tensor Δg = Renew(1, gradient);
        torch.Tensor Δh = whitening is null ? Δg : Renew(2, Precondition(gradient, whitening));
        Span<double> products = torch.stack([Δh, Δx]).mv(Δg).Download();
        return new(products[0], products[1]);
    }

    /// <summary>Remembers a vector in the place of the last one, and returns their difference.</summary>
    private torch.Tensor Renew(int place, torch.Tensor vector)
    {
        torch.Tensor last = _last!.select(0, place);
        torch.Tensor change = vector.clone().Add(-1, last);
        last.copy_(vector);
        return change;
    }

    /// <summary>g ← SᵀS·g for each output. The product of the two matrices would lose its small eigenvalues in float32.</summary>
    private torch.Tensor Precondition(torch.Tensor gradient, Whitening whitening)
    {
        torch.Tensor outputs = gradient.view(whitening.Outputs, -1);
        if (whitening is FullWhitening full)
        {
            _s ??= Upload(full.ToArray());
            return gradient.copy_(outputs.mm(_s.t()).mm(_s).view(-1));
        }
        DiagonalWhitening diagonal = (DiagonalWhitening)whitening;
        _s ??= Upload([.. diagonal.Shifts, .. diagonal.SquaredScales.Select(square => 1 / square)]);
        torch.Tensor shifts = _s.narrow(0, 0, 1);
        torch.Tensor last = outputs.narrow(1, whitening.Width - 1, 1);
        outputs.Add(-1, last.mm(shifts)).mul_(_s.narrow(0, 1, 1));
        last.Add(-1, outputs.mm(shifts.t()));
        return gradient;

        torch.Tensor Upload(double[] rows) =>
            DeviceMemory.Upload(rows, _loss.Type, Device).view(-1, whitening.Width).DetachFromDisposeScope();
    }

    private Matrix<double> FlowOf(Lapse lapse) => MatrixOf(lapse.Kernel.Method.Flow.Matrix(lapse.Span, _count));

    private int PlaceOf(int vector) =>
        vector switch
        {
            WorkVector.Point => 0,
            WorkVector.Gradient => 1,
            WorkVector.Difference => _count + 2,
            WorkVector.Spare => _count + 3,
            _ => vector + 2,
        };

    private torch.Tensor Vector(int number) => _all.select(0, PlaceOf(number));

    private torch.Tensor Estimate(Lapse lapse) => Combination(VectorOf(lapse.Kernel.Method.Estimate) * FlowOf(lapse));

    /// <summary>A vector comes in parts, so the host holds no second copy of it.</summary>
    private unsafe void Download(Func<torch.Tensor> vector, Span<double> to)
    {
        to[..Dimension].Clear();
        fixed (double* first = to)
        {
            double* start = first;
            Run(() => vector().AddTo(1, new(start, Dimension)));
        }
    }

    /// <summary>weightsᵀ·rows.</summary>
    private torch.Tensor Combination(Vector<double> weights) =>
        Products(weights.ToRowMatrix(), PlaceOf(0))[0] ?? torch.zeros([Dimension], _loss.Type, Device);

    /// <summary>rows ← M·rows + ofGradient ⊗ gradient + ofDifference ⊗ w.</summary>
    private void Apply(Matrix<double> m, Vector<double>? ofGradient = null, Vector<double>? ofDifference = null)
    {
        Vector<double> none = Vector<double>.Build.Dense(_count);
        Matrix<double> change = (m - Identity).InsertColumn(0, ofGradient ?? none).InsertColumn(_count + 1, ofDifference ?? none);
        foreach ((int r, torch.Tensor? increment) in Products(change, PlaceOf(WorkVector.Gradient)).Index())
            if (increment is not null)
                Vector(r).Add(1, increment);
    }

    /// <summary>
    /// Each row of a matrix times the vectors from a place on; null for a row of zeros. Zeros at both ends of a row read no vector, so an
    /// exchange never touches the gradient that is under way.
    /// </summary>
    private torch.Tensor?[] Products(Matrix<double> matrix, int place)
    {
        torch.Tensor?[] products = new torch.Tensor?[matrix.RowCount];
        torch.Tensor? weights = null;
        foreach ((int r, double[] row) in matrix.ToRowArrays().Index())
        {
            int first = Array.FindIndex(row, entry => entry != 0);
            if (first < 0)
                continue;
            int length = Array.FindLastIndex(row, entry => entry != 0) + 1 - first;
            weights ??= DeviceMemory.Enqueue(matrix.ToRowMajorArray(), _loss.Type, Device);
            products[r] = _all.narrow(0, place + first, length).t().mv(weights.narrow(0, r * row.Length + first, length));
        }
        return products;
    }
}
