using System.Runtime.CompilerServices;
using Gossip.Core;

namespace Gossip.Objectives.Likelihoods;

/// <summary>
/// One pass over a node's rows for Cox's model, with Efron's rule for ties (Therneau and Grambsch, 2000). A row has the risk ρ = w·exp(t).
/// At a time with d events of mean weight w̄, S₀ and S₁ sum ρ and ρa over the rows at risk, and E₀ and E₁ over the events. For k &lt; d:
/// <code>
/// sₖ = S₀ − (k/d)E₀      mₖ = (S₁ − (k/d)E₁)/sₖ
/// loss = Σ w̄ log sₖ − Σ wδt      gradient = Σ (e − wδ)a      Hessian = Σ e·aaᵀ − Σ w̄ mₖmₖᵀ
/// </code>
/// Here δ marks the events, and e is a row's expected number of events: ρ times the sum of w̄/sₖ while it is at risk.
/// </summary>
internal sealed class CoxPass(FitRows rows, SumRequest request, RowTotals totals)
{
    private const int Block = Design.Block;

    /// <summary>In the order of time the rows are scattered, so each is asked for some rows before its turn.</summary>
    private const int RowsAhead = 8;

    private readonly Design _design = rows.Design;
    private readonly RiskSets _sets = rows.RiskSets!;
    private readonly double[] _risks = new double[rows.Design.Rows];
    private readonly Tie[] _ties = new Tie[rows.RiskSets!.Times];

    public void Run()
    {
        if (_sets.Times == 0)
            return;
        if (request.Wants(Wanted.Scores))
        {
            totals.TargetMoments[0] = Weigh(Predictions(new double[request.X.Length]));
            totals.TargetMoments[1] = _ties.Sum(tie => tie.Events);
            // Undoing a standardisation leaves rounding errors in whole weights.
            totals.TargetMoments[2] = rows.Weights?.Any(w => Math.Abs(w - Math.Round(w)) > 1e-9 * Math.Max(1, w)) == true ? 1 : 0;
        }
        totals.Loss = Weigh(Predictions(request.X));
        totals.Rows = _sets.Rows.Length;
        foreach (int row in _sets.Rows)
            totals.Weight += WeightOf(row);

        double[] expected = Expected();
        if (request.Wants(Wanted.Gradient))
            Combine(row => expected[row] - (IsEvent(row) ? WeightOf(row) : 0), isSquared: false, totals.Gradient);
        // This exceeds the Hessian's diagonal by Σ w̄ mₖ², which is small for centred features. It only preconditions.
        if (request.Wants(Wanted.Diagonal))
            Combine(row => expected[row], isSquared: true, totals.Diagonal);
        if (request.Wants(Wanted.Hessian))
            AddHessian(expected);
        if (request.Wants(Wanted.Meat))
            AddMeat(expected);
    }

    private bool IsEvent(int row) => rows.Targets[row] > 0;

    private double WeightOf(int row) => rows.Weights?[row] ?? 1;

    private double[] Predictions(double[] x)
    {
        double[] padded = [.. x, .. new double[_design.Stride - x.Length]];
        double[] t = new double[_design.Rows + Block];
        for (int first = 0; first < _design.Rows; first += Block)
            _design.Predict(first, 1, padded, t.AsSpan(first, Block));
        Reals.Add(1, rows.Offsets, t);
        return t;
    }

    /// <summary>Finds the risks and their sums at each time, and returns the loss. A common factor, which cancels, prevents overflow.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private double Weigh(double[] t)
    {
        double largest = double.NegativeInfinity;
        foreach (int row in _sets.Rows)
            largest = Math.Max(largest, t[row]);
        (double loss, double atRisk) = (0, 0);
        for (int time = 0; time < _ties.Length; time++)
        {
            (int events, double weight, double ofEvents) = (0, 0, 0);
            atRisk = _sets.IsLatest(time) ? 0 : atRisk;
            foreach (int row in _sets[time])
            {
                atRisk += _risks[row] = WeightOf(row) * Math.Exp(t[row] - largest);
                if (!IsEvent(row))
                    continue;
                (events, weight, ofEvents) = (events + 1, weight + WeightOf(row), ofEvents + _risks[row]);
                loss -= WeightOf(row) * (t[row] - largest);
            }
            Tie tie = _ties[time] = new(events, weight / events, atRisk, ofEvents);
            for (int k = 0; k < events; k++)
                loss += tie.Weight * Math.Log(tie.Sum(k));
        }
        return double.IsFinite(loss) ? loss : double.PositiveInfinity;
    }

    /// <summary>e of each row. At its own time, an event is at risk in sₖ only with the share 1 − k/d.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private double[] Expected()
    {
        double[] expected = new double[_design.Rows];
        double before = 0;
        for (int time = _ties.Length - 1; time >= 0; time--)
        {
            (Tie tie, double hazard, double gone) = (_ties[time], 0, 0);
            for (int k = 0; k < tie.Events; k++)
            {
                hazard += tie.Weight / tie.Sum(k);
                gone += tie.Gone(k) * tie.Weight / tie.Sum(k);
            }
            before += hazard;
            foreach (int row in _sets[time])
                expected[row] = _risks[row] * (IsEvent(row) ? before - gone : before);
            before = _sets.IsLatest(time) ? 0 : before;
        }
        return expected;
    }

    /// <summary>Writes Σ c·a, or Σ c·a² entry by entry.</summary>
    private void Combine(Func<int, double> factorOf, bool isSquared, Span<double> result)
    {
        (double[] c, double[] sums) = (new double[Block], new double[_design.Stride]);
        for (int first = 0; first < _design.Rows; first += Block)
        {
            for (int r = 0; r < Block; r++)
                c[r] = r < _design.CountFrom(first) ? factorOf(first + r) : 0;
            if (isSquared)
                _design.AddSquares(first, 1, c, sums);
            else
                _design.AddRows(first, 1, c, sums);
        }
        sums.AsSpan(0, result.Length).CopyTo(result);
    }

    /// <summary>
    /// All mₖ of a time combine S₁ and E₁, so two outer products give their sum. With uₖ = w̄(S₀/sₖ)², and the mean ḡ of k/d by these
    /// weights, the vector (S₁ − ḡE₁)/S₀ counts Σ uₖ times, and E₁/S₀ counts Σ uₖ(k/d − ḡ)² times.
    /// </summary>
    private void AddHessian(double[] expected)
    {
        OuterProducts hessian = new(_design.Width);
        double[] v = new double[_design.Width];
        foreach ((int time, double[] atRisk, double[] ofEvents) in SumsOfEvents((row, a) => hessian.Add(expected[row], a)))
        {
            Tie tie = _ties[time];
            (double total, double mean, double spread) = tie.MomentsOfGone();
            for (int j = 0; j < v.Length; j++)
                v[j] = (atRisk[j] - mean * ofEvents[j]) / tie.AtRisk;
            hessian.Add(-total, v);
            if (tie.Events == 1)
                continue;
            for (int j = 0; j < v.Length; j++)
                v[j] = ofEvents[j] / tie.AtRisk;
            hessian.Add(-spread, v);
        }
        hessian.CopyTo(totals.Hessian);
    }

    /// <summary>A row's score is wδ(a − m̄) − ea + ρ Σ w̄ mₖ/sₖ, where the sum runs as that of e does (Lin and Wei, 1989).</summary>
    private void AddMeat(double[] expected)
    {
        int width = _design.Width;
        Dictionary<int, (double[] Mean, double[] Drift, double[] Gone)> atTimes = [];
        double[] m = new double[width];
        foreach ((int time, double[] atRisk, double[] ofEvents) in SumsOfEvents())
        {
            Tie tie = _ties[time];
            atTimes[time] = (new double[width], new double[width], new double[width]);
            for (int k = 0; k < tie.Events; k++)
            {
                for (int j = 0; j < m.Length; j++)
                    m[j] = (atRisk[j] - tie.Gone(k) * ofEvents[j]) / tie.Sum(k);
                Reals.Add(1.0 / tie.Events, m, atTimes[time].Mean);
                Reals.Add(tie.Weight / tie.Sum(k), m, atTimes[time].Drift);
                Reals.Add(tie.Gone(k) * tie.Weight / tie.Sum(k), m, atTimes[time].Gone);
            }
        }

        Func<int, double[]> featuresOf = RelativeFeatures();
        ScoreProducts meat = new(width, rows.Clusters, totals);
        (double[] drift, double[] score) = (new double[width], new double[width]);
        for (int time = _ties.Length - 1; time >= 0; time--)
        {
            if (atTimes.TryGetValue(time, out (double[] Mean, double[] Drift, double[] Gone) now))
                Reals.Add(1, now.Drift, drift);
            foreach (int row in _sets[time])
            {
                Array.Clear(score);
                Reals.Add((IsEvent(row) ? WeightOf(row) : 0) - expected[row], featuresOf(row), score);
                Reals.Add(_risks[row], drift, score);
                if (IsEvent(row))
                {
                    Reals.Add(-WeightOf(row), now.Mean, score);
                    Reals.Add(-_risks[row], now.Gone, score);
                }
                meat.AddScore(row, score);
            }
            if (_sets.IsLatest(time))
                Array.Clear(drift);
        }
        meat.Close();
    }

    /// <summary>S₁ and E₁ of each time with events. The arrays are valid until the next time is taken.</summary>
    /// <param name="visit">Gets each row with its features, on the way.</param>
    private IEnumerable<(int Time, double[] AtRisk, double[] OfEvents)> SumsOfEvents(Action<int, double[]>? visit = null)
    {
        Func<int, double[]> featuresOf = RelativeFeatures();
        double[] atRisk = new double[_design.Width];
        double[] ofEvents = new double[_design.Width];
        int ahead = RowsAhead;
        for (int time = 0; time < _ties.Length; time++)
        {
            Array.Clear(ofEvents);
            if (_sets.IsLatest(time))
                Array.Clear(atRisk);
            AddRows(_sets[time]);
            if (_ties[time].Events > 0)
                yield return (time, atRisk, ofEvents);
        }

        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        void AddRows(ReadOnlySpan<int> ending)
        {
            foreach (int row in ending)
            {
                if (ahead < _sets.Rows.Length)
                    _design.Prefetch(_sets.Rows[ahead++]);
                double[] a = featuresOf(row);
                visit?.Invoke(row, a);
                Reals.Add(_risks[row], a, atRisk);
                if (IsEvent(row))
                    Reals.Add(_risks[row], a, ofEvents);
            }
        }
    }

    /// <summary>
    /// Gives a row's features less those of the row that stays longest in its stratum, in one array that it reuses. The baseline
    /// absorbs this shift, and a feature that is constant in the stratum becomes exactly 0.
    /// </summary>
    private Func<int, double[]> RelativeFeatures()
    {
        (double[] origin, double[] a) = (new double[_design.Width], new double[_design.Width]);
        int longest = -1;
        return row =>
        {
            if (longest != _sets.LongestBeside(row))
                _design.CopyRow(longest = _sets.LongestBeside(row), origin);
            _design.CopyRow(row, a);
            Reals.Add(-1, origin, a);
            return a;
        };
    }

    /// <summary>The events of one time: d, w̄, S₀ and E₀.</summary>
    private readonly record struct Tie(int Events, double Weight, double AtRisk, double OfEvents)
    {
        /// <summary>k/d.</summary>
        public double Gone(int k) => (double)k / Events;

        /// <summary>sₖ.</summary>
        public double Sum(int k) => AtRisk - Gone(k) * OfEvents;

        /// <summary>Σ uₖ, ḡ and Σ uₖ(k/d − ḡ)² of <see cref="AddHessian"/>, by Welford's sums.</summary>
        public (double Total, double Mean, double Spread) MomentsOfGone()
        {
            (double total, double mean, double spread) = (0, 0, 0);
            for (int k = 0; k < Events; k++)
            {
                double ratio = AtRisk / Sum(k);
                double u = Weight * ratio * ratio;
                double off = Gone(k) - mean;
                total += u;
                mean += u / total * off;
                spread += u * off * (Gone(k) - mean);
            }
            return (total, mean, spread);
        }
    }
}
