using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Sdp.Saddle;

/// <summary>
/// Rates and duals that move together. The duals follow the rates, and a rate grows where the duals say that its edge is worth more than its price.
/// A step needs neither eigenvectors nor a line search, so estimates of G are good enough for it.
/// </summary>
internal sealed class SaddlePoint(RateProgram program, IGreenSource source)
{
    /// <summary>How sharply the duals answer to resistances, eigenvalues and loads.</summary>
    private const double ResistancePower = 10, ModePower = 8, LoadPower = 5;

    /// <summary>The share of the way to the duals that their memories go in a step; that of Z goes twice as far.</summary>
    private const double Following = 0.12;

    /// <summary>Duals and rates change by a share of themselves plus these shares of what is usual around them, so they can leave zero.</summary>
    private const double DualShift = 0.5, RateShift = 0.3;

    /// <summary>No edge costs less than this share of the mean, and the nodes have this share of all prices in any case.</summary>
    private const double LeastRate = 1e-4, LeastPrice = 1e-3;

    private readonly Graph _graph = program.Graph;
    private readonly Multipliers _resistances = new(program.Costs.Length, ResistancePower), _loads = new(program.Graph.Nodes, LoadPower);
    private readonly Momentum _momentum = new(program.Costs.Length);
    private readonly double[] _sum = new double[program.Costs.Length], _shifts = new double[program.Costs.Length];
    private double[] _slopes = [];

    /// <summary>λ, with a mean of one; equal at first.</summary>
    public double[] Rates { get; } = [.. program.Costs.Select(_ => 1.0)];

    public ModeCloud Modes { get; } = new(program.Graph, source.Blocks);

    /// <summary>ω by edge, with Σ ω_f R_f near 1.</summary>
    public double[] Omega { get; } = new double[program.Costs.Length];

    /// <summary>What a unit of each rate costs: c_e, and for time c_e(w_i + w_j).</summary>
    public double[] Prices { get; } = [.. program.Costs];

    /// <summary>w by node, for time.</summary>
    public double[] NodePrices { get; private set; } = [];

    /// <summary>Moves the duals to the present rates.</summary>
    public void Respond()
    {
        // memories that outrun the rates would swing ever wider
        double share = Following * _momentum.Pace;
        double[] resistances = source.Resistances(Rates);
        Modes.Follow(source, Rates, ModePower, 2 * share);
        if (!program.HoldsKappa) return;
        double[] spent = AtNodes(Prices);
        double unit = 2 * DualShift / spent.Sum();
        _resistances.Follow(resistances, AtEdges(spent, unit), share);
        for (int e = 0; e < Rates.Length; e++) Omega[e] = _resistances.Weights[e] / resistances[e];
        _slopes = source.Slopes(Omega);
        if (program.Objective != RateObjective.Time) return;
        _loads.Follow(AtNodes(program.Costs.AsSpan()), [.. spent.Select(s => unit * s)], share);
        NodePrices = [.. _loads.Weights.Select(w => w + LeastPrice / _graph.Nodes)];
        for (int e = 0; e < Rates.Length; e++) Prices[e] = program.Costs[e] * (NodePrices[_graph.Edges[e].I] + NodePrices[_graph.Edges[e].J]);
    }

    /// <summary>Moves the rates.</summary>
    public void Move()
    {
        double cost = Reals.Dot(Prices, Rates), least = LeastRate * Reals.Dot(program.Costs.AsSpan(), Rates) / Rates.Length;
        double[] shifts = AtEdges(AtNodes(program.Costs.AsSpan()), RateShift);
        for (int e = 0; e < Rates.Length; e++)
        {
            double worth = Modes.Forms[e] / Modes.Quotient;
            if (program.HoldsKappa) worth = 0.5 * (worth + _slopes[e]);
            double ratio = worth * cost / Prices[e];
            Rates[e] += (Rates[e] + shifts[e] / program.Costs[e]) * _momentum.Push(e, 2 * (ratio - 1) / (ratio + 1));
            if (Rates[e] * program.Costs[e] >= least) continue;
            Rates[e] = least / program.Costs[e];
            _momentum.Halt(e);
        }
        double unit = 1 / Rates.Average();
        for (int e = 0; e < Rates.Length; e++) _sum[e] += Rates[e] *= unit;
    }

    /// <summary>Goes to the mean of all steps since the last restart, in which slow swings cancel.</summary>
    public void Restart()
    {
        double unit = 1 / _sum.Average();
        for (int e = 0; e < Rates.Length; e++)
        {
            (Rates[e], _sum[e]) = (unit * _sum[e], 0);
            _momentum.Halt(e);
        }
        _resistances.Restart();
        _loads.Restart();
    }

    /// <summary>Σ price × rate by node.</summary>
    private double[] AtNodes(ReadOnlySpan<double> prices)
    {
        (double[] sums, ImmutableArray<Edge> edges) = (new double[_graph.Nodes], _graph.Edges);
        for (int e = 0; e < Rates.Length; e++)
        {
            sums[edges[e].I] += prices[e] * Rates[e];
            sums[edges[e].J] += prices[e] * Rates[e];
        }
        return sums;
    }

    /// <summary>By edge a factor times the mean share of an edge in such a sum, at the end where that is less.</summary>
    private double[] AtEdges(double[] sums, double factor)
    {
        double[] means = [.. sums.Select((sum, i) => factor * sum / _graph.Degree(i))];
        for (int e = 0; e < Rates.Length; e++) _shifts[e] = Math.Min(means[_graph.Edges[e].I], means[_graph.Edges[e].J]);
        return _shifts;
    }
}
