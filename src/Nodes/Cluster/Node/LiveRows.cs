using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>The rows of one live node, and what events do to them. It computes the same bits as the engines of virtual time.</summary>
internal sealed unsafe class LiveRows : IDisposable
{
    private readonly AlignedBuffer _memory;
    private readonly double* _rows;
    private readonly double* _room;
    private readonly int _padded;
    private AlignedBuffer _entries;
    private LinearKernel _whole;
    private int _stage;

    /// <summary>Rows of zeros at the time 0.</summary>
    public LiveRows(LinearKernel kernel)
    {
        (_whole, _entries, _padded) = (kernel, EntriesOf(kernel), Padding.Of(kernel.Dimension));
        _memory = new(kernel.NodeSize + (long)_padded);
        _rows = _memory.Pointer;
        _room = _rows + kernel.NodeSize;
    }

    /// <summary>The time at which the rows are valid.</summary>
    public double Time { get; private set; }

    /// <summary>The method of the present stage.</summary>
    public LinearMethod Method => Kernel.Method;

    /// <summary>A padded vector to work in, which estimates and steps overwrite.</summary>
    public Span<double> Room => new(_room, _padded);

    private LinearKernel Kernel => _whole.OfStage(_stage);

    /// <summary>One row, of length d.</summary>
    public Span<double> this[int row] => new(_rows + row * _whole.Stride, _whole.Dimension);

    /// <summary>All rows, one after another.</summary>
    public double[] ToArray()
    {
        double[] all = LongVectors.New(Method.Rows.Length * _whole.Dimension);
        for (int r = 0; r < Method.Rows.Length; r++)
            this[r].CopyTo(all.AsSpan(r * _whole.Dimension));
        return all;
    }

    /// <summary>Takes the rows as valid at a time, under other constants. They do not flow there.</summary>
    public void Rebase(LinearKernel kernel, double time)
    {
        _entries.Dispose();
        (_whole, _entries, _stage, Time) = (kernel, EntriesOf(kernel), 0, time);
        while (kernel.EndOf(_stage) < time)
            _stage++;
    }

    /// <summary>Sets the rows that belong to a point, and to the deviation of the node's gradient there if that is known.</summary>
    public void Reset(ReadOnlySpan<double> x, ReadOnlySpan<double> deviation = default)
    {
        RestState? rest = Method.Rest;
        for (int r = 0; r < Method.Rows.Length; r++)
        {
            Span<double> row = this[r];
            double share = (rest?.Point ?? Method.ColdStart)[r];
            for (int c = 0; c < row.Length; c++)
                row[c] = share * x[c];
            for (int c = 0; c < deviation.Length; c++)
                row[c] += rest!.Deviation[r] * deviation[c];
        }
    }

    /// <summary>The estimate x at a time, in <see cref="Room"/>. The rows stay as they are, unless a stage has ended.</summary>
    public Span<double> EstimateAt(double time)
    {
        double* flow = FlowTo(time);
        Kernel.Estimate(_rows, flow, _room);
        return Room[.._whole.Dimension];
    }

    /// <summary>A gradient event with a step that is <paramref name="weight"/> times as long, and the proximal step of a term.</summary>
    public void Step(double time, ReadOnlySpan<double> gradient, double weight, IProximal? term)
    {
        double* flow = FlowTo(time);
        gradient.CopyTo(Room);
        Kernel.Step(_rows, flow, _room, time, weight);
        if (term is not null)
            Kernel.Prox(_rows, term, _room, time, weight);
        Time = time;
    }

    /// <summary>rows ← F·rows and m = cᵀ·rows. The vector m is padded and aligned.</summary>
    public void WriteMessage(double time, Span<double> m)
    {
        double* flow = FlowTo(time);
        fixed (double* message = m)
            Kernel.Message(_rows, flow, message);
        Time = time;
    }

    /// <summary>rows ← E·rows + e ⊗ w, with w in <see cref="Room"/>.</summary>
    public void Jump()
    {
        if (Method.ExchangeMatrix is not null)
            Kernel.Mix(_rows, null, null);
        ImmutableArray<double> e = Method.ExchangeGain;
        for (int r = 0; r < e.Length; r++)
            if (e[r] != 0)
                Vectors.Add(e[r], Room, new(_rows + r * _whole.Stride, _padded));
    }

    public void Dispose()
    {
        _entries.Dispose();
        _memory.Dispose();
    }

    private static AlignedBuffer EntriesOf(LinearKernel kernel) => new(8 * Math.Max(1, kernel.Method.Flow.Pattern.Length));

    /// <summary>Ends the stages that are over before a time, and returns the entries of the flow from there to that time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private double* FlowTo(double time)
    {
        Invariants.Assert(time >= Time, "a node takes its events in their order");
        for (double end; (end = _whole.EndOf(_stage)) < time; Time = end)
            _whole.EndStage(_stage++, _rows, Time);
        Method.Flow.Evaluate(Vector512.Create(time - Time), _entries.Pointer);
        return _entries.Pointer;
    }
}
