using System.Reflection.Emit;
using Gossip.Methods.Linear;

namespace Gossip.Methods.Kernels;

/// <summary>
/// Turns a <see cref="LinearMethod"/> into straight-line vector code: each kernel is one loop over blocks of
/// coordinates, in which every non-zero of the method's matrices is one fused multiply-add.
/// </summary>
internal sealed class KernelCompiler(LinearMethod method, int padded, int stride)
{
    private const int First = 0, Second = 1, Third = 2, Fourth = 3, Fifth = 4; // a kernel's arguments
    private readonly int _rows = method.Rows.Length;

    public ExchangeKernel Exchange() => Compile<ExchangeKernel>("exchange", 4, code =>
    {
        LocalBuilder[] i = EmitFlow(code, First, Second), j = EmitFlow(code, Third, Fourth);
        LocalBuilder w = code.Subtract(EmitDot(code, method.Message, i), EmitDot(code, method.Message, j));
        Store(code, First, EmitJump(code, i, w, +1));
        Store(code, Third, EmitJump(code, j, w, -1));
    });

    public RowsKernel Estimate() => Compile<RowsKernel>("estimate", 3, code =>
        code.StoreVector(Third, EmitDot(code, method.Estimate, EmitFlow(code, First, Second, NeededBy(method.Estimate)))));

    public RowsKernel Gradient() => Compile<RowsKernel>("gradient", 3, code => EmitGradient(code, (_, stepped) => stepped));

    public ExchangeKernel ScaledGradient() => Compile<ExchangeKernel>("scaled-gradient", 4, code =>
        EmitGradient(code, (before, stepped) => code.AddEntryTimes(before, Fourth, 0, code.Subtract(stepped, before))));

    public RowsKernel Mix() => Compile<RowsKernel>("mix", 3, code => Store(code, First, EmitTimes(code, method.ExchangeMatrix, Load(code, First))));

    /// <summary>Rows that do not flow are not written, and are read only if the message has them.</summary>
    public RowsKernel Message() => Compile<RowsKernel>("message", 3, code =>
    {
        bool[] flows = [.. Enumerable.Range(0, _rows).Select(r => method.Flow.Pattern.Any(entry => entry.Row == r))];
        LocalBuilder[] flowed = EmitFlow(code, First, Second, [.. flows.Zip(NeededBy(method.Message), (moves, isSent) => moves || isSent)]);
        Store(code, First, [.. flowed.Select((row, r) => flows[r] ? row : null)]);
        code.StoreVector(Third, EmitDot(code, method.Message, flowed));
    });

    public JumpMessageKernel JumpMessage() => Compile<JumpMessageKernel>("jump-message", 5, code =>
    {
        LocalBuilder w = code.Subtract(code.LoadVector(Fourth), code.LoadVector(Fifth));
        LocalBuilder[] flowed = EmitFlow(code, First, Second, from: EmitJump(code, Load(code, First), w, +1));
        Store(code, First, flowed);
        code.StoreVector(Third, EmitDot(code, method.Message, flowed));
    });

    public RowsKernel Jump() => Compile<RowsKernel>("jump", 3, code =>
    {
        LocalBuilder w = code.Subtract(code.LoadVector(Second), code.LoadVector(Third));
        LocalBuilder[] rows = [.. Enumerable.Range(0, _rows)
            .Select(r => method.ExchangeGain[r] == 0 && method.ExchangeMatrix is null ? null! : code.LoadRow(First, r * stride))];
        Store(code, First, EmitJump(code, rows, w, +1));
    });

    public RowsKernel Flow() => Compile<RowsKernel>("flow", 3, code => Store(code, First, EmitFlow(code, First, Second)));

    private TDelegate Compile<TDelegate>(string name, int arguments, Action<VectorCode> body) where TDelegate : Delegate
    {
        VectorCode code = new($"{method.Name}-{name}", arguments);
        code.Loop(padded, () => body(code));
        return code.Finish<TDelegate>();
    }

    /// <summary>Each row becomes what <paramref name="taken"/> makes of it and of its row of G·rows + g ⊗ v.</summary>
    private void EmitGradient(VectorCode code, Func<LocalBuilder, LocalBuilder, LocalBuilder> taken)
    {
        LocalBuilder[] flowed = EmitFlow(code, First, Second);
        LocalBuilder v = code.LoadVector(Third);
        Store(code, First, [.. EmitTimes(code, method.GradientMatrix, flowed).Select((row, r) => taken(flowed[r], code.AddScaled(row, method.GradientGain[r], v)))]);
    }

    /// <summary>
    /// F·rows, one local per row; rows that <paramref name="needed"/> leaves out stay null. Rows come from memory, or
    /// <paramref name="from"/> locals.
    /// </summary>
    private LocalBuilder[] EmitFlow(VectorCode code, int rowsArgument, int flowArgument, bool[]? needed = null, LocalBuilder[]? from = null)
    {
        LocalBuilder?[] loaded = from ?? new LocalBuilder?[_rows];
        LocalBuilder Row(int r) => loaded[r] ??= code.LoadRow(rowsArgument, r * stride);

        LocalBuilder[] flowed = new LocalBuilder[_rows];
        for (int r = 0; r < _rows; r++)
        {
            if (needed is not null && !needed[r]) continue;
            LocalBuilder? sum = null;
            for (int k = 0; k < method.Flow.Pattern.Length; k++)
                if (method.Flow.Pattern[k].Row == r)
                    sum = code.AddEntryTimes(sum, flowArgument, k, Row(method.Flow.Pattern[k].Column));
            flowed[r] = sum ?? Row(r);
        }
        return flowed;
    }

    /// <summary>Σ weights[r]·rows[r] over the non-zero weights, in order.</summary>
    private static LocalBuilder EmitDot(VectorCode code, IReadOnlyList<double> weights, LocalBuilder[] rows)
    {
        LocalBuilder? sum = null;
        for (int r = 0; r < weights.Count; r++)
            if (weights[r] != 0)
                sum = sum is null ? code.Scaled(weights[r], rows[r]) : code.AddScaled(sum, weights[r], rows[r]);
        return sum ?? code.Zero();
    }

    /// <summary>E·rows ± e ⊗ w.</summary>
    private LocalBuilder[] EmitJump(VectorCode code, LocalBuilder[] rows, LocalBuilder w, int sign) =>
        [.. EmitTimes(code, method.ExchangeMatrix, rows).Select((row, r) => code.AddScaled(row, sign * method.ExchangeGain[r], w))];

    /// <summary>A matrix times the rows; null is the identity.</summary>
    private LocalBuilder[] EmitTimes(VectorCode code, double[,]? matrix, LocalBuilder[] rows) =>
        matrix is null ? rows : [.. matrix.Cast<double>().Chunk(_rows).Select(weights => EmitDot(code, weights, rows))];

    private LocalBuilder[] Load(VectorCode code, int argument) => [.. Enumerable.Range(0, _rows).Select(r => code.LoadRow(argument, r * stride))];

    /// <summary>Rows that are null stay as they are.</summary>
    private void Store(VectorCode code, int argument, LocalBuilder?[] rows)
    {
        for (int r = 0; r < _rows; r++)
            if (rows[r] is { } row) code.StoreRow(argument, r * stride, row);
    }

    private static bool[] NeededBy(IReadOnlyList<double> weights) => [.. weights.Select(weight => weight != 0)];
}
