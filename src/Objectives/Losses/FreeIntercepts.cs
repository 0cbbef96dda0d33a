namespace Gossip.Objectives.Losses;

/// <summary>The intercepts that the penalty (l2/2)|x|² leaves out: the last parameter of each output. The default value has none.</summary>
/// <param name="Width">The parameters of one output.</param>
/// <param name="Outputs">The number of outputs.</param>
/// <param name="L2">The factor of the penalty.</param>
internal readonly record struct FreeIntercepts(int Width, int Outputs, double L2)
{
    public bool AreNone => Outputs == 0;

    /// <summary>The places of the intercepts among the parameters.</summary>
    public IEnumerable<int> Places => AreNone ? [] : Enumerable.Range(0, Outputs).Select(PlaceOf);

    /// <summary>The free intercepts of a node's objective.</summary>
    public static FreeIntercepts Of(IObjective objective) => (Minibatch.WholeOf(objective) as WeightedRows)?.Free ?? default;

    /// <summary>The place of an output's intercept among the parameters.</summary>
    public int PlaceOf(int output) => (output + 1) * Width - 1;

    /// <summary>The part of (l2/2)|x|² that is left out.</summary>
    public double Penalty(ReadOnlySpan<double> x) => L2 / 2 * Dot(x, x);

    /// <summary>The intercepts' part of ⟨x, y⟩.</summary>
    public double Dot(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        double sum = 0;
        for (int output = 0; output < Outputs; output++)
            sum += x[PlaceOf(output)] * y[PlaceOf(output)];
        return sum;
    }

    /// <summary>Takes the intercepts' part of scale·l2·x out of a gradient.</summary>
    public void Release(double scale, ReadOnlySpan<double> x, Span<double> gradient)
    {
        for (int output = 0; output < Outputs; output++)
            gradient[PlaceOf(output)] -= scale * L2 * x[PlaceOf(output)];
    }
}
