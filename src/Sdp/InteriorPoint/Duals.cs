using Gossip.Core;
using Gossip.Sdp.Algebra;

namespace Gossip.Sdp.InteriorPoint;

/// <summary>
/// Factors that make the present duals feasible, and the lower bound that they then prove. All of them follow from
/// weak duality with q_f = ω_f G f, whatever the point's λ, so a bound is valid at every iteration.
/// </summary>
internal readonly record struct Duals(double Bound, double Z, double Omega, double Limits, double Total = 0)
{
    /// <summary>The nodes' duals, where a factor does not make them feasible.</summary>
    public double[]? Prices { get; init; }

    /// <summary>
    /// Communications: 2 Σ ω_f R_f − vᵀu − wᵀb, if Tr Z = 2κ Σ ω and eᵀZe + Σ ω_f K_ef² ≤ c_e + v_e + w_i + w_j.
    /// </summary>
    public static Duals Communications(RateProgram program, Iterate point, Dense z, double[] omega, LimitDuals limits)
    {
        (double ratio, double[] load, double energy) = Worth(program, point, z, omega);
        double[] relief = limits.Relief(program);
        double price = limits.Price(program);
        (double all, double apart) = (double.PositiveInfinity, double.PositiveInfinity);
        for (int e = 0; e < load.Length; e++)
        {
            if (load[e] > relief[e]) all = Math.Min(all, program.Costs[e] / (load[e] - relief[e]));
            apart = Math.Min(apart, (program.Costs[e] + relief[e]) / load[e]);
        }
        // all duals times one factor, or those of the limits left as they are
        return all * (energy - price) > apart * energy - price
            ? new(all * (energy - price), all, all * ratio, all)
            : new(apart * energy - price, apart, apart * ratio, 1);
    }

    /// <summary>Time: 2 Σ ω_f R_f, if Tr Z = 2κ Σ ω, Σ w = 1 and eᵀZe + Σ ω_f K_ef² ≤ ℓ_e(w_i + w_j).</summary>
    public static Duals Time(RateProgram program, Iterate point, Dense z, double[] omega, double[] w)
    {
        (double ratio, double[] load, double energy) = Worth(program, point, z, omega);
        double[] prices = NodePrices.Cover(program.Graph, program.Costs, load, w);
        double unit = 1 / prices.Sum();
        return new(unit * energy, unit, unit * ratio, unit) { Prices = prices };
    }

    /// <summary>Connectivity (minimising −a): −(t + vᵀu + wᵀb), if Tr Z = 1 and eᵀZe ≤ t c_e + v_e + w_i + w_j.</summary>
    public static Duals Connectivity(RateProgram program, Iterate point, Dense z, double total, LimitDuals limits)
    {
        double[] load = new double[point.Graph.Edges], relief = limits.Relief(program);
        point.Graph.Forms(z, load);
        (double grown, double raised) = (0, 0);
        for (int e = 0; e < load.Length; e++)
        {
            grown = Math.Max(grown, load[e] / (total * program.Costs[e] + relief[e]));
            raised = Math.Max(raised, (load[e] - relief[e]) / program.Costs[e]);
        }
        // t, v and w times one factor, or t alone raised
        double unit = 1 / Traces.Of(point.Graph.Identity, z), price = limits.Price(program);
        return grown * (total + price) < raised + price
            ? new(-unit * grown * (total + price), unit, 0, unit * grown, unit * grown * total)
            : new(-unit * (raised + price), unit, 0, unit, unit * raised);
    }

    /// <summary>
    /// Resistance: 2n Tr Y − t − vᵀu − wᵀb, if n|Ye|² ≤ t c_e + v_e + w_i + w_j; here Y is a multiple of G, and the
    /// best multiple gives (n β Tr G)²/(t + vᵀu + wᵀb) with β² n|Ge|² ≤ t c_e + v_e + w_i + w_j.
    /// </summary>
    public static Duals Resistance(RateProgram program, Iterate point, double total, LimitDuals limits)
    {
        int n = point.Graph.Nodes, m = point.Graph.Edges;
        double[] load = new double[m], relief = limits.Relief(program);
        point.Graph.InnerForms(point.G, point.G, load);
        double square = double.PositiveInfinity;
        for (int e = 0; e < m; e++) square = Math.Min(square, (total * program.Costs[e] + relief[e]) / (n * load[e]));
        double gain = n * Traces.Of(point.G), price = total + limits.Price(program);
        double theta = square * gain * gain / (price * price);
        return new(theta * price, 0, 0, theta, theta * total);
    }

    /// <summary>The factor on ω that makes Tr Z = 2κ Σ ω; with it eᵀZe + Σ ω_f K_ef² by edge, and 2 Σ ω_f R_f.</summary>
    private static (double Ratio, double[] Load, double Energy) Worth(RateProgram program, Iterate point, Dense z, double[] omega)
    {
        double ratio = Traces.Of(point.Graph.Identity, z) / (2 * program.Kappa * omega.Sum());
        double[] scaled = [.. omega.Select(w => w * ratio)], load = new double[point.Graph.Edges];
        Dense sandwich = new(z.Rows, z.Rows);
        point.Sandwich(scaled, sandwich);
        for (int i = 0; i < z.Rows; i++) DenseKernels.AddScaled(1, z.Row(i), sandwich.Row(i));
        point.Graph.Forms(sandwich, load);
        return (ratio, load, 2 * Reals.Dot(scaled, point.Resistances()));
    }
}
