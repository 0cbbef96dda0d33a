using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Core.Messages;
using Gossip.Methods;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Objectives;
using Gossip.Objectives.Losses;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// A node's rows in the host's memory, in float64. They get the same bits as in the engines of virtual time. An event goes through them
/// block by block, so what lies between its steps stays in the processor's cache. A gradient's step waits to share the pass of the next event.
/// </summary>
internal sealed unsafe class HostRows : IRowStore
{
    private const int Block = 2048;

    private readonly IObjective _objective;
    private readonly AlignedBuffer _rows;
    private readonly AlignedBuffer _blocks;
    private readonly int _dimension;
    private readonly int _padded;
    private readonly int _stride;

    /// <summary>The work vectors, each made at its first use.</summary>
    private readonly AlignedBuffer?[] _work = new AlignedBuffer?[4];
    private AlignedBuffer _entries = new(0);
    private SecantMeter? _secants;

    /// <summary>The step that the rows have yet to take, and the entries of its flow.</summary>
    private (LinearKernel Kernel, double Time, double Weight)? _step;
    private AlignedBuffer _entriesOfStep = new(0);

    /// <summary>The messages whose difference is w, as long as nobody has needed it as a vector.</summary>
    private (MessageBuffer Own, MessageBuffer Theirs)? _terms;

    /// <summary>Rows of zeros.</summary>
    public HostRows(LinearKernel kernel, IObjective objective)
    {
        (_objective, _dimension, _padded, _stride) = (objective, kernel.Dimension, Padding.Of(kernel.Dimension), kernel.Stride);
        _rows = new(kernel.NodeSize);
        _blocks = new(2 * Math.Min(Block, _padded));
    }

    public bool IsSingle => false;

    public MessagePool Messages { get; } = new();

    private Span<double> Difference
    {
        get
        {
            Span<double> w = Vector(WorkVector.Difference);
            for (int first = 0; _terms is not null && first < _padded; first += Block)
                DifferenceAt(first).CopyTo(w[first..]);
            _terms = null;
            return w;
        }
    }

    /// <summary>Compiles now what the events of a method call.</summary>
    public static void Compile(LinearKernel kernel)
    {
        int padded = Padding.Of(kernel.Dimension);
        kernel.OfBlock(Math.Min(Block, padded)).Compile();
        kernel.OfBlock(1 + (padded - 1) % Block).Compile();
    }

    public void Read(int vector, Span<double> to) => Settled(vector)[.._dimension].CopyTo(to);

    public void Write(int vector, ReadOnlySpan<double> from)
    {
        Span<double> to = Settled(vector);
        if (from.IsEmpty)
            to.Clear();
        else
            from[.._dimension].CopyTo(to);
    }

    public double Length(int row) => Vectors.Norm(Settled(row));

    public void Add(ImmutableArray<double> weights, int vector)
    {
        Span<double> v = Settled(vector);
        for (int first = 0; first < _padded; first += Block)
        for (int r = 0; r < weights.Length; r++)
            if (weights[r] != 0)
                AddProducts(weights[r], v.Slice(first, Math.Min(Block, _dimension - first)), Vector(r)[first..]);
    }

    public void Aim(Lapse lapse)
    {
        double* flow = EntriesOf(lapse);
        double* x = Work(WorkVector.Point).Pointer;
        for (int first = 0; first < _padded; first += Block)
            lapse.Kernel.OfBlock(LengthAt(first)).Estimate(RowsAt(first), flow, x + first);
    }

    public void ReadEstimate(Lapse lapse, Span<double> to)
    {
        double* flow = EntriesOf(lapse);
        for (int first = 0; first < _padded; first += Block)
        {
            lapse.Kernel.OfBlock(LengthAt(first)).Estimate(RowsAt(first), flow, _blocks.Pointer);
            _blocks.Slice(0, Math.Min(Block, _dimension - first)).CopyTo(to[first..]);
        }
    }

    public void ReadEstimate(Lapse lapse, MessageBuffer to) => ReadEstimate(lapse, to.Doubles);

    public void Sketch(Lapse lapse, double[] signs, double[] sums)
    {
        double* flow = EntriesOf(lapse);
        for (int first = 0; first < _padded; first += Block)
        {
            lapse.Kernel.OfBlock(LengthAt(first)).Estimate(RowsAt(first), flow, _blocks.Pointer);
            for (int c = first, end = Math.Min(first + Block, _dimension); c < end; )
            {
                (int stretch, int bucket) = Math.DivRem(c, sums.Length);
                int count = Math.Min(sums.Length - bucket, end - c);
                AddProducts(signs[stretch], _blocks.Slice(c - first, count), sums.AsSpan(bucket));
                c += count;
            }
        }
    }

    public void Differentiate(long draw, Pooling pooling)
    {
        _objective.Gradient(Vector(WorkVector.Point), draw, Vector(WorkVector.Gradient));
        pooling.Correct(Vector(WorkVector.Point), Vector(WorkVector.Gradient));
    }

    public Secant Differentiate(long draw, Pooling pooling, Whitening? whitening, bool mayOverflow)
    {
        Span<double> x = Vector(WorkVector.Point);
        Span<double> gradient = Vector(WorkVector.Gradient);
        _secants ??= new(_dimension, whitening);
        _secants.Differentiate(_objective, x, draw, gradient, mayOverflow);
        pooling.Correct(x, gradient);
        return _secants.Take(x, gradient);
    }

    public void ReadPlainGradient(Span<double> to) => _secants!.PlainGradient.CopyTo(to);

    public void Step(Lapse lapse, double time, double weight, IProximal? term)
    {
        Settle();
        EntriesOf(lapse);
        (_step, _entriesOfStep, _entries) = ((lapse.Kernel, time, weight), _entries, _entriesOfStep);
        if (term is null)
            return;
        Settle();
        lapse.Kernel.Prox(_rows.Pointer, term, room: Work(WorkVector.Gradient).Pointer, time, weight);
    }

    public void WriteMessage(Lapse lapse, MessageBuffer m)
    {
        double* flow = EntriesOf(lapse);
        for (int first = 0; first < _padded; first += Block)
        {
            double* to = m.IsSingle ? _blocks.Pointer : (double*)m.Start + first;
            lapse.Kernel.OfBlock(LengthAt(first)).Message(RowsAt(first), flow, to);
            if (m.IsSingle)
                m.Write(first, _blocks.Slice(0, LengthAt(first)));
        }
    }

    public double Subtract(MessageBuffer own, MessageBuffer theirs)
    {
        _terms = (own, theirs);
        double squares = 0;
        for (int first = 0; first < _padded; first += Block)
            squares += Math.Pow(Vectors.Norm(DifferenceAt(first)), 2);
        return Math.Sqrt(squares);
    }

    public void Jump(LinearKernel kernel)
    {
        ImmutableArray<double> e = kernel.Method.ExchangeGain;
        for (int first = 0; first < _padded; first += Block)
        {
            double* rows = RowsAt(first);
            Span<double> w = DifferenceAt(first);
            if (kernel.Method.ExchangeMatrix is not null)
                kernel.OfBlock(w.Length).Mix(rows, null, null);
            for (int r = 0; r < e.Length; r++)
                if (e[r] != 0)
                    Vectors.Add(e[r], w, Vector(r).Slice(first, w.Length));
        }
        _terms = null;
    }

    public void EndStage(LinearKernel whole, int stage, double time)
    {
        Settle();
        whole.EndStage(stage, _rows.Pointer, time);
    }

    public ICodedEdge NewEdge(Coder coder) => new CodedEdge(this, coder);

    public void Dispose()
    {
        foreach (AlignedBuffer? memory in (AlignedBuffer?[])[_rows, _blocks, _entries, _entriesOfStep, .. _work])
            memory?.Dispose();
        Messages.Dispose();
    }

    private AlignedBuffer Work(int vector) => _work[~vector] ??= new(_padded);

    private Span<double> Vector(int number) => number < 0 ? Work(number).Slice(0, _padded) : _rows.Slice((long)number * _stride, _padded);

    private int LengthAt(int first) => Math.Min(Block, _padded - first);

    /// <summary>A block of the first row, after the step that was due. A pass asks for all blocks, in their order.</summary>
    private double* RowsAt(int first)
    {
        double* rows = _rows.Pointer + first;
        if (_step is var (kernel, time, weight))
            kernel.OfBlock(LengthAt(first)).Step(rows, _entriesOfStep.Pointer, Work(WorkVector.Gradient).Pointer + first, time, weight);
        if (first + Block >= _padded)
            _step = null;
        return rows;
    }

    /// <summary>Takes the step that is due, in a pass of its own.</summary>
    private void Settle()
    {
        for (int first = 0; _step is not null; first += Block)
            RowsAt(first);
    }

    private Span<double> Settled(int vector)
    {
        Settle();
        return vector == WorkVector.Difference ? Difference : Vector(vector);
    }

    /// <summary>Lets a block of a coder flow, and writes that block of the message to aligned memory.</summary>
    private Span<double> MessageAt(LinearKernel kernel, double* flow, int first, Span<double> m)
    {
        Settle();
        fixed (double* message = m)
            kernel.OfBlock(m.Length).Message(_rows.Pointer + first, flow, message);
        return m;
    }

    /// <summary>One block of w.</summary>
    private Span<double> DifferenceAt(int first)
    {
        int length = LengthAt(first);
        if (_terms is not var (own, theirs))
            return Vector(WorkVector.Difference).Slice(first, length);
        Span<double> w = _blocks.Slice(0, length);
        if (!own.IsSingle && !theirs.IsSingle)
        {
            Vectors.Combine(new((double*)own.Start + first, length), -1, new((double*)theirs.Start + first, length), w);
            return w;
        }
        Span<double> m = _blocks.Slice(length, length);
        ReadRounded(own, first, m);
        ReadRounded(theirs, first, w);
        Vectors.SubtractFrom(m, w);
        return w;
    }

    /// <summary>y ← y + a·x for the length of x. Each product is rounded, as in the engines of virtual time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddProducts(double a, ReadOnlySpan<double> x, Span<double> y)
    {
        ReadOnlySpan<Vector512<double>> from = Vectors.Of(x);
        Span<Vector512<double>> to = Vectors.Of(y);
        for (int k = 0; k < from.Length; k++)
            to[k] += a * from[k];
        for (int c = from.Length * Padding.Lanes; c < x.Length; c++)
            y[c] += a * x[c];
    }

    private static void ReadRounded(MessageBuffer message, int first, Span<double> to)
    {
        message.Read(first, to);
        if (!message.IsSingle)
            SinglePrecision.Round(to);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private double* EntriesOf(Lapse lapse)
    {
        Flow flow = lapse.Kernel.Method.Flow;
        if (_entries.Length < 8 * flow.Pattern.Length)
        {
            _entries.Dispose();
            _entries = new(8 * flow.Pattern.Length);
        }
        flow.Evaluate(Vector512.Create(lapse.Span), _entries.Pointer);
        return _entries.Pointer;
    }

    /// <summary>It finishes one block of the coder before it begins the next.</summary>
    internal sealed class CodedEdge(HostRows rows, Coder coder) : ICodedEdge
    {
        private readonly int _block = Math.Min(coder.BlockLength, rows._padded);
        private readonly int _bytesOfBlock = coder.Bytes(Math.Min(coder.BlockLength, rows._dimension));

        /// <summary>r, padded.</summary>
        public double[] Reference { get; } = new double[rows._padded];

        public void Reset(double share, ReadOnlySpan<double> x)
        {
            Array.Clear(Reference);
            for (int c = 0; c < x.Length; c++)
                Reference[c] = share * x[c];
        }

        public void Offer(Lapse lapse, CodedExchange exchange, MessageBuffer offer)
        {
            double* flow = rows.EntriesOf(lapse);
            Span<double> room = BlockOf(rows.Difference, 0);
            for (int first = 0; first < Reference.Length; first += _block)
            {
                Span<double> r = BlockOf(Reference, first);
                Span<double> m = rows.MessageAt(lapse.Kernel, flow, first, room[..r.Length]);
                exchange.OfBlock(first).Offer(m, r, CodeOf(offer, first), m);
            }
        }

        public double Answer(Lapse lapse, CodedExchange exchange, MessageBuffer offer, MessageBuffer answer)
        {
            double* flow = rows.EntriesOf(lapse);
            double squares = 0;
            for (int first = 0; first < Reference.Length; first += _block)
            {
                Span<double> r = BlockOf(Reference, first);
                Span<double> w = BlockOf(rows.Difference, first);
                exchange.OfBlock(first).TakeOffer(CodeOf(offer, first), r, w);
                exchange.OfBlock(first).Answer(rows.MessageAt(lapse.Kernel, flow, first, w), r, CodeOf(answer, first), w);
                Vectors.Scale(-1, w);
                squares += Math.Pow(Vectors.Norm(w), 2);
            }
            return Math.Sqrt(squares);
        }

        public double TakeAnswer(CodedExchange exchange, MessageBuffer answer)
        {
            double squares = 0;
            for (int first = 0; first < Reference.Length; first += _block)
            {
                Span<double> w = BlockOf(rows.Difference, first);
                exchange.OfBlock(first).TakeAnswer(CodeOf(answer, first), BlockOf(Reference, first), w);
                squares += Math.Pow(Vectors.Norm(w), 2);
            }
            return Math.Sqrt(squares);
        }

        public void Dispose() { }

        private Span<double> BlockOf(Span<double> vector, int first) => vector.Slice(first, Math.Min(_block, vector.Length - first));

        private Span<byte> CodeOf(MessageBuffer code, int first) => code.Bytes[(first / _block * _bytesOfBlock)..];
    }
}
