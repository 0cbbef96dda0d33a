using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>An experiment that fits the pooled rows by sums, made ready.</summary>
internal sealed class FitSetup : SumSetup
{
    private readonly bool _describes;

    private FitSetup(Experiment experiment, FitParts parts, int leastInBin, bool describes)
        : base(experiment, FitLeader.Distance)
    {
        (Parts, LeastInBin, _describes) = (parts, leastInBin, describes);
        bool isClassical = parts.Problem is { Family.IsLikelihood: true, Shape.HasClusters: false };
        StandardErrors =
            Method is not NewtonOptions newton || parts.Problem.Penalty.Kinks is not null
                ? StandardErrors.None
                : newton.StandardErrors ?? (isClassical ? StandardErrors.Classical : StandardErrors.Sandwich);
        Warnings = [.. parts.Notes, .. FitNotes.Before(experiment)];
    }

    public override FitParts Parts { get; }

    public FitOptions Method => (FitOptions)Experiment.Method;

    /// <summary>The standard errors that a converged fit gets.</summary>
    public StandardErrors StandardErrors { get; }

    /// <summary>Whether weights that prove to be fractions turn these into sandwich errors, as in R's <c>coxph</c>.</summary>
    public bool ErrorsFollowWeights =>
        StandardErrors == StandardErrors.Classical
        && Experiment is { Method: NewtonOptions { StandardErrors: null }, Problem: { OfRows: CoxLoss, RowWeights: not null } };

    public override IReadOnlyList<string> Warnings { get; }

    public override Fingerprint Fingerprint => new(Parts.DataHash, "", $"{Nodes}", "");

    internal override IReadOnlyList<string>? Classes => Parts.Columns.Features.Classes is [_, ..] known ? known : null;

    internal override FeatureMap Features => Parts.Columns.Features;

    internal override RunDescription Description => new FitDescription(this);

    protected override int LeastInBin { get; }

    /// <inheritdoc cref="FitParts.Of"/>
    public static FitSetup Of(Experiment experiment, SetupOptions? options, Func<int, IReadOnlyList<int>>? ownOf = null) =>
        new(experiment, FitParts.Of(experiment, options ?? new(), ownOf), options?.Guards?.Least ?? 1, options?.Describes ?? true);

    public override Fit BeginFit(double[]? best) =>
        Method.Begin(Parts.Problem with { Start = best, Guess = best is null ? Parts.Start : null });

    /// <summary>Only standard errors need the Hessian of all rows.</summary>
    public override Fit? BeginFromPilot() =>
        Method is NewtonOptions { StandardErrors: StandardErrors.None } && Parts.Pilot() is { } pilot
            ? new PilotedFit(Parts.Problem, pilot, Method.Tolerance)
            : null;

    public override IEnumerable<(string Column, double Value)> Measured(Fit fit, RowTotals at)
    {
        double ofClasses = Parts.Shape.Classes > 0 ? 1 : double.NaN;
        return
        [
            ("accuracy", ofClasses * at.Right / at.Weight),
            ("test_loss", at.TestLoss / at.TestWeight),
            ("test_accuracy", ofClasses * at.TestRight / at.TestWeight),
            (FitLeader.Distance, fit.Distance),
        ];
    }

    public override string Remaining(Row row) =>
        double.IsNaN(row[FitLeader.Distance]) ? "" : $", {NumberFormat.Number(row[FitLeader.Distance])} standard errors from the optimum";

    internal override double? UsualTolerance => Method is NewtonOptions ? new NewtonOptions().Tolerance : new LbfgsOptions().Tolerance;

    public override StopReason EndOf(Fit fit) => fit.HasConverged ? StopReason.Error : StopReason.Time;

    public override Wanted Closing(Fit fit) =>
        !_describes ? Wanted.None
        : fit.HasConverged && (StandardErrors == StandardErrors.Sandwich || ErrorsFollowWeights) ? Wanted.Scores | Wanted.Meat
        : Wanted.Scores;

    public override FitResult ResultOf(Fit fit, RowTotals closing, StopReason reason, FitProgress progress, FitMembers members) =>
        _describes
            ? new FitStatistics(this, fit, closing).Result(reason, progress, members)
            : new(reason, progress, FitStatistics.Counts(progress, members) with { Distance = Summary.Known(fit.Distance) })
            {
                X = Parts.Uncentred(fit.X),
            };

    public override IWitness WitnessOf(FitResult result) => new FitWitness(this, result);

    internal override void FreeRows() => Parts.FreeRows();

    internal override TrainedModel LinearModel(ReadOnlySpan<double> x) => Parts.Columns.ModelOf(Parts.Loss, x.ToArray());

    internal override Coefficient[] CoefficientsOf(double[] x)
    {
        FitColumns columns = Parts.Columns;
        int width = columns.Features.Columns.Count;
        Coefficient[] all = Coefficient.Of(Parts.Loss, columns.Features, columns.Spread(x));
        return [.. all.Where((_, k) => columns.HasEstimate(k % width))];
    }
}
