using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using Gossip.Core;
using Gossip.Sdp.FirstOrder;
using Gossip.Sdp.InteriorPoint;
using Gossip.Topology;

namespace Gossip.Sdp;

/// <summary>Finds the best rates for a <see cref="RateProgram"/>, with the proof that they are.</summary>
public static class RatePlanner
{
    /// <summary>Solves the program. The plan says which gap was reached, whether or not that is what was asked for.</summary>
    /// <exception cref="InputException">the graph is not connected, or caps and budgets are too tight: with what would do</exception>
    public static Plan Solve(RateProgram program, SolverOptions? options = null) => SolveOn(program, Usable(program), options ?? new());

    /// <summary>The best rates on some edges, which connect the graph; the others count as dropped.</summary>
    internal static Plan SolveOn(RateProgram program, int[] edges, SolverOptions options)
    {
        long start = Stopwatch.GetTimestamp();
        if (!(options.Gap > 0)) throw InputException.At("gap", $"{options.Gap}", "a number > 0");
        RateProgram on = edges.Length == program.Graph.Edges.Length ? program : program.Only(edges);

        bool large = LargeGraph.Is(on, options);
        (CandidateSolution best, Termination end, int iterations) = large ? AttemptLarge(on, options) : Attempt(on, options);
        double before = best.Value;
        while (options.Drop && !options.Stop.IsCancellationRequested && IdleEdges.InUse(best) is var kept && kept.Length < edges.Length)
        {
            // a value below the bound shows that the bound rests on edges that never fire
            bool mustDrop = large ? program.HoldsKappa && best.Value < best.Bound : IdleEdges.HasVanishingRates(best);
            if (!mustDrop && (large || !IdleEdges.HoldBack(best))) break;
            if (TryAgain(best.Program.Only(kept), large, options) is not var (next, nextEnd, more)) break;
            iterations += more;
            if (nextEnd == Termination.Stopped) end = nextEnd;
            if ((!mustDrop || nextEnd == Termination.Stopped) && next.Value > best.Value * (1 - 1e-9)) break;
            edges = [.. kept.Select(e => edges[e])];
            (best, end) = (next, nextEnd);
        }
        return Assemble(program, best, program.HoldsKappa ? Math.Max(before, best.Value) : before, edges, end, iterations, Stopwatch.GetElapsedTime(start).TotalSeconds);
    }

    /// <summary>The solution on fewer edges; null where tight limits need the others, or a stop comes before the first rates.</summary>
    private static (CandidateSolution Draft, Termination End, int Iterations)? TryAgain(RateProgram program, bool large, SolverOptions options)
    {
        try
        {
            return !program.Graph.IsConnected() ? null : large ? AttemptLarge(program, options) : Attempt(program, options);
        }
        catch (Exception cause) when (cause is InputException || cause is OperationCanceledException && options.Stop.IsCancellationRequested)
        {
            return null;
        }
    }

    private static (CandidateSolution Draft, Termination End, int Iterations) AttemptLarge(RateProgram program, SolverOptions options)
    {
        (CandidateSolution? draft, double growth, Termination end, int iterations) = LargeGraph.Solve(program, options);
        if (draft is null) throw TooTight(program, growth);
        if (options.Drop && end != Termination.Stopped) draft = IdleEdges.SetToZero(draft);
        return (draft, end == Termination.Converged && draft.Gap > options.Gap ? Termination.OutOfIterations : end, iterations);
    }

    private static (CandidateSolution Draft, Termination End, int Iterations) Attempt(RateProgram program, SolverOptions options)
    {
        if (program.Objective == RateObjective.Connectivity) return Run(new ConnectivityForm(program), options);
        if (program.Objective == RateObjective.Resistance) return Run(new ResistanceForm(program), options);
        if (program.Objective == RateObjective.Time) return Run(new TimeForm(program), options);
        if (!program.IsLimited) return Run(new CommunicationsForm(program), options);

        // limits that the best rates without them respect anyway change nothing
        (CandidateSolution free, Termination end, int iterations) = Run(new CommunicationsForm(program.Unlimited()), options);
        if (CandidateSolution.Respects(program, free.Rated)) return (free with { Program = program }, end, iterations);
        (double[] start, int more) = Feasible(program, free.Value, options);
        (CandidateSolution draft, end, int last) = Run(new CommunicationsForm(program, start), options);
        return (draft, end, iterations + more + last);
    }

    private static (CandidateSolution Draft, Termination End, int Iterations) Run(Formulation form, SolverOptions options)
    {
        (Solution solution, Termination end, int iterations, double gap) = InteriorPointRun.Of(form, options);
        CandidateSolution draft = CandidateSolution.Of(form.Program, solution, Math.Max(options.Gap, 1.1 * gap));
        if (end is not (Termination.OutOfIterations or Termination.Stopped)) end = draft.Gap <= options.Gap ? Termination.Converged : Termination.Stalled;
        return (draft, end, iterations);
    }

    /// <summary>A point that satisfies caps and budgets strictly, or the reason why there is none.</summary>
    private static (double[] Point, int Iterations) Feasible(RateProgram program, double free, SolverOptions options)
    {
        (double growth, int iterations) = (double.PositiveInfinity, 0);
        foreach (double room in (double[])[1e2, 1e5, 1e8])
        {
            GrowthForm form = new(program, room * free);
            InteriorPointMethod method = new(form, 1e-8, options.MaxIterations);
            method.Run(options.Stop.ThrowIfCancellationRequested);
            (growth, iterations) = (Math.Min(growth, form.Value), iterations + method.Iterations);
            // next to the limits rounding may have moved it out of them
            if (growth < 1 && new CommunicationsForm(program, form.Point.X).Enter()) return (form.Point.X, iterations);
        }
        throw TooTight(program, growth);
    }

    /// <summary>What is missing, and a cure with some room to spare: just within the limits hardly any rates are left, at any cost.</summary>
    private static InputException TooTight(RateProgram program, double growth)
    {
        double cure = 1.01 * Math.Max(1, growth);
        return InputException.At("caps and budgets", $"no rates with chi1*chi2 below {Up(program.Kappa * Math.Max(1, growth * growth), 7)}",
            $"at most {program.Kappa.ToString(CultureInfo.InvariantCulture)}: multiply all caps and budgets by {Up(cure, 4)}");

        static string Up(double x, int digits)
        {
            double unit = Math.Pow(10, Math.Floor(Math.Log10(x)) + 1 - digits);
            return (Math.Ceiling(x / unit) * unit).ToString($"G{digits}", CultureInfo.InvariantCulture);
        }
    }

    /// <summary>The edges that caps and budgets leave any rate; they must connect the graph.</summary>
    private static int[] Usable(RateProgram program)
    {
        Connectivity.Require(program.Graph, program.Graph.Name);
        int[] edges = [.. Enumerable.Range(0, program.Graph.Edges.Length).Where(e => program.Caps[e] > 0
            && program.Budgets[program.Graph.Edges[e].I] > 0 && program.Budgets[program.Graph.Edges[e].J] > 0)];
        if (edges.Length < program.Graph.Edges.Length)
            Connectivity.Require(new Graph(program.Graph.Nodes, edges.Select(e => program.Graph.Edges[e])), "caps and budgets (without what they set to zero)");
        return edges;
    }

    private static Plan Assemble(RateProgram program, CandidateSolution draft, double before, int[] edges, Termination end, int iterations, double seconds)
    {
        int m = program.Graph.Edges.Length;
        (double[] rates, bool[] dropped) = (new double[m], [.. Enumerable.Repeat(true, m)]);
        for (int k = 0; k < edges.Length; k++) (rates[edges[k]], dropped[edges[k]]) = (draft.Rated.Rates[k], false);
        RatedGraph rated = new(program.Graph, [.. rates]), uniform = RatedGraph.Uniform(program.Graph, m / program.Costs.Sum());
        SpectralSummary even = (edges.Length == m ? draft.Even?.Times(uniform.Rates[0]) : null) ?? IdleEdges.FiguresOf(program, [.. uniform.Rates], draft.IsCautious);
        double uniformT = Math.Sqrt(even.Chi2 / even.Lambda2);
        return new Plan
        {
            Program = program,
            Rated = rated,
            Dropped = [.. dropped],
            Value = draft.Value,
            Bound = draft.Bound,
            ValueBeforeDropping = before,
            Chi1 = draft.Spectrum.Chi1,
            Chi2 = draft.Spectrum.Chi2,
            Cost = CandidateSolution.Cost(program, rated),
            UniformT = uniformT,
            UniformValue = program.Objective switch
            {
                RateObjective.Communications => uniformT / Math.Sqrt(program.Kappa),
                RateObjective.Time => Load.Busiest(uniform, program.Costs) * uniformT / Math.Sqrt(program.Kappa),
                RateObjective.Connectivity => even.Lambda2,
                _ => even.TotalResistance,
            },
            Iterations = iterations,
            Seconds = seconds,
            Termination = end,
            IsCautious = draft.IsCautious,
            Dual = draft.Dual with { Omega = Spread(draft.Dual.Omega), Caps = Spread(draft.Dual.Caps), Rates = Spread(draft.Dual.Rates) },
        };

        ImmutableArray<double> Spread(ImmutableArray<double> kept)
        {
            if (kept.IsEmpty) return [];
            double[] all = new double[m];
            for (int k = 0; k < edges.Length; k++) all[edges[k]] = kept[k];
            return [.. all];
        }
    }
}
