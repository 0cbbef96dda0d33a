using Gossip.Core;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Sdp.Saddle;

/// <summary>
/// Rates for large graphs without caps and budgets: stretches of steps of a <see cref="SaddlePoint"/>, and after each a <see cref="Survey"/>. The best rates and
/// the best dual point are complete after every survey, so a request to stop needs no further work.
/// </summary>
internal sealed class SaddleMethod(RateProgram program, IGreenSource source, SolverOptions options)
{
    /// <summary>What a solution may take, in the source's units: less than a minute up to 2,000 nodes, and about two minutes beyond.</summary>
    private readonly double _mostWork = program.Graph.Nodes <= 2000 ? 45 : 110;

    private readonly SaddlePoint _point = new(program, source);
    private readonly int _sign = program.Objective == RateObjective.Connectivity ? -1 : 1;
    private CandidateSolution? _best;
    private int _steps;
    private double _workOfSurvey;

    /// <summary>Elimination where it takes at most a few thousand multiplications an edge, and iteration otherwise.</summary>
    public static IGreenSource SourceFor(RateProgram program) =>
        Elimination.Of(new(RatedGraph.Uniform(program.Graph)), long.MaxValue, Math.Max(5e6, 2000.0 * program.Graph.Edges.Length)) is null
            ? new IteratedGreen(program) : new EliminatedGreen(program.Graph);

    /// <summary>Runs until the gap is closed, the work is used up or somebody asks for the result. Null where even the first survey fails.</summary>
    public (CandidateSolution Draft, Termination End, int Iterations)? Run(double gap)
    {
        try
        {
            for (int k = 0; k < 5; k++) _point.Respond();
            for (Survey survey = Record(); _best!.Gap > gap && _steps < options.MaxEvaluations && source.Work < _mostWork; survey = Record())
                if (program.Objective == RateObjective.Resistance) Rescale(survey);
                else Stretch();
            return (_best, _best.Gap <= options.Gap ? Termination.Converged : Termination.OutOfIterations, _steps);
        }
        catch (OperationCanceledException) when (_best is not null && options.Stop.IsCancellationRequested)
        {
            return (_best, Termination.Stopped, _steps);
        }
        catch (ArithmeticException)
        {
            return _best is null ? null : (_best, Termination.Stalled, _steps);
        }
    }

    /// <summary>At least a hundred steps and more later on, with at least the work of a survey.</summary>
    private void Stretch()
    {
        (int end, double work) = (_steps + Math.Max(100, _steps / 7), source.Work + _workOfSurvey);
        for (bool isLast = false; !isLast; Tell())
        {
            isLast = (_steps + 1 >= end && source.Work >= work) || _steps + 1 >= options.MaxEvaluations || source.Work >= _mostWork;
            _point.Move();
            if (isLast) _point.Restart();
            _point.Respond();
        }
    }

    /// <summary>The total resistance is smooth and has no duals to wait for: every survey gives a multiplicative step.</summary>
    private void Rescale(Survey survey)
    {
        double unit = Reals.Dot(program.Costs.AsSpan(), _point.Rates) / survey.Energy;
        for (int e = 0; e < _point.Rates.Length; e++) _point.Rates[e] *= Math.Pow(unit * survey.Slopes[e] / program.Costs[e], 0.8);
        source.Resistances(_point.Rates);
        Tell();
    }

    private void Tell()
    {
        _steps++;
        options.Progress?.Invoke(new(_steps, _best!.Value, _best.Bound, _best.Gap));
        options.Stop.ThrowIfCancellationRequested();
    }

    private Survey Record()
    {
        options.Stop.ThrowIfCancellationRequested();
        double before = source.Work;
        Survey survey = source.Measure(program.HoldsKappa ? _point.Omega : null, options.Stop);
        _workOfSurvey = source.Work - before;
        (double bound, DualPoint dual) = SaddleBound.Of(program, _point, survey);
        CandidateSolution found = CandidateSolution.Of(program, _point.Rates, survey.Figures, bound, dual);
        // the first rates are equal
        _best ??= found with { Even = survey.Figures, IsCautious = source is IteratedGreen };
        if (_sign * found.Value < _sign * _best.Value) _best = _best with { Rated = found.Rated, Spectrum = found.Spectrum, Value = found.Value };
        if (_sign * bound > _sign * _best.Bound) _best = _best with { Bound = bound, Dual = dual };
        return survey;
    }
}
