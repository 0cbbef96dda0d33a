using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Sdp.InteriorPoint;

namespace Gossip.Sdp.FirstOrder;

/// <summary>f = √(χ₁χ₂/κ) = √(max R_e / 2κλ₂), every edge held to the limit on resistances, fired or not.</summary>
internal class CommunicationsBurden : SpectralCost
{
    private protected readonly ModeWeights _modes;
    private protected readonly double[] _resistances, _omega, _sandwich, _load;
    private double _z;
    private LimitDuals _limits = new([], []);

    public CommunicationsBurden(RateProgram program, Resistances green) : base(program, green)
    {
        int m = program.Graph.Edges.Length;
        _modes = new(program.Graph, green);
        (_resistances, _omega, _sandwich, _load) = (new double[m], new double[m], new double[m], new double[m]);
    }

    public override double Log(ReadOnlySpan<double> rates, double power)
    {
        rates.CopyTo(Rates);
        if (!Green.Of(rates, _resistances)) return double.PositiveInfinity;
        double log = SoftMaximum.Log(_resistances, power, _omega) + _modes.Log(power) - Math.Log(2 * Program.Kappa);
        LogHard = 0.5 * Math.Log(_resistances.Max() / (2 * Program.Kappa * _modes.Lambda2));
        for (int f = 0; f < _omega.Length; f++) _omega[f] /= _resistances[f];
        Green.Slope(_omega, masses: false, _sandwich);
        for (int e = 0; e < Slopes.Length; e++)
        {
            _sandwich[e] = -_sandwich[e];
            Slopes[e] = 0.5 * (_sandwich[e] + _modes.Forms[e]);
        }
        return 0.5 * log;
    }

    /// <summary>
    /// With α = θ scale w/2 for Z and β = θ scale/2w for W = Σ ω_f Gffᵀ G, which has Σ ω_f R_f = 1, energy is 2√(αβ Tr Z/2κΣω);
    /// w is the best near 1.
    /// </summary>
    public override double Bound(double scale, double[] budgets)
    {
        double gain = scale * Math.Sqrt(_modes.Trace / (2 * Program.Kappa * _omega.Sum())), best = double.NegativeInfinity;
        for (int step = -12; step <= 12; step++)
        {
            double tilt = Math.Exp(0.02 * step);
            for (int e = 0; e < _load.Length; e++) _load[e] = 0.5 * scale * (tilt * _modes.Forms[e] + _sandwich[e] / tilt);
            (double t, LimitDuals limits) = Prices.OfGain(_load, gain, budgets);
            double bound = (gain - limits.Price(Program)) / t;
            if (!(bound > best) || double.IsInfinity(bound)) continue;
            (best, _z) = (bound, 0.5 * scale * tilt / t);
            _limits = new([.. limits.Caps.Select(v => v / t)], [.. limits.Budgets.Select(w => w / t)]);
        }
        return best;
    }

    public override DualPoint Capture() =>
        new([.. _modes.Rows(_z * (1 - 1e-5)).Select(z => z.ToImmutableArray())], [.. _omega], [.. _limits.Caps], [.. _limits.Budgets], 0) { Rates = [.. Rates] };

    public override (double Bound, DualPoint Dual) Exact(DualPoint captured)
    {
        var z = DualRounding.Rounded(captured.Z);
        LimitDuals limits = new([.. captured.Caps], [.. captured.Budgets]);
        double ratio = DualRounding.Trace(z) / (2 * Program.Kappa * captured.Omega.Sum());
        double[] omega = [.. captured.Omega.Select(w => ratio * w)], forms = DualRounding.Forms(Program.Graph, z), relief = limits.Relief(Program);
        Green.Of(captured.Rates.AsSpan(), _resistances);
        Green.Slope(omega, masses: false, _sandwich);
        double beta = double.PositiveInfinity;
        for (int e = 0; e < forms.Length; e++)
            if (_sandwich[e] < 0) beta = Math.Min(beta, (Program.Costs[e] + relief[e] - forms[e]) / -_sandwich[e]);
        double root = Math.Sqrt(beta);
        return (2 * root * Reals.Dot(omega, _resistances) - limits.Price(Program),
            captured with { Z = z, Omega = [.. omega], Rates = [.. captured.Rates.Select(r => r / root)] });
    }
}
