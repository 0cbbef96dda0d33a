using Gossip.Core;

namespace Gossip.Sdp.FirstOrder;

/// <summary>
/// max_l (a_lᵀλ)/b_l over linear limits: budgets and, on request, the total cost with limit 1; and 1 for the caps where there are
/// any, since rates are kept within them. For the objective time they are the loads of all nodes, with limit 1.
/// </summary>
internal sealed class ConstraintGauge
{
    private readonly RateProgram _program;
    private readonly bool _total;
    private readonly int[] _nodes;
    private readonly double[] _limits, _times, _load, _shares, _weights;

    public ConstraintGauge(RateProgram program, bool total)
    {
        (_program, _total) = (program, total);
        IsCapped = program.Caps.Any(double.IsFinite);
        bool isTime = program.Objective == RateObjective.Time;
        (_limits, _times) = ([.. program.Budgets.Select(budget => isTime ? 1 : budget)], [.. program.Costs.Select(cost => isTime ? cost : 1)]);
        _nodes = [.. Enumerable.Range(0, _limits.Length).Where(i => double.IsFinite(_limits[i]))];
        Count = (total ? 1 : 0) + (IsCapped ? 1 : 0) + _nodes.Length;
        (_load, _shares, _weights) = (new double[program.Graph.Nodes], new double[Count], new double[Count]);
    }

    /// <summary>Number of limits.</summary>
    public int Count { get; }

    public bool IsCapped { get; }

    /// <summary>log max, not smoothed.</summary>
    public double LogHard { get; private set; }

    /// <summary>The largest factor by which rates, as they are, break a limit, caps too.</summary>
    public double Largest(ReadOnlySpan<double> rates)
    {
        Fill(rates);
        double largest = 0;
        for (int l = 0; l < Count; l++)
            if (l != Constant) largest = Math.Max(largest, _shares[l]);
        for (int e = 0; e < rates.Length; e++) largest = Math.Max(largest, rates[e] / _program.Caps[e]);
        return largest;
    }

    /// <summary>Its smoothed logarithm.</summary>
    public double Log(ReadOnlySpan<double> rates, double power)
    {
        Fill(rates);
        LogHard = Math.Log(_shares.Max());
        return SoftMaximum.Log(_shares, power, _weights);
    }

    /// <summary>Adds factor times the slopes of the last <see cref="Log"/> along λ.</summary>
    public void AddSlopes(double factor, Span<double> slopes)
    {
        int l = 0;
        if (_total)
        {
            double f = factor * _weights[l] / _shares[l++];
            for (int e = 0; e < slopes.Length; e++) slopes[e] += f * _program.Costs[e];
        }
        if (IsCapped) l++;
        foreach (int i in _nodes)
        {
            double f = factor * _weights[l] / (_shares[l++] * _limits[i]);
            foreach (var v in _program.Graph.NeighboursOf(i)) slopes[v.Edge] += f * _times[v.Edge];
        }
    }

    /// <summary>The last slopes, times a factor, as duals of the budgets.</summary>
    public double[] Duals(double factor)
    {
        double[] budgets = new double[_program.Budgets.Length];
        int l = Count - _nodes.Length;
        foreach (int i in _nodes) budgets[i] = factor * _weights[l] / (_shares[l++] * _limits[i]);
        return budgets;
    }

    /// <summary>The place of the 1 for the caps.</summary>
    private int Constant => IsCapped ? _total ? 1 : 0 : -1;

    private void Fill(ReadOnlySpan<double> rates)
    {
        int l = 0;
        if (_total) _shares[l++] = Reals.Dot(_program.Costs.AsSpan(), rates);
        if (IsCapped) _shares[l++] = 1;
        if (_nodes.Length == 0) return;
        Array.Clear(_load);
        for (int e = 0; e < rates.Length; e++)
        {
            _load[_program.Graph.Edges[e].I] += _times[e] * rates[e];
            _load[_program.Graph.Edges[e].J] += _times[e] * rates[e];
        }
        foreach (int i in _nodes) _shares[l++] = _load[i] / _limits[i];
    }
}
