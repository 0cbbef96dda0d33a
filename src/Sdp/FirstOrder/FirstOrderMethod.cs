using Gossip.Core;

namespace Gossip.Sdp.FirstOrder;

/// <summary>
/// Rates for graphs too large for the interior point: quasi-Newton steps on the smoothed program, whose p-norms are made
/// sharper until the certified gap is closed. The best rates and the best dual point need not come from the same step.
/// </summary>
internal sealed class FirstOrderMethod
{
    /// <summary>A stage ends after so many steps, or when four in a row decrease the function by less than <c>Little</c>.</summary>
    private static readonly (double Power, double Barrier, int Steps, double Little)[] Stages =
        [(20, 1e-2, 30, 1e-3), (60, 3e-3, 120, 3e-9), (180, 1e-3, 200, 3e-9), (540, 3e-4, 300, 1e-9), (1600, 1e-4, 400, 1e-9)];

    /// <summary>Further stages for a small gap, which can be closed where there are few unknowns.</summary>
    private static readonly (double Power, double Barrier, int Steps, double Little)[] Sharper = [(1e4, 1e-5, 30, 1e-10), (1e5, 1e-6, 30, 1e-11), (1e6, 1e-7, 30, 1e-12)];

    /// <summary>log of the factor on the limits from which on rates count as well within them.</summary>
    private const double Inside = -2e-3;

    private const int StepsBetweenMultipliers = 20, StepsWithoutLimits = 60;

    private readonly RateProgram _program;
    private readonly double _gap;
    private readonly int _sign;
    private readonly Action<SolverProgress> _progress;
    private readonly double[] _logRates;
    private double[]? _interior;

    public FirstOrderMethod(RateProgram program, double gap, Action<SolverProgress>? progress)
    {
        (_program, _gap, _progress) = (program, gap, progress ?? (_ => { }));
        _sign = program.Objective == RateObjective.Connectivity ? -1 : 1;
        _logRates = [.. program.Costs.Select(c => -Math.Log(c))];
        Green = new(program.Graph);
        Burden = program.Objective switch
        {
            RateObjective.Communications => new CommunicationsBurden(program, Green),
            RateObjective.Time => new TimeBurden(program, Green),
            RateObjective.Connectivity => new ConnectivityBurden(program, Green),
            _ => new ResistanceBurden(program, Green),
        };
    }

    public Resistances Green { get; }

    public SpectralCost Burden { get; }

    /// <summary>The best rates; of any scale where the scale is chosen afterwards, within the limits where there are any.</summary>
    public double[] Rates { get; private set; } = [];

    /// <summary>The best dual point, before it is made exact.</summary>
    public DualPoint? Dual { get; private set; }

    public double Value { get; private set; } = double.NaN;

    public double Bound { get; private set; } = double.NaN;

    public double Gap => Dual is null || Rates.Length == 0 ? double.PositiveInfinity : _sign * (Value - Bound) / Value;

    /// <summary>Evaluations after which it ends.</summary>
    public int Most { get; set; } = int.MaxValue;

    public int Iterations { get; private set; }

    /// <summary>
    /// Runs until the gap is closed or the evaluations are used up. Returns by how much caps and budgets have to be multiplied
    /// for the rates found, where these are not within them: above 1, and otherwise 1.
    /// </summary>
    public double Run()
    {
        Start();
        if (_program is not { Objective: RateObjective.Communications, IsLimited: true })
        {
            Shift(1 / Cost([.. _logRates.Select(Math.Exp)]));
            Close(new(_program, Burden), _gap < 1e-4 ? [.. Stages, .. Sharper] : Stages, () => false);
            return 1;
        }
        RateProgram free = _program.Unlimited();
        PenalizedObjective landscape = new(_program, Burden);
        // limits that the best rates without them respect anyway change nothing
        Close(new(free, new CommunicationsBurden(free, Green)), Stages, () => Iterations > StepsWithoutLimits && landscape.Excess(Rates) > 1);
        if (landscape.Excess(Rates) <= 1) return 1;
        for (int e = 0; e < _logRates.Length; e++) _logRates[e] = Math.Log(Rates[e]);
        (Rates, Dual, Value, Bound) = ([], null, double.NaN, double.NaN);
        double growth = Grow();
        if (growth <= 1) Close(landscape, Stages[1..], () => false);
        return growth;
    }

    /// <summary>Descends until the gap is closed, or for another reason.</summary>
    private void Close(PenalizedObjective landscape, IEnumerable<(double Power, double Barrier, int Steps, double Little)> stages, Func<bool> enough) =>
        Descend(landscape, _logRates, stages, () =>
        {
            Record(landscape);
            _progress(new(Iterations, Value, Bound, Gap));
            return Gap <= _gap || Iterations >= Most || enough();
        });

    private void Descend(PenalizedObjective landscape, double[] logRates, IEnumerable<(double Power, double Barrier, int Steps, double Little)> stages, Func<bool> enough)
    {
        foreach ((double power, double barrier, int steps, double little) in stages)
        {
            (landscape.Power, landscape.Barrier) = (power, barrier);
            // a constraint's multiplier is adjusted after every few steps
            int stretch = landscape.IsConstrained ? StepsBetweenMultipliers : steps;
            Lbfgs method = new(landscape, logRates);
            for (int step = 0; step < steps;)
            {
                (int idle, bool done, int last) = (0, false, step + stretch);
                method.Run(decrease =>
                {
                    Iterations++;
                    idle = decrease < little ? idle + 1 : 0;
                    done = enough();
                    return done || ++step >= last || idle >= 4;
                });
                if (done) return;
                if (!landscape.IsConstrained) break;
                landscape.UpdateMultiplier();
            }
        }
    }

    /// <summary>
    /// Rates that nearly minimise the total resistance, which is smooth and looks at all of the spectrum: from uniform ones the
    /// slowest modes alone would be seen.
    /// </summary>
    private void Start()
    {
        if (Burden is ResistanceBurden) return;
        RateProgram total = new(_program.Graph, RateObjective.Resistance, costs: _program.Costs);
        Descend(new(total, new ResistanceBurden(total, Green)), _logRates, [(1, 1e-2, 20, 1e-3)], () => Most == 0);
    }

    /// <summary>Phase one of communications under limits: the least factor for these, and rates that need less than 1 if there are any.</summary>
    private double Grow()
    {
        PenalizedObjective landscape = new(_program, Burden, growth: true);
        double least = double.PositiveInfinity;
        Descend(landscape, [.. _logRates], Stages[..3], () =>
        {
            if (landscape.LogExcess < least) (least, _interior) = (landscape.LogExcess, landscape.Scaled());
            _progress(new(Iterations, double.NaN, double.NaN, double.PositiveInfinity));
            return least < -0.05 || Iterations >= Most;
        });
        return Math.Exp(Math.Max(0, least));
    }

    private void Shift(double factor)
    {
        foreach (ref double u in _logRates.AsSpan()) u += Math.Log(factor);
    }

    private double Cost(double[] rates) => Reals.Dot(_program.Costs.AsSpan(), rates);

    private void Record(PenalizedObjective landscape)
    {
        double value = Math.Exp(_sign * landscape.LogValue), bound = landscape.Bound();
        if (Dual is null || _sign * bound > _sign * Bound) (Bound, Dual) = (bound, landscape.Capture());
        double[]? rates = null;
        if (_interior is not null && landscape.LogExcess < Inside && value < Cost(_interior)) _interior = landscape.Scaled();
        if (_interior is not null && landscape.LogExcess > 0)
        {
            rates = Within(landscape.Scaled(), landscape);
            value = Cost(rates);
        }
        if (Rates.Length == 0 || _sign * value < _sign * Value) (Value, Rates) = (value, rates ?? landscape.Scaled());
    }

    /// <summary>Goes from rates that break a limit as far towards the interior as is necessary: what is between keeps f ≤ 1, f being convex.</summary>
    private double[] Within(double[] rates, PenalizedObjective landscape)
    {
        double broken = Math.Exp(landscape.LogExcess), inside = landscape.Excess(_interior!), share = (broken - 1) / (broken - inside);
        return [.. rates.Select((r, e) => r + share * (_interior![e] - r))];
    }
}
