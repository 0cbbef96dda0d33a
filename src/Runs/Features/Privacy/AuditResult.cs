using Gossip.Core;
using Gossip.Runs.Config.Metrics;
using MathNet.Numerics.Distributions;

namespace Gossip.Experiments.Trust;

/// <summary>What the attackers of an audit have achieved.</summary>
/// <param name="LowerBound">The true ε is at least this, with 95 % confidence.</param>
/// <param name="Canaries">How many there were.</param>
/// <param name="Guesses">About how many of them the better attacker guessed.</param>
/// <param name="Right">How many of these guesses were right.</param>
/// <param name="Ceiling">The bound if all canaries were guessed rightly.</param>
public sealed record AuditResult(double LowerBound, int Canaries, int Guesses, int Right, double Ceiling)
{
    /// <summary>The node that was attacked.</summary>
    public int Node { get; init; }

    /// <summary>Its ε by the account.</summary>
    public double Proven { get; init; }

    /// <summary>The most that one real row was seen to change a sum, in clips; null where that was not measured.</summary>
    public double? LargestInfluence { get; init; }

    /// <summary>The mistake that was planted.</summary>
    public AuditFault Fault { get; init; }

    /// <summary>Whether the measurements agree with the proof, but for the rounding of 32-bit numbers.</summary>
    public bool Holds => LowerBound <= Proven && !(LargestInfluence > 1.001);

    /// <summary>In one line.</summary>
    public string Verdict() => (Fault == AuditFault.None ? "" : $"the planted fault {Key.Text(Fault)} is {(Holds ? "NOT found" : "found")}; ")
        + (Holds ? $"measured {NumberFormat.Number(LowerBound)} ≤ true epsilon of node {Node} ≤ proven {NumberFormat.Number(Proven)}"
        : LowerBound > Proven ? $"BROKEN: epsilon is at least {NumberFormat.Number(LowerBound)}, but {NumberFormat.Number(Proven)} is claimed"
        : $"BROKEN: one row changed a sum by {NumberFormat.Number(LargestInfluence!.Value)} times the clip");

    /// <summary>What that rests on.</summary>
    public string Evidence() => $"{Right} of {Guesses} guesses right"
        + (Ceiling <= Proven ? $"; {Canaries} canaries can show at most {NumberFormat.Number(Ceiling)}, so they cannot refute this claim" : "");

    /// <summary>
    /// Each attacker guesses "in" for its highest scores, in five sizes, and with or without "out" for as many of its lowest: a canary that no coin has chosen
    /// looks absent. The 5 % are shared among all these tries.
    /// </summary>
    internal static AuditResult Of(bool[] isIn, double[][] scores, double δ)
    {
        int[] parts = [50, 16, 6, 4, 2];
        (int K, double level) = (isIn.Length, 0.05 / (2 * parts.Length * scores.Length));
        double ceiling = Bound(K, K, K, δ, level);
        return (from own in scores
                let ranked = Enumerable.Range(0, K).OrderBy(k => own[k]).Select(k => isIn[k]).ToArray()
                from high in parts.Select(part => K / part)
                from low in (int[])[0, high]
                let right = ranked[..low].Count(there => !there) + ranked[^high..].Count(there => there)
                select new AuditResult(Bound(K, low + high, right, δ, level), K, low + high, right, ceiling)).MaxBy(result => (result.LowerBound, result.Guesses))!;
    }

    /// <summary>The largest ε under which v right guesses of r, among m canaries, have a probability below the level (their corollary 5.4).</summary>
    internal static double Bound(int m, int r, int v, double δ, double level)
    {
        double ε = 0;
        for (double step = 8; step > 1e-4; step /= 2)
        {
            double p = 1 / (1 + Math.Exp(-ε - step)), tail = Enumerable.Range(v, r - v + 1).Sum(k => Binomial.PMF(p, r, k)), below = 0, α = 0;
            for (int i = 1; i <= v; i++) α = Math.Max(α, (below += Binomial.PMF(p, r, v - i)) / i);
            if (tail + 2 * m * δ * α < level) ε += step;
        }
        return ε;
    }
}
