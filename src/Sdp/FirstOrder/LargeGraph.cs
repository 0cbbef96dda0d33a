using Gossip.Sdp.Saddle;

namespace Gossip.Sdp.FirstOrder;

/// <summary>Chooses a method for programs on large graphs, and makes the result final.</summary>
internal static class LargeGraph
{
    /// <summary>What quasi-Newton steps may take: some minutes. The gap that is left then is part of the result.</summary>
    private const double MostWork = 4e12;
    private const int FewestEvaluations = 40, MostEvaluations = 1500, MostEdgeEvaluations = 7_500_000;

    /// <summary>The gap and the steps for graphs with few orbits.</summary>
    private const double SymmetricGap = 1e-6;
    private const int SymmetricEvaluations = 150;

    /// <summary>Whether a step of the interior point would take more than about a second, or a twentieth of that where a loose gap is enough. Who insists on a small gap waits for it.</summary>
    public static bool Is(RateProgram program, SolverOptions options)
    {
        (double n, double m) = (program.Graph.Nodes, program.Graph.Edges.Length);
        double work = m * m * m + 200 * n * n * n + (program.Objective == RateObjective.Time ? 10 * n * m * m : 0);
        return m > options.MostDenseEdges || options.LargeGap > 1e-4 && work > (options.Gap >= options.LargeGap && !program.IsLimited ? 1e9 : 2.5e10);
    }

    /// <summary>Growth &gt; 1, and no draft, where caps and budgets have to be multiplied by it.</summary>
    public static (CandidateSolution? Draft, double Growth, Termination End, int Iterations) Solve(RateProgram program, SolverOptions options)
    {
        double gap = Math.Max(options.Gap, options.LargeGap);
        if (program.IsLimited) return Smoothed(program, options, gap, MostEvaluations);
        if (Symmetry.HasFewOrbits(program) && Smoothed(program, options, Math.Max(options.Gap, SymmetricGap), SymmetricEvaluations) is var symmetric
            && (symmetric.Draft!.Gap <= gap || symmetric.End == Termination.Stopped)) return symmetric;
        IGreenSource source = SaddleMethod.SourceFor(program);
        return (program.Objective != RateObjective.Resistance || source is IteratedGreen) && new SaddleMethod(program, source, options).Run(gap) is (var draft, var end, var steps)
            ? (draft, 1, end, steps) : Smoothed(program, options, gap, MostEvaluations);
    }

    private static (CandidateSolution? Draft, double Growth, Termination End, int Iterations) Smoothed(RateProgram program, SolverOptions options, double gap, int evaluations)
    {
        // a tenth is left for what rounding and the exact scale may cost
        FirstOrderMethod method = new(program, 0.9 * gap, options.Progress);
        SpectralSummary even = SpectralSummary.Of(program.Graph, method.Green, [.. program.Costs.Select(_ => 1.0)]);
        double affordable = Math.Min(MostWork / method.Green.Work, MostEdgeEvaluations / program.Graph.Edges.Length);
        int most = method.Most = Math.Min(Math.Min(options.MaxEvaluations, evaluations), Math.Max(FewestEvaluations, (int)affordable));
        using CancellationTokenRegistration stopping = options.Stop.Register(() => method.Most = 0);
        double growth = method.Run();
        if (growth > 1) options.Stop.ThrowIfCancellationRequested();
        if (growth > 1) return (null, growth, default, method.Iterations);
        (double bound, DualPoint dual) = method.Burden.Exact(method.Dual!);
        CandidateSolution draft = CandidateSolution.Of(program, method.Rates, SpectralSummary.Of(program.Graph, method.Green, method.Rates), bound, dual) with { Even = even };
        Termination end = options.Stop.IsCancellationRequested ? Termination.Stopped
            : draft.Gap <= options.Gap ? Termination.Converged
            : draft.Gap <= Math.Max(gap, options.LargeGap) || method.Iterations >= most ? Termination.OutOfIterations
            : Termination.Stalled;
        return (draft, 1, end, method.Iterations);
    }
}
