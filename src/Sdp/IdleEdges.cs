using Gossip.Sdp.FirstOrder;
using Gossip.Sdp.Saddle;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Sdp;

/// <summary>Finds the edges that a solution hardly uses. Solvers only approach the rate zero, but every edge with a rate counts in χ₂.</summary>
internal static class IdleEdges
{
    /// <summary>An edge whose rate is below this share of λ₂ changes λ₂ and all resistances by at most twice that share.</summary>
    private const double Vanishing = 1e-4;

    /// <summary>First-order methods leave an unused edge less than this share of the mean cost.</summary>
    private const double NearFloor = 1e-3;

    /// <summary>Whether a rate is zero or as good as zero.</summary>
    public static bool IsIdle(double rate, double lambda2) => rate < Vanishing * lambda2;

    /// <summary>Whether some rates are idle, but not zero.</summary>
    public static bool HasVanishingRates(CandidateSolution draft) =>
        draft.Rated.Rates.Any(rate => rate > 0 && IsIdle(rate, draft.Spectrum.Lambda2));

    /// <summary>The numbers of the edges that are not idle.</summary>
    public static int[] InUse(CandidateSolution draft) =>
        [.. Enumerable.Range(0, draft.Rated.Rates.Length).Where(e => !IsIdle(draft.Rated.Rates[e], draft.Spectrum.Lambda2))];

    /// <summary>Whether an edge that never fires has reached the limit on resistances, so that the others could do better without it.</summary>
    public static bool HoldBack(CandidateSolution draft)
    {
        if (!draft.Program.HoldsKappa || !draft.Rated.Rates.Contains(0))
            return false;
        double limit = 2 * draft.Program.Kappa * draft.Spectrum.Lambda2 * (1 - 1e-6);
        return EffectiveResistances.Of(draft.Rated).Where((_, e) => draft.Rated.Rates[e] == 0).Any(resistance => resistance > limit);
    }

    /// <summary>A first-order solution with the rate zero on its unused edges, unless the value or the limits need them. Its bound stays.</summary>
    public static CandidateSolution SetToZero(CandidateSolution draft)
    {
        RateProgram program = draft.Program;
        double least = NearFloor * CandidateSolution.Cost(program, draft.Rated) / program.Costs.Length;
        double[] rates =
        [
            .. draft.Rated.Rates.Select((rate, e) => rate * program.Costs[e] < least || IsIdle(rate, draft.Spectrum.Lambda2) ? 0 : rate),
        ];
        if (!rates.Contains(0))
            return draft;
        RateProgram used = program.Only([.. Enumerable.Range(0, rates.Length).Where(e => rates[e] > 0)]);
        if (!used.Graph.IsConnected())
            return draft;
        SpectralSummary figures = FiguresOf(used, [.. rates.Where(rate => rate > 0)], draft.IsCautious);
        CandidateSolution sparse = CandidateSolution.Of(program, rates, figures, draft.Bound, draft.Dual);
        double loss = program.Objective == RateObjective.Connectivity ? draft.Value / sparse.Value : sparse.Value / draft.Value;
        bool isAsGood = loss <= 1 + NearFloor && CandidateSolution.Respects(program, sparse.Rated);
        return isAsGood ? sparse with { Even = draft.Even, IsCautious = draft.IsCautious } : draft;
    }

    /// <summary>The figures of positive rates: exact ones, or <see cref="Plan.IsCautious"/> ones.</summary>
    public static SpectralSummary FiguresOf(RateProgram program, double[] rates, bool isCautious)
    {
        if (!isCautious)
            return SpectralSummary.Of(program.Graph, new(program.Graph), rates);
        IteratedGreen green = new(program);
        green.Resistances(rates);
        return green.Measure(omega: null, CancellationToken.None).Figures;
    }
}
