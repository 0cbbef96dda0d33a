using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Methods.Linear;

namespace Gossip.Methods.Kernels;

/// <summary>
/// A linear method compiled for vectors of one length: one fused pass over memory per event, with the method's zeros
/// left out and its constants inside the code. All runtimes call these same functions, which compute coordinate by
/// coordinate in one fixed order; that is why their results agree to the last bit.
/// <para>
/// A node's rows lie one after another, <see cref="Stride"/> doubles apart, 64-byte aligned. Flow entries come as
/// <see cref="Flow.Evaluate"/> writes them: entry k at <c>f[8k]</c>.
/// </para>
/// </summary>
public sealed unsafe class LinearKernel
{
    private readonly KernelCompiler _compiler;

    /// <summary>A method for vectors of length <paramref name="dimension"/>. Each function is compiled at its first use.</summary>
    public LinearKernel(LinearMethod method, int dimension)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(dimension);
        (Method, Dimension, Stride) = (method, dimension, StrideOf(dimension));
        _compiler = new(method, Padding.Of(dimension), Stride);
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

    /// <summary><see cref="Gradient"/> at a time, as far as the method's schedule lets it go then.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Step(double* rows, double* f, double* v, double time)
    {
        if (Method.Schedule?.At(time) is { } s) ScaledGradient(rows, f, v, &s);
        else Gradient(rows, f, v);
    }

    /// <summary>
    /// After <see cref="Step"/>: x ← prox_γr(x) of the first row, and all other rows follow as if the gradient had led there.
    /// <paramref name="room"/> is a padded vector to work in.
    /// </summary>
    public void Prox(double* rows, IProximal term, double* room, double time)
    {
        Span<double> x = new(rows, Padding.Of(Dimension)), moved = new(room, x.Length);
        double γ = -Method.GradientGain[0];
        x.CopyTo(moved);
        term.Prox(x, γ * (Method.Schedule?.At(time) ?? 1));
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
}
