using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Core.Messages;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Privacy;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// The rows of one live node through time: it knows when they are valid, and which stage of the method is in force. Their numbers lie in an
/// <see cref="IRowStore"/>, on the device of the node's objective where that is possible.
/// </summary>
/// <param name="kernel">The method at the time 0, when the rows are zero.</param>
/// <param name="objective">The node's objective.</param>
internal sealed class LiveRows(LinearKernel kernel, IObjective objective) : IDisposable
{
    private readonly Lock _differentiating = new();
    private readonly Whitening? _whitening = kernel.Method.Adaptation?.Whitening;
    private LinearKernel _whole = kernel;
    private int _stage;
    private bool _isDisposed;

    public IRowStore Store { get; } = DeviceRows.Of(objective, kernel.Method) ?? new HostRows(kernel, objective);

    /// <summary>The time at which the rows are valid.</summary>
    public double Time { get; private set; }

    /// <summary>The method of the present stage.</summary>
    public LinearMethod Method => Kernel.Method;

    /// <summary>The secant of the last gradient, where the constants are measured.</summary>
    public Secant Secant { get; private set; }

    /// <summary>The pooled loss at the last point that the start of an era has asked for, where the constants are measured.</summary>
    public double Value { get; private set; }

    /// <summary>d.</summary>
    public int Dimension => _whole.Dimension;

    private LinearKernel Kernel => _whole.OfStage(_stage);

    /// <summary>A copy of a row or of a <see cref="WorkVector"/>, of length d.</summary>
    public double[] this[int vector]
    {
        get
        {
            double[] copy = LongVectors.New(Dimension);
            Store.Read(vector, copy);
            return copy;
        }
    }

    /// <summary>A copy of all rows, one after another.</summary>
    public double[] ToArray()
    {
        double[] all = LongVectors.New(Method.Rows.Length * Dimension);
        for (int r = 0; r < Method.Rows.Length; r++)
            Store.Read(r, all.AsSpan(r * Dimension, Dimension));
        return all;
    }

    /// <summary>Sets all rows, given one after another.</summary>
    public void Start(ReadOnlySpan<double> rows)
    {
        for (int r = 0; r < Method.Rows.Length; r++)
            Store.Write(r, rows.Slice(r * Dimension, Dimension));
    }

    /// <summary>Turns the rows of zeros into the start of a run, like <see cref="NodeStates.Start"/>.</summary>
    public void Start(StartPoint start)
    {
        LinearMethod method = start.Method;
        Store.Write(WorkVector.Point, start.X);
        Store.Add(start.IsWarm ? method.WarmStart : method.ColdStart, WorkVector.Point);
        if (!start.IsWarm)
            return;
        Differentiate(PrivateGradient.Again(objective, 0), Pooling.None);
        Store.Add(method.WarmStartGradient, WorkVector.Gradient);
    }

    /// <summary>Takes the rows as valid at a time, under other constants. They do not flow there.</summary>
    public void Rebase(LinearKernel whole, double time)
    {
        (_whole, _stage, Time) = (whole, 0, time);
        while (whole.EndOf(_stage) < time)
            _stage++;
    }

    /// <summary>The same for rows that go on. They take the changes of the stages that end before that time.</summary>
    public void Skip(LinearKernel whole, double time)
    {
        Rebase(whole, Time);
        for (double end; (end = whole.EndOf(_stage)) < time; )
            Store.EndStage(whole, _stage++, end);
        Time = time;
    }

    /// <summary>The node's <see cref="RestState.Share"/>, of length d.</summary>
    public double[] Share() => Combination(Method.Rest!.Share);

    /// <summary>The same into a buffer of the caller.</summary>
    public void ReadShare(Span<double> share) => Combine(Method.Rest!.Share, share);

    /// <summary>weightsᵀ·rows, of length d.</summary>
    public double[] Combination(ImmutableArray<double> weights)
    {
        double[] sum = LongVectors.New(Dimension);
        Combine(weights, sum);
        return sum;
    }

    /// <summary>Changes the share, and leaves the estimate and the message as they are.</summary>
    public void SetShare(ReadOnlySpan<double> share)
    {
        double[] change = Share();
        for (int c = 0; c < change.Length; c++)
            change[c] = share[c] - change[c];
        Store.Write(WorkVector.Spare, change);
        Store.Add(Method.Rest!.Deviation, WorkVector.Spare);
    }

    /// <summary>Takes a vector from the node's <see cref="RestState.Imbalance"/>.</summary>
    public void Balance(ReadOnlySpan<double> imbalance)
    {
        Store.Write(WorkVector.Spare, imbalance);
        Store.Add(Method.Rest!.Balance, WorkVector.Spare);
    }

    /// <summary>Gives the rows of a common point a momentum.</summary>
    public void Push(ReadOnlySpan<double> momentum)
    {
        Store.Write(WorkVector.Spare, momentum);
        Store.Add(Method.Rest!.Push, WorkVector.Spare);
    }

    /// <summary>Sets the rows that belong to a point, and to the deviation of the node's gradient there if that is known.</summary>
    public void Reset(ReadOnlySpan<double> x, ReadOnlySpan<double> deviation = default)
    {
        for (int r = 0; r < Method.Rows.Length; r++)
            Store.Write(r, []);
        Store.Write(WorkVector.Spare, x);
        Store.Add(Method.Rest?.Point ?? Method.ColdStart, WorkVector.Spare);
        if (deviation.IsEmpty)
            return;
        Store.Write(WorkVector.Spare, deviation);
        Store.Add(Method.Rest!.Deviation, WorkVector.Spare);
    }

    /// <summary>Sets the rows that belong to a point. They keep their share, and lose their momentum.</summary>
    public void MoveTo(ReadOnlySpan<double> x) => Reset(x, Share());

    /// <summary>A copy of the estimate x at a time, of length d.</summary>
    public double[] EstimateAt(double time)
    {
        double[] x = LongVectors.New(Dimension);
        Store.ReadEstimate(LapseTo(time), x);
        return x;
    }

    /// <summary>The same in the type of the rows, for the caller to dispose of. The rows stay as they are, unless a stage has ended.</summary>
    public MessageBuffer CopyEstimate(double time)
    {
        MessageBuffer x = Store.Messages.Rent(Dimension, Store.IsSingle);
        Store.ReadEstimate(LapseTo(time), x);
        return x;
    }

    /// <summary>A count sketch of the present estimate, with so many numbers. Only these leave a device.</summary>
    public double[] Sketch(int buckets)
    {
        double[] signs = new double[(Dimension + buckets - 1) / buckets];
        for (int block = 0; block < signs.Length; block++)
            signs[block] = CounterStream.Mix(CounterStream.Golden + (ulong)block) % 2 == 0 ? 1 : -1;
        double[] sums = new double[buckets];
        Store.Sketch(LapseTo(Time), signs, sums);
        return sums;
    }

    /// <summary>Makes the estimate at a time the point of the next gradient.</summary>
    public void AimAt(double time) => Store.Aim(LapseTo(time));

    /// <summary>Computes the gradient at that point. This is the one call for another thread, while exchanges go on.</summary>
    public void Differentiate(long draw, Pooling pooling)
    {
        lock (_differentiating)
        {
            if (!_isDisposed)
                Store.Differentiate(draw, pooling);
        }
    }

    /// <summary>The same where the constants are measured. It sets <see cref="Secant"/>.</summary>
    /// <param name="draw">The number of the gradient.</param>
    /// <param name="pooling">What the gradient goes through.</param>
    /// <param name="mayOverflow">Whether an error of the user's code gives NaN.</param>
    /// <param name="asked">The point, padded, if its <see cref="Value"/> is wanted too; else null.</param>
    public void Measure(long draw, Pooling pooling, bool mayOverflow, double[]? asked)
    {
        lock (_differentiating)
        {
            if (_isDisposed)
                return;
            Secant = Store.Differentiate(draw, pooling, _whitening, mayOverflow);
            if (asked is not null)
                Value = pooling.Correct(asked, Adaptation.ValueOf(objective, asked));
        }
    }

    /// <summary>What the node adds to a sum beside that gradient, see <see cref="Adaptation.Tally"/>.</summary>
    public double[] Tally(double[] gradient, double[] scales)
    {
        using MessageBuffer plain = MessagePool.Shared.Rent(Dimension, isSingle: false);
        Store.ReadPlainGradient(plain.Doubles);
        return Method.Adaptation!.Tally(Value, gradient, plain.Doubles, scales);
    }

    /// <summary>Applies that gradient, with a step that is <paramref name="weight"/> times as long, and the proximal step of a term.</summary>
    public void Step(double time, double weight, IProximal? term) => Store.Step(Advance(time), time, weight, term);

    /// <summary>Lets the rows flow to a time, and returns their message m there.</summary>
    public MessageBuffer MessageAt(double time, bool isSingle)
    {
        MessageBuffer m = Store.Messages.Rent(Dimension, isSingle);
        Store.WriteMessage(Advance(time), m);
        return m;
    }

    /// <summary>Applies the store's difference w.</summary>
    public void Jump() => Store.Jump(Kernel);

    /// <summary>Makes the rows valid at a time. The caller hands the result to an event of the store, which lets them flow there.</summary>
    public Lapse Advance(double time)
    {
        Lapse lapse = LapseTo(time);
        Time = time;
        return lapse;
    }

    /// <summary>A gradient that hangs still uses the store, which is then left to the garbage collector.</summary>
    public void Dispose()
    {
        if (!_differentiating.TryEnter())
            return;
        _isDisposed = true;
        _differentiating.Exit();
        Store.Dispose();
    }

    private void Combine(ImmutableArray<double> weights, Span<double> sum)
    {
        using MessageBuffer buffer = MessagePool.Shared.Rent(Dimension, isSingle: false);
        Span<double> row = buffer.Doubles;
        sum.Clear();
        foreach ((int r, double weight) in weights.Index().Where(each => each.Item != 0))
        {
            Store.Read(r, row);
            for (int c = 0; c < sum.Length; c++)
                sum[c] += weight * row[c];
        }
    }

    /// <summary>Ends the stages that are over before a time, and returns the flow from there to that time.</summary>
    private Lapse LapseTo(double time)
    {
        Invariants.Assert(time >= Time, "a node takes its events in their order");
        for (double end; (end = _whole.EndOf(_stage)) < time; Time = end)
            Store.EndStage(_whole, _stage++, Time);
        return new(Kernel, time - Time);
    }
}
