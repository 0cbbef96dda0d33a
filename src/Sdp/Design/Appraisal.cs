using System.Runtime.InteropServices;
using Gossip.Sdp.FirstOrder;
using Gossip.Topology;

namespace Gossip.Sdp.Design;

/// <summary>
/// The logarithm of what some links achieve, smoothed by p-norms and free of the scale of their rates: log spent + log f, where spent is
/// the busiest node's load or the total cost, and f is √(χ₁χ₂/κ), χ₁ or n Tr Λ⁺.
/// </summary>
/// <param name="problem">The question.</param>
/// <param name="isRelaxed">Whether χ₂ counts as (n − 1)/2Σλ, the least that Foster's theorem allows.</param>
internal sealed class Appraisal(DesignProblem problem, bool isRelaxed = false) : ILandscape
{
    private readonly int _n = problem.Nodes;
    private readonly bool _hasKappa = problem.Objective is RateObjective.Time or RateObjective.Communications;
    private readonly double[] _load = new double[problem.Nodes];
    private Edge[] _links = [];
    private double[] _times = [], _rates = [], _resistances = [], _omega = [];

    public GreenPowers Green { get; } = new(problem.Nodes);

    /// <summary>The prices of the last evaluation.</summary>
    public Prices Prices { get; } = new(problem.Nodes);

    /// <summary>Evaluations so far.</summary>
    public long Steps { get; private set; }

    public double Power { get; private set; }

    public double[] Ceiling { get; private set; } = [];

    public double[] Shares { get; private set; } = [];

    /// <summary>Improves the rates of a connected draft by so many quasi-Newton steps, or until <paramref name="enough"/> says so of a step's number and value.</summary>
    public void Settle(Draft draft, double power, int steps, Func<int, double, bool>? enough = null)
    {
        (_links, Power) = ([.. draft.Links], power);
        int m = _links.Length, step = 0;
        if (_times.Length != m) (_times, _rates, _resistances, _omega, Shares, Ceiling) = (new double[m], new double[m], new double[m], new double[m], new double[m], [.. Enumerable.Repeat(double.PositiveInfinity, m)]);
        for (int e = 0; e < m; e++) _times[e] = problem.Candidates.Time(_links[e]);
        double[] u = [.. draft.LogRates];
        new Lbfgs(this, u).Run(_ => !double.IsFinite(draft.Value = Value) || enough?.Invoke(step, Value) == true || ++step > steps);
        u.CopyTo(CollectionsMarshal.AsSpan(draft.LogRates));
    }

    private double Value { get; set; }

    public double At(ReadOnlySpan<double> u, Span<double> gradient)
    {
        Steps++;
        double total = 0;
        for (int e = 0; e < u.Length; e++) total += _rates[e] = Math.Exp(u[e]);
        if (!Green.Invert(_links, _rates)) return Value = double.PositiveInfinity;
        bool resists = _hasKappa && !isRelaxed;
        double log = Green.Log(problem.Objective == RateObjective.Resistance ? 1 : Power), even = _hasKappa && isRelaxed ? 0.5 / total : 0;
        if (_hasKappa) log = 0.5 * (log + (resists ? LogResistance() : Math.Log((_n - 1) / total)) - Math.Log(2 * RateValidator.Kappa));
        Green.Slopes(_hasKappa ? 0.5 : 1, _links, resists ? _omega : [], Prices.S);
        log += LogSpent();
        for (int e = 0; e < u.Length; e++)
        {
            (int i, int j) = _links[e];
            double cost = _rates[e] * _times[e] * (Prices.W[i] + Prices.W[j]), worth = _rates[e] * (GreenPowers.Form(Prices.S, i, j) + even);
            (gradient[e], Shares[e]) = (cost - worth, cost + worth + 0.2 / u.Length);
        }
        return Value = log;
    }

    /// <summary>What no rates of the links evaluated last can pass, as <see cref="DesignProblem.Burden"/> counts.</summary>
    public double Bound()
    {
        double paid = problem.Objective == RateObjective.Time ? Prices.W.Sum() : 0;
        for (int e = 0; e < _links.Length; e++)
        {
            (int i, int j) = _links[e];
            double worth = GreenPowers.Form(Prices.S, i, j) / _times[e];
            paid = problem.Objective == RateObjective.Time ? paid + Math.Max(0, worth - Prices.W[i] - Prices.W[j]) : Math.Max(paid, worth);
        }
        return (_hasKappa ? Math.Sqrt(Green.Slowest / (2 * RateValidator.Kappa * _omega.Sum())) : problem.Objective == RateObjective.Resistance ? _n * InteriorPoint.Traces.Of(Green.G) : Green.Slowest) / paid;
    }

    private double LogResistance()
    {
        for (int f = 0; f < _links.Length; f++) _resistances[f] = GreenPowers.Form(Green.G, _links[f].I, _links[f].J);
        double log = SoftMaximum.Log(_resistances, Power, _omega);
        for (int f = 0; f < _links.Length; f++) _omega[f] /= _resistances[f];
        return log;
    }

    private double LogSpent()
    {
        Array.Clear(_load);
        for (int e = 0; e < _links.Length; e++)
        {
            _load[_links[e].I] += _times[e] * _rates[e];
            _load[_links[e].J] += _times[e] * _rates[e];
        }
        double log = SoftMaximum.Log(_load, problem.Objective == RateObjective.Time ? Power : 1, Prices.W);
        for (int i = 0; i < _n; i++) Prices.W[i] /= _load[i];
        Prices.Mean = Prices.W.Average();
        return log;
    }
}
