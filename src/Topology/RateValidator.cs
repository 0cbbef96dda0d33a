using Gossip.Core;
using Gossip.Topology.Spectra;

namespace Gossip.Topology;

/// <summary>
/// Refuses rates too low to converge. DADAO needs χ₁χ₂ ≤ ½; below about that it does not get slow, it diverges.
/// </summary>
public static class RateValidator
{
    /// <summary>The bound on χ₁χ₂ under which the method's constants are proven.</summary>
    public const double Kappa = 0.5;

    /// <summary>With a greater total rate time would stand still between two exchanges: it has 53 bits.</summary>
    private const double MostTotal = 1e12;

    /// <summary>More times the smallest rates than anybody wants; such numbers are metres, bits or euros.</summary>
    private const double MostTimes = 1000;

    /// <summary>How many times the smallest rates are that χ₁χ₂ ≤ κ allows in their proportions.</summary>
    public static double Excess(TimeVaryingGraph schedule) => Math.Sqrt(Kappa / (schedule.Chi1 * schedule.Chi2));

    /// <summary>Rates in the same proportions with χ₁χ₂ = κ.</summary>
    public static RatedGraph Smallest(RatedGraph rated, double kappa = Kappa)
    {
        Spectrum spectrum = Spectrum.Of(rated);
        return rated.Scale(Math.Sqrt(spectrum.Chi1 * spectrum.Chi2 / kappa));
    }

    /// <summary>Throws <see cref="InputException"/> where rates are so far beyond what a method needs that they must be something else.</summary>
    public static void RequireRates(TimeVaryingGraph schedule, string place)
    {
        // no graph does with less than (n − 1)/√2 in total, so usual rates need no spectrum
        double total = schedule.Graphs.Max(g => g.TotalRate);
        if (total <= MostTimes * (schedule.Nodes - 1) / Math.Sqrt(2) || Excess(schedule) is not (> MostTimes and var times)) return;
        throw InputException.At(place, FormattableString.Invariant($"a total rate of {total:G6}, {times:G3} times what the method needs"),
            "exchanges per unit of time; use 'edge-rates: uniform', or set graph.weight if the numbers in the graph's file are not rates");
    }

    /// <summary>Throws <see cref="InputException"/> where rates are so high that no run would come forward.</summary>
    public static void RequireTimeToPass(TimeVaryingGraph schedule, string place = "rates")
    {
        double total = schedule.Graphs.Max(g => g.TotalRate);
        if (total > MostTotal) throw InputException.At(place, FormattableString.Invariant($"a total rate of {total:G6}"), "smaller rates: with so many exchanges, time hardly advances");
    }

    /// <summary>
    /// Throws <see cref="InputException"/> where χ₁χ₂ &gt; κ (beyond 1e-9 of rounding), and names the smallest total rate in the given proportions.
    /// </summary>
    public static void Require(TimeVaryingGraph schedule, double kappa = Kappa, string place = "rates")
    {
        Connectivity.Require(TimeVaryingGraph.Mean(schedule.Graphs), place);
        double product = schedule.Chi1 * schedule.Chi2;
        if (product <= kappa * (1 + 1e-9)) return;
        double total = schedule.Graphs.Max(g => g.TotalRate), factor = Math.Sqrt(product / kappa);
        if (!double.IsFinite(factor)) throw InputException.At(place, FormattableString.Invariant($"a total rate of {total:G6}"), "larger rates: these are too small for the computation");
        throw InputException.At(place,
            FormattableString.Invariant($"chi1*chi2 = {product:G6} at a total rate of {total:G6}"),
            FormattableString.Invariant($"at most {kappa:G6}, which these proportions reach at a total rate of {RoundUp(total * factor):G8}"));
    }

    /// <summary>So many digits, never below the value: what is printed must pass when typed in.</summary>
    internal static double RoundUp(double value, int digits = 8)
    {
        double unit = Math.Pow(10, Math.Floor(Math.Log10(value)) + 1 - digits);
        return Math.Ceiling(value / unit) * unit;
    }
}
