using Gossip.Core;
using Gossip.Experiments.Products;
using Gossip.Experiments.Support;
using Gossip.Experiments.Support.Contracts;
using Gossip.Methods;
using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;

namespace Gossip.Experiments.Running;

/// <summary>Says that a run ends far from its optimum, and names what would get there. Noise and lies are expected to keep a run away.</summary>
internal static class FarFromOptimum
{
    /// <summary>The error above which a run is far: its distance is a tenth of that at the start.</summary>
    public const double Far = 0.01;

    /// <summary>The error below which a run is near, however precise its data are.</summary>
    private const double Near = 1e-4;

    /// <summary>The share of their length by which the slopes of a fit may miss those of the optimum.</summary>
    private const double FarSlopes = 0.05;

    /// <summary>The first error above which an earlier model is a bad start: it is ten times as far away as the usual one.</summary>
    private const double FarStart = 100;

    /// <summary>A shorter run is a trial, which nobody expects to arrive.</summary>
    private const double LeastTime = 100;

    /// <summary>Where no optimum is known, a search for a lower loss takes at most so many passes, and a tenth of the run's.</summary>
    private const int MostPasses = 30;

    /// <summary>A sentence if the forecast says that the run's time will not suffice; else null.</summary>
    public static string? Before(Setup setup)
    {
        if (!Applies(setup) || setup.Experiment.Stop is not { Time: >= LeastTime and var time, Goals: null } stop)
            return null;
        double error = Math.Max(Far, stop.Error ?? 0);
        double needed = setup.TimeToError(error);
        // The note rounds that time to three digits, and must go where the user takes it.
        return needed > 1.01 * time
            ? $"the run will probably end far from the optimum: an error of {NumberFormat.Number(error)} takes about time {NumberFormat.Number(needed)}; {Remedy(setup)}"
            : null;
    }

    /// <summary>A sentence if a run's time has ended far from the optimum; else null.</summary>
    public static string? After(Setup setup, Outcome run, Summary summary, CancellationToken stop)
    {
        if (setup.Experiment.Problem.FreeIntercept == true && HasOtherAim(setup.Experiment.Profile))
            return $"{summary.Method} {FirstMethod.FarAim}";
        if (!Applies(setup) || run.Reason != StopReason.Time)
            return null;
        double ofSlopes = DistanceOfSlopes(setup, run);
        if (summary.Error <= Near && !(ofSlopes > FarSlopes))
            return null;
        string remedy =
            run.Points[0]["relative_squared_distance"] > FarStart
                ? "the model of start.from is much worse than none, as if its columns had other units; remove start.from"
                : StaleUpdates.Remedy(setup.Experiment, run, Remedy(setup));
        if (summary.Error > Far || IsBeyondChance(setup.Data!, summary.Loss, summary.Suboptimality))
            return $"the model is far from the optimum, with error {NumberFormat.Number(summary.Error)}; {remedy}";
        if (ofSlopes > FarSlopes)
            return $"the model is far from the optimum: its slopes are {NumberFormat.Number(Math.Round(100 * ofSlopes))} % off; {remedy}";
        double excess =
            !setup.KnowsOptimum && run.Witness is Runnable ended ? Excess(setup.Data!, ended.Model, summary.Time, stop) : double.NaN;
        return IsBeyondChance(setup.Data!, summary.Loss, excess)
            ? $"the model is far from the optimum, whose loss is lower by at least {NumberFormat.Number(excess)}; {remedy}"
            : null;
    }

    private static bool Applies(Setup setup) =>
        setup is { Data: not null, Experiment: { Privacy: null, Nodes.Attack: null, Problem.Network: null } }
        && !HasOtherAim(setup.Experiment.Profile);

    /// <summary>
    /// The distance of the slopes from the optimal ones, over the length of these; NaN unless a file asks for the usual fit by a free
    /// intercept. The error hides it where a rare class makes the intercept large.
    /// </summary>
    private static double DistanceOfSlopes(Setup setup, Outcome run)
    {
        if (setup is not { KnowsOptimum: true, Experiment.Problem.FreeIntercept: true, Features.Width: var width })
            return double.NaN;
        if (run.Witness is not Runnable { Result: var model })
            return double.NaN;
        double[] optimum = setup.Data!.Optimum.Point;
        int[] slopes = [.. Enumerable.Range(0, setup.Dimension).Where(k => k % width != width - 1)];
        double length = slopes.Sum(k => optimum[k] * optimum[k]);
        return length > 0 ? Math.Sqrt(slopes.Sum(k => Math.Pow(model[k] - optimum[k], 2)) / length) : double.NaN;
    }

    private static bool HasOtherAim(MethodProfile method) => method.Is(Traits.Averages) || method.Is(Traits.ChangesProblem);

    private static string Remedy(Setup setup)
    {
        MethodProfile method = setup.Experiment.Profile;
        // whoever chose another method than the default, and does not ask for the pooled rows, measures that method
        bool wantsFit = setup.Experiment.Clients.CountsRows || setup.Experiment.Method is Methods.Linear.Dadao;
        if (!wantsFit || FamilyList.Alternative(setup.Experiment, setup.Dimension) is not { } fit)
            return method.Is(Traits.Biased)
                    ? "raise stop.time, or lower the step size if the error has levelled off: this method has a bias, and dadao has none"
                : method.HasServer ? "raise stop.time, or tune method.local.step-size"
                : "raise stop.time";
        string instead = method.HasServer ? $", with graph: star:{setup.Nodes} instead of clients," : "";
        return $"method: {fit}{instead} reaches the optimum of the pooled rows in few passes";
    }

    /// <summary>Whether an excess loss is larger than the one that sampling the rows causes, which is d/2 in log-likelihood.</summary>
    public static bool IsBeyondChance(Problem problem, double? loss, double excess)
    {
        if (GlmFamily.Of(problem.OfRows) is not { } family)
            return false;
        double rows = problem.Objectives.Select(Minibatch.WholeOf).OfType<IFiniteSum>().Sum(f => (double)f.Rows);
        double scale = family.HasDispersion ? 2 * loss ?? double.NaN : 1;
        return rows * excess / scale > problem.Dimension / 2.0 && excess > 1e-3 * Math.Abs(loss ?? 0);
    }

    /// <summary>How much a few steps of L-BFGS lower the loss of a model; NaN where they cannot be taken.</summary>
    public static double Excess(Problem problem, double[] model, double time, CancellationToken stop)
    {
        if (problem.Term is not null || GlmFamily.Of(problem.OfRows) is not { } family || time < LeastTime)
            return double.NaN;
        int d = problem.Dimension;
        ModelShape shape = new(d, 1, 0);
        Fit fit = new LbfgsOptions { Tolerance = double.Epsilon }.Begin(
            new(family, shape, false, new(new double[d])) { Start = model[..d] }
        );
        double first = double.NaN;
        for (int pass = 0; pass < Math.Min(MostPasses, time / 10) && fit.Request is { } request; pass++)
        {
            stop.ThrowIfCancellationRequested();
            double[] x = Padding.Copy(request.X);
            double[] gradient = new double[x.Length];
            problem.Gradient(x, gradient);
            RowTotals totals = new(shape, request.Wanted);
            (totals.Loss, totals.Weight, totals.Rows) = (problem.Value(x), 1, 1);
            gradient.AsSpan(0, d).CopyTo(totals.Gradient);
            totals.Diagonal.Fill(1);
            fit.Take(totals);
            first = pass == 0 ? fit.Value : first;
        }
        return first - fit.Value;
    }
}
