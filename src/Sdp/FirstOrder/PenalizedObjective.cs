using Gossip.Core;

namespace Gossip.Sdp.FirstOrder;

/// <summary>
/// The function to be minimised over u = log λ, the same for all multiples of λ where there are no caps; those are bounds on u. Without a budget on total cost (communications)
/// log f + log cᵀλ, and log f + log g ≤ 0 by an augmented Lagrangian (Rockafellar, SIAM J. Control 12, 1974); otherwise log f + log g, g being the gauge of
/// the limits. Less a small share of the mean of log λ, which keeps rates that want to vanish within sight of the method.
/// </summary>
internal sealed class PenalizedObjective(RateProgram program, SpectralCost burden, bool growth = false) : ILandscape
{
    private const double Penalty = 20;

    /// <summary>Over the power: how far within the limits to aim, so that rates near the best are within them.</summary>
    private const double Margin = 0.06;

    private readonly bool _costs = program.Objective == RateObjective.Communications && !growth;
    private readonly ConstraintGauge _gauge = new(program, total: !program.HoldsKappa);
    private double _multiplier, _effective, _excess, _smoothed, _inflation = double.NaN;

    /// <summary>The p of all p-norms.</summary>
    public double Power { get; set; } = 8;

    /// <summary>The share of the mean of log λ.</summary>
    public double Barrier { get; set; } = 1e-2;

    /// <summary>Whether there is a constraint with a multiplier.</summary>
    public bool IsConstrained => _costs && _gauge.Count > 0;

    /// <summary>Upper bounds of u.</summary>
    public double[] Ceiling { get; } = [.. program.Caps.Select(Math.Log)];

    /// <summary>The λ evaluated last; without caps its largest is one.</summary>
    public double[] Rates { get; } = new double[program.Graph.Edges.Length];

    /// <summary>λ_e times the slope of the normaliser (cost or gauge): the diagonal by which to scale steps.</summary>
    public double[] Shares { get; } = new double[program.Graph.Edges.Length];

    /// <summary>log of the largest factor by which the limits are broken once λ is scaled to f = 1; −∞ without limits.</summary>
    public double LogExcess => _gauge.Count == 0 ? double.NegativeInfinity : burden.LogHard + _gauge.LogHard;

    /// <summary>The largest factor by which these rates, as they are, break a limit.</summary>
    public double Excess(ReadOnlySpan<double> rates) => _gauge.Largest(rates);

    /// <summary>log of the value that the rates achieve, to be minimised.</summary>
    public double LogValue => _costs ? burden.LogHard + Math.Log(Reals.Dot(program.Costs.AsSpan(), Rates)) : LogExcess;

    /// <summary>Value and gradient; +∞ where λ does not connect the graph.</summary>
    public double At(ReadOnlySpan<double> u, Span<double> gradient)
    {
        int m = u.Length;
        double mean = 0, largest = double.NegativeInfinity;
        foreach (double x in u) (mean, largest) = (mean + x / m, Math.Max(largest, x));
        if (_gauge.IsCapped) largest = 0;
        for (int e = 0; e < m; e++) Rates[e] = Math.Exp(u[e] - largest);
        double value = burden.Log(Rates, Power);
        if (double.IsPositiveInfinity(value)) return value;

        double[] normal = new double[m];
        double log = 0;
        if (_gauge.Count > 0) log = _gauge.Log(Rates, Power);
        if (_costs)
        {
            if (IsConstrained && double.IsNaN(_inflation)) _inflation = value + log - LogExcess - Margin / Power;
            double cost = Reals.Dot(program.Costs.AsSpan(), Rates), excess = IsConstrained ? value + log - _inflation : 0;
            for (int e = 0; e < m; e++) normal[e] = program.Costs[e] / cost;
            _effective = IsConstrained ? Math.Max(0, _multiplier + Penalty * excess) : 0;
            (_excess, _smoothed) = (excess, value + log);
            value += Math.Log(cost) * (1 + Barrier) + (_effective * _effective - _multiplier * _multiplier) / (2 * Penalty);
        }
        else
        {
            _gauge.AddSlopes(1, normal);
            value += log * (1 + Barrier);
        }
        double[] extra = new double[m];
        if (_effective > 0) _gauge.AddSlopes(_effective, extra);
        for (int e = 0; e < m; e++)
        {
            Shares[e] = Rates[e] * (normal[e] + extra[e]) + Barrier / m;
            gradient[e] = Rates[e] * ((1 + Barrier) * normal[e] + extra[e] - (1 + _effective) * burden.Slopes[e]) - Barrier / m;
        }
        return value - Barrier * (mean - largest);
    }

    /// <summary>The rates evaluated last at f = 1.</summary>
    public double[] Scaled()
    {
        double scale = Math.Exp(burden.LogHard);
        return [.. Rates.Select(r => scale * r)];
    }

    /// <summary>The dual point of the last <see cref="Bound"/>.</summary>
    public DualPoint Capture() => burden.Capture();

    /// <summary>The bound that the weights of the last evaluation prove, in the sense of the program's value.</summary>
    public double Bound()
    {
        if (!_costs) return burden.Bound(1, _gauge.Duals(1));
        double cost = Reals.Dot(program.Costs.AsSpan(), Rates);
        return burden.Bound(cost * (1 + _effective), _gauge.Duals(cost * _effective));
    }

    /// <summary>
    /// Takes the penalty's force for the multiplier, and what smoothing presently adds to the constraint for what it may add.
    /// </summary>
    public void UpdateMultiplier()
    {
        _multiplier = Math.Max(0, _multiplier + Penalty * _excess);
        _inflation = _smoothed - LogExcess - Margin / Power;
    }
}
