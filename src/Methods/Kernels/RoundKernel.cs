using System.Reflection.Emit;
using Gossip.Methods.Rounds;

namespace Gossip.Methods.Kernels;

/// <summary>
/// A step of a round compiled for vectors of one length: one pass over a node's rows for what goes out and one for what comes in.
/// Which rows enter where is inside the code; the factors are read from memory, factor k at <c>f[8k]</c>, so that steps which
/// differ in their factors alone share a kernel.
/// </summary>
internal sealed unsafe class RoundKernel
{
    private const int Rows = 0, Factors = 1, Vectors = 2; // a kernel's arguments

    /// <summary>Compiles a step for rows of <paramref name="padded"/> doubles that lie <paramref name="stride"/> doubles apart, and vectors of that length one after another.</summary>
    public RoundKernel(RoundStep step, int padded, int stride)
    {
        Take = Compile(padded, code =>
        {
            int factor = 0;
            for (int k = 0; k < step.Takes.Length; k++) code.StoreRow(Vectors, k * padded, Emit(code, step.Takes[k], padded, stride, [], ref factor));
        });
        Change = Compile(padded, code =>
        {
            int factor = step.Takes.Sum(taken => taken.Terms.Count);
            Dictionary<int, LocalBuilder> loaded = [];
            LocalBuilder[] values = [.. step.Changes.Select(change => Emit(code, change.Value, padded, stride, loaded, ref factor))];
            for (int k = 0; k < values.Length; k++) code.StoreRow(Rows, step.Changes[k].Row * stride, values[k]);
        });
    }

    /// <summary>What the step takes from the rows, one vector after another. (rows, factors, vectors)</summary>
    public RowsKernel Take { get; }

    /// <summary>What the rows become with the vectors that came back. (rows, factors, vectors)</summary>
    public RowsKernel Change { get; }

    /// <summary>How many factors a step has.</summary>
    public static int Count(RoundStep step) => All(step).Sum(c => c.Terms.Count);

    /// <summary>Writes a step's factors to where its kernel reads them.</summary>
    public static void Write(RoundStep step, double* factors)
    {
        int k = 0;
        foreach (Combination combination in All(step))
            foreach (double factor in combination.Terms.Values) factors[8 * k++] = factor;
    }

    /// <summary>Equal for steps that can share a kernel.</summary>
    public static string Shape(RoundStep step) =>
        string.Join(';', step.Takes.Select(Terms).Concat(step.Changes.Select(change => $"{change.Row}={Terms(change.Value)}")));

    private static string Terms(Combination combination) => string.Join('+', combination.Terms.Keys);

    private static IEnumerable<Combination> All(RoundStep step) => step.Takes.Concat(step.Changes.Select(change => change.Value));

    private static RowsKernel Compile(int padded, Action<VectorCode> body)
    {
        VectorCode code = new("round", 3);
        code.Loop(padded, () => body(code));
        return code.Finish<RowsKernel>();
    }

    private static LocalBuilder Emit(VectorCode code, Combination combination, int padded, int stride, Dictionary<int, LocalBuilder> loaded, ref int factor)
    {
        LocalBuilder? sum = null;
        foreach (int term in combination.Terms.Keys)
        {
            if (!loaded.TryGetValue(term, out LocalBuilder? value))
                loaded[term] = value = term >= 0 ? code.LoadRow(Rows, term * stride) : code.LoadRow(Vectors, (-1 - term) * padded);
            sum = code.AddEntryTimes(sum, Factors, factor++, value);
        }
        return sum ?? code.Zero();
    }
}
