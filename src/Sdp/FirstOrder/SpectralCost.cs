namespace Gossip.Sdp.FirstOrder;

/// <summary>
/// What the spectrum of Λ costs, f(λ) &gt; 0, to be made small, of degree −1: f(sλ) = f(λ)/s. Maxima in it are smoothed by
/// p-norms, whose weights are the dual point.
/// </summary>
internal abstract class SpectralCost(RateProgram program, Resistances green)
{
    protected RateProgram Program { get; } = program;

    protected Resistances Green { get; } = green;

    protected LimitPrices Prices { get; } = new(program);

    /// <summary>The λ evaluated last.</summary>
    protected double[] Rates { get; } = new double[program.Graph.Edges.Length];

    /// <summary>E_e = −∂ log f/∂λ_e of the smoothed f; Σ λ_e E_e = 1.</summary>
    public double[] Slopes { get; } = new double[program.Graph.Edges.Length];

    /// <summary>log f, not smoothed.</summary>
    public double LogHard { get; protected set; }

    /// <summary>log f smoothed with a power; +∞ where the rates do not connect the graph.</summary>
    public abstract double Log(ReadOnlySpan<double> rates, double power);

    /// <summary>
    /// The bound proved by the present weights, scaled so that <paramref name="scale"/> · E_e is comparable to
    /// total · c_e + v_e + w_i + w_j, together with these duals w of the budgets and the best ones of total and caps.
    /// </summary>
    public abstract double Bound(double scale, double[] budgets);

    /// <summary>The dual point behind the last <see cref="Bound"/>, nearly feasible.</summary>
    public abstract DualPoint Capture();

    /// <summary>Makes a captured point feasible to rounding and gives the bound that it proves.</summary>
    public abstract (double Bound, DualPoint Dual) Exact(DualPoint captured);
}
