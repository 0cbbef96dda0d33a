using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Running;

/// <summary>
/// Says that a run ends far from its optimum, judged by its excess loss, and names what would get there. Noise and lies are expected to
/// keep a run away.
/// </summary>
internal static class FarFromOptimum
{
    /// <summary>The fraction of the loss that a far model's excess loss is above.</summary>
    private const double Far = 0.01;

    /// <summary>The fraction of the first excess loss below which a model is near, however small its loss is.</summary>
    private const double Near = 1e-4;

    /// <summary>The first error above which an earlier model is a bad start: it is ten times as far away as the usual one.</summary>
    private const double FarStart = 100;

    /// <summary>A shorter run is a trial, which is not worth a search for a lower loss.</summary>
    private const double LeastTime = 100;

    /// <summary>Where no optimum is known, a search for a lower loss takes at most so many passes, and a tenth of the run's.</summary>
    private const int MostPasses = 30;

    /// <summary>A sentence if the forecast says that a run without goals will end far from the optimum; else null.</summary>
    public static string? Before(Setup setup)
    {
        if (!Applies(setup) || setup.Experiment.Stop is not { Time: >= LeastTime and var time, Goals: null })
            return null;
        if (setup.PredictExcess(time) is not var (first, least))
            return null;
        double loss = setup.Data!.Optimum.Value + least;
        return IsFar(least, loss, first) ? $"the run will probably end far from the optimum; {Remedy(setup, "time")}" : null;
    }

    /// <summary>A sentence if a run has ended far from the optimum; else null.</summary>
    public static string? After(Setup setup, Outcome run, Summary summary, CancellationToken stop)
    {
        if (setup.Experiment.Problem.FreeIntercept == true && HasOtherAim(setup.Experiment.Profile))
            return $"{summary.Method} does not aim at the fit of all rows; a file without a method and a graph gets that fit";
        // The goal of adaptive constants is an estimate, which a known optimum can check.
        bool isEstimated = run.Reason == StopReason.Goal && setup.Experiment.Stop.Reached(run.Last) is { Name: Columns.ExcessLoss };
        bool isJudged = run.Reason == StopReason.Time || CountOf(setup, run) is not null || (isEstimated && setup.KnowsOptimum);
        if (!Applies(setup) || !isJudged || Shortfall(setup, run, summary, stop) is not { } shortfall)
            return null;
        if (isEstimated)
            return $"the model {shortfall}; lower stop.excess-loss";
        string remedy =
            run.Points[0]["relative_squared_distance"] > FarStart
                ? "the model of start.from is much worse than none, as if its columns had other units; remove start.from"
                : StaleUpdates.Remedy(setup.Experiment, run, Remedy(setup, CountOf(setup, run)?.Key ?? "time"));
        return $"the model {shortfall}; {remedy}";
    }

    /// <summary>What the estimate of adaptive constants says of a model that is far; else null.</summary>
    public static string? ByEstimate(Row last) =>
        last[Columns.ExcessLoss] is > Near and var fraction
            ? $"may be far from the optimum, with up to {NumberFormat.Number(fraction)} of its first excess loss"
            : null;

    /// <summary>The count of <c>stop</c> that has ended a run, such as its rounds; null where something else has.</summary>
    private static Column? CountOf(Setup setup, Outcome run) =>
        run.Reason == StopReason.Goal && setup.Experiment.Stop.Reached(run.Last) is { IsCount: true } count ? count : null;

    /// <summary>The excess loss of a model that is far; else null.</summary>
    private static string? Shortfall(Setup setup, Outcome run, Summary summary, CancellationToken stop)
    {
        if (!setup.KnowsOptimum && setup.Experiment.IsAdaptive)
            return ByEstimate(run.Last);
        // Without a penalty, the least loss may belong to no model, or to one that overfits. So it is no aim unless somebody asks for it.
        if (
            setup.Experiment is { Record.Optimum: RecordSettings.Never, Problem.HasL2: false }
            && Objectives.Privacy.PrivateGradient.L2Of(setup.Data!.Objectives[0]) == 0
            && !SideWork.SparesOptimum(setup.Experiment)
        )
            return null;
        double length = CountOf(setup, run) is null ? summary.Time : Math.Max(summary.Time, summary.Rounds ?? 0);
        double excess =
            setup.KnowsOptimum ? summary.Suboptimality
            : run.Witness is Runnable ended ? Excess(setup.Data!, ended.Model, length, stop)
            : double.NaN;
        double first = setup.KnowsOptimum ? run.Points[0]["suboptimality"] : 0;
        return IsFar(excess, summary.Loss ?? 0, first)
            ? $"is far from the optimum, whose loss is lower by {(setup.KnowsOptimum ? "" : "at least ")}{NumberFormat.Number(excess)}"
            : null;
    }

    private static bool IsFar(double excess, double loss, double firstExcess) =>
        excess > Math.Max(Far * Math.Abs(loss), Near * firstExcess);

    private static bool Applies(Setup setup) =>
        setup is { Data: not null, Experiment: { Privacy: null, Nodes.Attack: null, Problem.Network: null } }
        && !HasOtherAim(setup.Experiment.Profile);

    private static bool HasOtherAim(MethodProfile method) => method.Is(Traits.Averages) || method.Is(Traits.ChangesProblem);

    private static string Remedy(Setup setup, string limit)
    {
        MethodProfile method = setup.Experiment.Profile;
        if (setup.Experiment is { IsAdaptive: true, Problem.Program: not null })
            return $"raise stop.{limit}, unless the loss has kinks: then take ad-psgd with a step-size and decay: 1";
        // whoever chose another method than the default, and does not ask for the pooled rows, measures that method
        bool wantsFit = setup.Experiment.Clients.CountsRows || setup.Experiment.Method is Methods.Linear.Dadao;
        if (!wantsFit || FamilyList.Alternative(setup.Experiment, setup.Dimension) is not { } fit)
            return method.Is(Traits.Biased)
                    ? $"raise stop.{limit}, or lower the step size if the error has levelled off: "
                        + "this method has a bias, and dadao has none"
                : method.HasServer ? $"raise stop.{limit}, or tune method.local.step-size"
                : $"raise stop.{limit}";
        string instead = method.HasServer ? $", with graph: star:{setup.Nodes} instead of clients," : "";
        return $"method: {fit}{instead} reaches the optimum of the pooled rows in few passes";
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
