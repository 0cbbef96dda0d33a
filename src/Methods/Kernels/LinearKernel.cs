using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Methods.Linear;

namespace Gossip.Methods.Kernels;

/// <summary>
/// A linear method compiled for vectors of one length: one fused pass over memory per event, with the method's zeros
/// left out. All runtimes call these same functions, which compute coordinate by
/// coordinate in one fixed order; that is why their results agree to the last bit.
/// <para>
/// A node's rows lie one after another, <see cref="Stride"/> doubles apart, 64-byte aligned. Flow entries come as
/// <see cref="Flow.Evaluate"/> writes them: entry k at <c>f[8k]</c>.
/// </para>
/// </summary>
internal sealed unsafe class LinearKernel
{
    private readonly KernelCompiler _compiler;
    private readonly LinearKernel[] _stages;

    /// <summary>The last two answers of <see cref="For"/>, which the nodes of a process share. They may be a stage apart.</summary>
    private readonly List<Adapted> _adapted = [];

    /// <summary>A method for vectors of length <paramref name="dimension"/>. Each function is compiled at its first use.</summary>
    public LinearKernel(LinearMethod method, int dimension)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(dimension);
        (Method, Dimension, Stride) = (method, dimension, StrideOf(dimension));
        _compiler = new(method, Padding.Of(dimension), Stride);
        _stages = [.. method.Stages.Select(stage => new LinearKernel(stage.Method with { Schedule = method.Schedule, Compression = method.Compression, Distrust = method.Distrust }, dimension))];
    }

    private LinearKernel(LinearKernel whole, int length)
    {
        (Method, Dimension, Stride, _stages) = (whole.Method, length, whole.Stride, []);
        _compiler = new(Method, length, Stride);
    }

    /// <summary>The method.</summary>
    public LinearMethod Method { get; }

    /// <summary>d.</summary>
    public int Dimension { get; }

    /// <summary>Doubles from one row of a node to the next.</summary>
    public int Stride { get; }

    /// <summary>Doubles of one node's rows.</summary>
    public int NodeSize => Stride * Method.Rows.Length;

    /// <summary>An exchange within one memory: both nodes flow to the event and take w = mᵢ − mⱼ. (rowsᵢ, fᵢ, rowsⱼ, fⱼ)</summary>
    public ExchangeKernel Exchange => field ??= _compiler.Exchange();

    /// <summary>The estimate at the event, x = aᵀF·rows; rows stay as they are. (rows, f, x)</summary>
    public RowsKernel Estimate => field ??= _compiler.Estimate();

    /// <summary>A gradient event: rows ← G·F·rows + g ⊗ v. (rows, f, v)</summary>
    public RowsKernel Gradient => field ??= _compiler.Gradient();

    /// <summary>The first half of an exchange between memories: rows ← F·rows and m = cᵀ·rows. (rows, f, m)</summary>
    public RowsKernel Message => field ??= _compiler.Message();

    /// <summary>The second half: rows ← E·rows + e ⊗ (own − peer). (rows, own message, peer's message)</summary>
    public RowsKernel Jump => field ??= _compiler.Jump();

    /// <summary>
    /// A jump and the message after it in one pass over memory, with the bits of the two one after the other.
    /// (rows, f, m, own earlier message, peer's)
    /// </summary>
    public JumpMessageKernel JumpMessage => field ??= _compiler.JumpMessage();

    /// <summary>rows ← F·rows. (rows, f, unused)</summary>
    public RowsKernel Flow => field ??= _compiler.Flow();

    /// <summary>rows ← E·rows. (rows, unused, unused)</summary>
    public RowsKernel Mix => field ??= _compiler.Mix();

    /// <summary>A gradient event that changes the flowed rows by s times as much. (rows, f, v, s)</summary>
    private ExchangeKernel ScaledGradient => field ??= _compiler.ScaledGradient();

    private ConcurrentDictionary<int, LinearKernel> Blocks => field ??= new();

    /// <summary>The kernel for a block of a node's rows, whose length is padded. Its functions take the address of the block in the first row.</summary>
    internal LinearKernel OfBlock(int length) => length == Padding.Of(Dimension) ? this : Blocks.GetOrAdd(length, static (count, whole) => new(whole, count), this);

    /// <summary>Compiles now what a node in real time calls.</summary>
    internal void Compile() => _ = (Estimate, Message, Flow, Method.Schedule is null ? Gradient : (Delegate)ScaledGradient);

    /// <summary>The kernel of one of the method's <see cref="LinearMethod.Stages"/>; this one after the last of them.</summary>
    public LinearKernel OfStage(int stage) => stage < _stages.Length ? _stages[stage] : this;

    /// <summary>The kernel with the constants of a stage, where the method has an <see cref="Adaptation"/>.</summary>
    internal LinearKernel For(AdaptiveStage stage)
    {
        lock (_adapted)
        {
            if (_adapted.Find(last => last.Mu == stage.Mu && last.L == stage.L) is { } known) return known.Kernel;
            LinearMethod method = Method.Adaptation!.MethodOf(stage.Mu, stage.L);
            LinearKernel kernel = new(method with { Adaptation = Method.Adaptation, Compression = Method.Compression }, Dimension);
            if (_adapted.Count == 2) _adapted.RemoveAt(0);
            _adapted.Add(new(stage.Mu, stage.L, kernel));
            return kernel;
        }
    }

    /// <summary>When a stage ends; never after the last.</summary>
    public double EndOf(int stage) => stage < _stages.Length ? Method.Stages[stage].End : double.PositiveInfinity;

    /// <summary>Ends a stage at a node whose rows are valid at a time: they flow to the end, and change.</summary>
    public void EndStage(int stage, double* rows, double time)
    {
        (LinearMethod method, double end, double[,] change) = Method.Stages[stage];
        int count = method.Rows.Length;
        double[,] flow = method.Flow.Matrix(Math.Max(0, end - time), count);
        Span<double> column = stackalloc double[count], flowed = stackalloc double[count];
        for (int c = 0; c < Dimension; c++)
        {
            for (int r = 0; r < count; r++) column[r] = rows[r * Stride + c];
            Multiply(flow, column, flowed);
            Multiply(change, flowed, column);
            for (int r = 0; r < count; r++) rows[r * Stride + c] = column[r];
        }

        static void Multiply(double[,] matrix, ReadOnlySpan<double> x, Span<double> y)
        {
            y.Clear();
            for (int r = 0; r < y.Length; r++)
                for (int k = 0; k < x.Length; k++) y[r] += matrix[r, k] * x[k];
        }
    }

    /// <summary><see cref="Gradient"/> at a time, <paramref name="weight"/> times as far as the method's schedule lets it go.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Step(double* rows, double* f, double* v, double time, double weight)
    {
        double s = weight * (Method.Schedule?.At(time) ?? 1);
        if (Method.Schedule is null && weight == 1) Gradient(rows, f, v);
        else ScaledGradient(rows, f, v, &s);
    }

    /// <summary>
    /// After <see cref="Step"/>: x ← prox_γr(x) of the first row, and all other rows follow as if the gradient had led there.
    /// <paramref name="room"/> is a padded vector to work in.
    /// </summary>
    internal void Prox(double* rows, IProximal term, double* room, double time, double weight)
    {
        Span<double> x = new(rows, Padding.Of(Dimension)), moved = new(room, x.Length);
        double γ = -Method.GradientGain[0];
        x.CopyTo(moved);
        term.Prox(x, weight * γ * (Method.Schedule?.At(time) ?? 1));
        Vectors.SubtractFrom(x, moved);
        for (int r = 1; r < Method.Rows.Length; r++)
            if (Method.GradientGain[r] is not 0 and var g) Vectors.Add(-g / γ, moved, new(rows + r * Stride, x.Length));
    }

    /// <summary>
    /// The padded length, plus one register where rows would otherwise lie a multiple of 4096 bytes apart: the rows
    /// of a node then fall on the same cache sets, which costs up to a factor of two.
    /// </summary>
    private static int StrideOf(int dimension)
    {
        int padded = Padding.Of(dimension);
        return padded % 512 == 0 ? padded + Padding.Lanes : padded;
    }

    private sealed record Adapted(double Mu, double L, LinearKernel Kernel);
}
