using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Methods.Predictions;
using Gossip.Methods.Rounds;
using Gossip.Objectives;
using Gossip.Objectives.Privacy;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Sdp;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Runs.Families.Graphs;

/// <summary>From an experiment that is ready to run to what it will come to.</summary>
internal static class Forecasts
{
    /// <summary>d up to which Hessians are formed.</summary>
    private const int LargestDimension = 300;

    /// <summary>What a run may spend on a prediction beside it: n²R⁶, nd² and nd.</summary>
    private const double SmallPairs = 2e7, SmallHessians = 4e4, SmallSystem = 1000;

    /// <summary>The nodes up to which a run with clocks has a prediction beside it, whose work grows faster than n³.</summary>
    private const int FewNodes = 100;

    /// <summary>Edges up to which optimal rates are planned just to compare with them.</summary>
    private const int FewEdges = 1000;

    /// <summary>The units, and the events times numbers, that are played for the seconds of a forecast.</summary>
    private const double PlayedUnits = 5000, PlayedWork = 5e8;

    /// <summary>The prediction. Throws <see cref="InputException"/> where there can be none, with the reason.</summary>
    public static Forecast Of(GossipSetup setup)
    {
        Require(setup.Experiment, setup.Problem, setup.Schedule);
        return setup.Rounds is { Method.IsLinear: false } ? throw setup.Experiment.Refusal("method.name", "another method: predictions assume linear steps") : Compute(setup);
    }

    /// <summary>Throws <see cref="InputException"/> where there can be no prediction.</summary>
    internal static void Require(Experiment experiment, Problem problem, TimeVaryingGraph schedule)
    {
        if (WhyNot(experiment, problem, schedule) is { } no) throw InputException.At(no.Place, no.Found, no.Expected);
    }

    /// <summary>
    /// The time and the seconds in which a cluster reaches the forecast's error; null without <c>links.timing</c> or where it does not.
    /// The rate knows neither the fast start of a run nor the age of its gradients. So the run is played, and a long one is extended at its own last rate.
    /// </summary>
    internal static (double Time, double Seconds)? OnCluster(GossipSetup setup, Forecast forecast, CancellationToken stop)
    {
        if (!setup.Experiment.Links.PredictsSeconds || !setup.KnowsOptimum || forecast is not { Converges: true, Error: { } goal }) return null;
        using GossipRun run = new(setup, setup.Runtime());
        List<(double Time, double Error)> curve = [(0, run.Measure(stop)["relative_squared_distance"])];
        while (curve[^1].Error > goal && run.Time < PlayedUnits && (double)run.Events * (setup.Dimension + 32) < PlayedWork)
        {
            stop.ThrowIfCancellationRequested();
            run.Advance(Math.Floor(1.01 * run.Time) + 1);
            curve.Add((run.Time, run.Measure(stop)["relative_squared_distance"]));
        }
        (double time, double error) = curve[^1];
        if (!(error <= goal))
        {
            (double Time, double Error) half = curve.Last(point => point.Time <= time / 2);
            if (!(error < half.Error) || double.IsNaN(forecast.Time) || Theories.IsStochastic(setup)) return null;
            time += Math.Log(error / goal) / Math.Log(half.Error / error) * (time - half.Time);
        }
        return (time, run.Measure(stop)["simulated_seconds"] * time / Math.Max(1, run.Time));
    }

    /// <summary>The prediction where there can be one that costs little beside the run itself; else null.</summary>
    internal static Forecast? Beside(GossipSetup setup)
    {
        if (setup.Rounds is { Method.IsLinear: false } || WhyNot(setup.Experiment, setup.Problem, setup.Schedule) is not null || !setup.KnowsOptimum || Theories.IsStochastic(setup)) return null;
        if (setup.Rounds is null && setup.Schedule.Nodes > FewNodes) return null;
        double n = setup.Schedule.Nodes, d = setup.Problem.Dimension, rows = setup.Rounds?.Method.Rows.Length ?? setup.Definition.Method.Rows.Length;
        return n * n * Math.Pow(rows, 6) <= SmallPairs && n * d * d <= SmallHessians && n * d <= SmallSystem ? Compute(setup) : null;
    }

    /// <summary>Where the noise of private rows makes a method with clocks level off, without the effect of clipping and sampling. Or why that is not known.</summary>
    public static (NoiseFloor? Floor, string? WhyNot) Floor(Setup any)
    {
        if (any is not GossipSetup { Rounds: null, Account: not null } setup) return (null, "that needs a method with clocks, such as ad-psgd");
        if (WhyNot(setup.Experiment, setup.Problem, setup.Schedule) is { } no) return (null, $"predictions do not cover {no.Found}");
        double[] deviations = [.. setup.Definition.Objectives.Select(f => ((PrivateGradient)f).Deviation)];
        return Aside.Try<(NoiseFloor?, string?)>(() => (NoiseFloor.Of(setup.Definition.Method, setup.Schedule.Graphs[0], HessiansOf(setup), deviations), null), cause => (null, cause.Message));
    }

    /// <summary>The least factor on all edges' rates with which the method still converges, its constants staying as they are; see <see cref="LinearPrediction.Threshold"/>. NaN for methods in rounds.</summary>
    public static double Threshold(GossipSetup setup) =>
        setup.Rounds is null ? Threshold(setup, _ => setup.Definition.Method) : double.NaN;

    /// <summary>The same where the constants are made for the lower rates. NaN for methods that do not know the graph.</summary>
    public static double PlannedThreshold(GossipSetup setup) => setup.Options.Is(Traits.UsesBothChi)
        ? Threshold(setup, s => GossipSetup.Method(setup.Experiment, setup.Problem.Curvature, setup.Chi1 / s, () => setup.Schedule.Chi2 / s))
        : double.NaN;

    private static double Threshold(GossipSetup setup, Func<double, LinearMethod> method) =>
        Aside.Try(() => LinearPrediction.Threshold(method, setup.Schedule.Graphs[0], HessiansOf(setup)), _ => double.NaN);

    /// <summary>T of uniform rates over T of optimal ones, the factor between their communications; NaN where rates do not decide that, or the graph is large.</summary>
    public static double PlanRatio(GossipSetup setup, Action<string>? told = null, CancellationToken stop = default)
    {
        if (!setup.Options.Is(Traits.UsesBothChi)) return double.NaN;
        if (setup.Plans is [var own] && own.Program.Objective == RateObjective.Communications) return own.UniformT / own.T;
        Graph graph = setup.Schedule.Graphs[0].Graph;
        if (graph.Edges.Length > FewEdges) return double.NaN;
        Plan plan = PlanProgress.Solve(new(graph, RateObjective.Communications, RateValidator.Kappa), 1e-6, told, stop);
        return plan.UniformT / plan.T;
    }

    private static (string Place, string Found, string Expected)? WhyNot(Experiment experiment, Problem problem, TimeVaryingGraph schedule)
    {
        if (experiment.IsAdaptive)
            return (experiment.Source.Root.Place("method"), "adaptive constants", "problem.mu and problem.l, which predictions need");
        if (!problem.IsSmooth) return (experiment.Place("problem", "loss"), $"'{experiment.Problem.Loss}', whose Hessian is unknown", "least-squares, logistic, softmax or quadratic: predictions require Hessians");
        if (Terms.KeyOf(experiment) is { } key) return (experiment.Source.PlaceOf(key), "a proximal step", $"no {key.Split('.')[1]}: predictions cover only smooth problems");
        if (experiment.Problem.IsDispatch) return (experiment.Place("problem", "loss"), "'dispatch'", "another loss: predictions do not cover the limits of generators");
        if (experiment.Method is Nids { LargestStepSize: not null }) return (experiment.Place("method", "largest-step-size"), "a number", "no largest-step-size: predictions assume one step size");
        if (schedule.Rounds is not null) return (experiment.Source.Root.Place("graph"), "rounds with given weights", "a fixed graph, or a method with clocks: predictions assume one symmetric matrix");
        if (schedule.Graphs.Length > 1) return (experiment.Source.Root.Place("graph"), "a time-varying graph", "one graph: predictions assume constant rates");
        if (experiment.Clocks is not null) return (experiment.Source.Root.Place("replay-events"), "recorded events", "no replay-events: predictions average over random events");
        if (experiment.Problem.IsSingle) return (experiment.Place("problem", "dtype"), "'float32'", "float64: predictions assume messages without rounding");
        if (experiment.Messages is not null) return (experiment.Source.Root.Place("messages"), experiment.Source.Found("messages"), "no messages: predictions assume uncompressed messages");
        if (experiment.Method is GossipOptions method && method.Is(Traits.SendsDifferences)) return (experiment.Source.Root.Place("method"), $"'{method.Name}'", "another method: predictions do not cover compression");
        if (experiment.Exchange.Bits is { } bits) return (experiment.Place("exchange", "bits"), $"{bits}", "no bits: predictions assume uncompressed exchanges");
        if (experiment.Distrust is not null) return (experiment.Source.Root.Place(experiment.Nodes.Attack is null ? "exchange" : "nodes"), "an attack or a clip", "neither: predictions assume linear exchanges");
        if (experiment.StepSchedule is not null) return (experiment.Source.Root.Place("method"), experiment.StepSchedule.Factors is null ? "decay or warm-up" : "a shape", "a constant step size, which predictions assume");
        if (experiment.Method is GossipSgd { Outer: not null }) return (experiment.Place("method", "outer"), "an outer step", "no outer: predictions do not cover it");
        if (problem.Dimension > LargestDimension) return (experiment.Source.Root.Place("problem"), $"dimension {problem.Dimension}", $"at most {LargestDimension}: predictions require the nodes' Hessians as matrices");
        return null;
    }

    private static Forecast Compute(GossipSetup setup)
    {
        RatedGraph rated = setup.Schedule.Graphs[0];
        string? why = null;
        Prediction rates = Aside.Try(() => setup.Rounds is { } rounds
            ? RoundPrediction.Of(rounds.Method, rounds.Weights.Graphs[0], HessiansOf(setup))
            : LinearPrediction.Of(setup.Definition.Method, rated, HessiansOf(setup)), cause =>
        {
            why = cause.Message;
            return Prediction.Unknown;
        });
        double? error = setup.Experiment.Stop.Error;
        BatchBound? batches = BatchBound.Of(setup.Problem);
        bool converges = rates.Converges && batches?.IsBelow(setup.Options) != true;
        double time = error is { } target && converges && !setup.Options.Is(Traits.Biased) ? Math.Log(1 / target) / rates.Rate : double.NaN;
        (double gradients, double communications) = PerTime(setup, rated);
        return new()
        {
            Rates = rates,
            Batches = batches,
            Converges = converges,
            IsQuadratic = setup.Problem.Objectives.All(f => Minibatch.WholeOf(f) is ITwiceDifferentiable { IsQuadratic: true }),
            Error = error,
            Time = time,
            Gradients = gradients * time,
            Communications = communications * time,
            Notes = why is null ? [.. Notes(setup, rates, batches)] : [$"no rate can be predicted: {why}"],
        };
    }

    private static (double Gradients, double Communications) PerTime(GossipSetup setup, RatedGraph rated)
    {
        int n = setup.Schedule.Nodes;
        if (setup.Rounds is not { Method: var method })
            return (setup.Definition.Method switch { { IsDual: true } => 2 * rated.TotalRate, { TakesGradients: true } => n, _ => 0 }, rated.TotalRate);
        double sent = method.Rounds[^1].Sum(step => step.Kind switch { StepKind.Gossip => rated.Graph.Edges.Length, StepKind.Average => n - 1, _ => 0 });
        return (n * method.Gradients, sent);
    }

    private static IEnumerable<string> Notes(GossipSetup setup, Prediction rates, BatchBound? batches)
    {
        string subject = setup.Experiment.Links.PredictsSeconds ? "the predicted rate" : "the prediction";
        if (AdaptiveRules.AreNamed(setup.Experiment))
            yield return $"{subject} is for tuned constants without whitening; adaptive constants usually need less time";
        if (setup.Machines.IsUneven || setup.Awaited is not null) yield return $"{subject} assumes nodes of speed 1 without downtime";
        if (setup.Machines.TimesGradients) yield return $"{subject} assumes gradients that take no time";
        if (batches?.IsBelow(setup.Options) == true)
            yield return $"method.step-size is above the largest stable one{(setup.Problem.Nodes > 1 ? " for a single node" : "")}, {batches}: the error may diverge";
        else if (Theories.IsStochastic(setup)) yield return "the prediction is for exact gradients; with stochastic gradients the error levels off above zero";
        if (setup.Options.Is(Traits.Biased)) yield return $"{setup.Options.Name} has a bias if the nodes' objectives differ; the predicted rate holds until the error levels off";
        if (!rates.Converges) yield return "the run diverges: the expected error grows";
    }

    /// <summary>At the optimum.</summary>
    private static Hessians HessiansOf(GossipSetup setup)
    {
        int d = setup.Problem.Dimension;
        double[] optimum = setup.Problem.Optimum.Point;
        return new(setup.Problem.Objectives.Select(f =>
        {
            Matrix<double> h = Matrix<double>.Build.Dense(d, d);
            ((ITwiceDifferentiable)Minibatch.WholeOf(f)).AddHessian(optimum, 1, h);
            return (h + h.Transpose()) / 2;
        }));
    }
}
