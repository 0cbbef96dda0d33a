using Gossip.Sdp.Algebra;
using Gossip.Topology;

namespace Gossip.Sdp.FirstOrder;

/// <summary>Solves programs on large graphs, and makes the result final.</summary>
internal static class LargeGraph
{
    /// <summary>What a solution may take: some minutes. The gap that is left then is part of the result.</summary>
    private const double MostWork = 4e12;
    private const int FewestEvaluations = 40, MostEdgeEvaluations = 7_500_000;

    /// <summary>Growth &gt; 1, and no draft, where caps and budgets have to be multiplied by it.</summary>
    public static (CandidateSolution? Draft, double Growth, Termination End, int Iterations) Solve(RateProgram program, SolverOptions options)
    {
        double gap = Math.Max(options.Gap, options.LargeGap);
        // a tenth is left for what rounding and the exact scale may cost
        FirstOrderMethod method = new(program, 0.9 * gap, options.Progress);
        double affordable = Math.Min(MostWork / method.Green.Work, MostEdgeEvaluations / program.Graph.Edges.Length);
        int most = method.Most = Math.Min(options.MaxEvaluations, Math.Max(FewestEvaluations, (int)affordable));
        using CancellationTokenRegistration stopping = options.Stop.Register(() => method.Most = 0);
        double growth = method.Run();
        if (growth > 1) options.Stop.ThrowIfCancellationRequested();
        if (growth > 1) return (null, growth, default, method.Iterations);
        (double bound, DualPoint dual) = method.Burden.Exact(method.Dual!);
        CandidateSolution draft = Of(program, method, bound, dual);
        Termination end = options.Stop.IsCancellationRequested ? Termination.Stopped
            : draft.Gap <= options.Gap ? Termination.Converged
            : draft.Gap <= gap || method.Iterations >= most ? Termination.OutOfIterations
            : Termination.Stalled;
        return (draft, 1, end, method.Iterations);
    }

    private static CandidateSolution Of(RateProgram program, FirstOrderMethod method, double bound, DualPoint dual)
    {
        SpectralSummary figures = SpectralSummary.Of(program.Graph, method.Green, method.Rates);
        double scale = program.HoldsKappa ? Math.Sqrt(figures.Chi2 / (figures.Lambda2 * program.Kappa)) : CandidateSolution.Room(program, method.Rates);
        RatedGraph rated = new(program.Graph, [.. method.Rates.Select(r => scale * r)]);
        double value = program.Objective switch
        {
            RateObjective.Communications => DenseKernels.Dot(program.Costs.AsSpan(), rated.Rates.AsSpan()),
            RateObjective.Time => Load.Busiest(rated, program.Costs),
            RateObjective.Connectivity => scale * figures.Lambda2,
            _ => figures.TotalResistance / scale,
        };
        SpectralSummary scaled = new(scale * figures.Lambda2, figures.Chi2 / scale, figures.TotalResistance / scale);
        return new(program, rated, scaled.ToSpectrum(), value, bound, dual);
    }
}
