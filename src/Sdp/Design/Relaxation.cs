using System.Collections.Immutable;
using Gossip.Sdp.Algebra;
using Gossip.Sdp.FirstOrder;
using Gossip.Sdp.Proof;

namespace Gossip.Sdp.Design;

/// <summary>Finds dual points that bound every choice of links; see <see cref="DesignProof"/>.</summary>
internal static class Relaxation
{
    /// <summary>The most candidates that are all given rates; and so many are looked at for α.</summary>
    private const int MostRated = 20_000, MostSeen = 100_000;

    /// <summary>A draft with all candidates; null where they are too many.</summary>
    public static Draft? All(DesignProblem problem) => problem.Candidates.Count > MostRated || problem.Nodes > 300 ? null
        : new(problem with { Kept = [.. problem.Candidates.All] });

    /// <summary>The best of: all modes alike, the coordinates as the slow modes, and the weights of the relaxed program over all candidates.</summary>
    public static DesignProof Of(DesignProblem problem, CancellationToken stop)
    {
        ImmutableArray<double> alike = problem.Objective == RateObjective.Time ? [.. Enumerable.Repeat(1.0, problem.Nodes)] : [];
        List<DesignProof> proofs = [new(problem, alike, [], 1)];
        if (problem.Candidates.Graph.Places is { IsEmpty: false } places && places.Distinct().Count() > 1)
        {
            double narrower = places[0].IsOnEarth ? Math.Cos(places.Average(place => place.Y) * Math.PI / 180) : 1;
            proofs.Add(new(problem, alike, [[.. places.Select(place => narrower * place.X)], [.. places.Select(place => place.Y)]], 1));
        }
        if (All(problem) is { } all)
        {
            Appraisal appraisal = new(problem, isRelaxed: true);
            foreach (int power in (int[])[16, 64, 256, 1024])
            {
                appraisal.Settle(all, power, problem.Nodes > 100 ? 60 : 200, (_, _) => stop.IsCancellationRequested);
                Dense rows = LowRank.Factor(problem.Objective == RateObjective.Resistance ? appraisal.Prices.S : appraisal.Green.P, 1e-7);
                proofs.Add(new(problem, alike.IsEmpty ? [] : [.. appraisal.Prices.W.Select(w => w + 1e-6 * appraisal.Prices.Mean)], DualRounding.Rounded([.. Enumerable.Range(0, rows.Rows).Select(k => rows.Row(k).ToImmutableArray())]), 1));
            }
        }
        return proofs.TakeWhile((_, k) => k == 0 || !stop.IsCancellationRequested).Select(Balanced).Select(proof => proof with { Bound = proof.Proves() }).Where(proof => double.IsFinite(proof.Bound)).MaxBy(proof => problem.Burden(proof.Bound))!;
    }

    /// <summary>With the best α, by ternary search: the largest (αz + 1/α)/c is convex in log α.</summary>
    private static DesignProof Balanced(DesignProof proof)
    {
        Candidates candidates = proof.Problem.Candidates;
        int every = (int)(1 + candidates.Count / MostSeen);
        (double Z, double Cost)[] seen = [.. proof.Terms(candidates.All.Where((_, e) => e % every == 0))];
        (double low, double high) = (-20, 20);
        while (high - low > 1e-6)
        {
            (double left, double right) = (low + (high - low) / 3, high - (high - low) / 3);
            (low, high) = DesignProof.Q(seen, Math.Exp(left)) < DesignProof.Q(seen, Math.Exp(right)) ? (low, right) : (left, high);
        }
        return proof with { Alpha = Math.Exp(low) };
    }
}
