using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>An experiment in which <c>lbfgs</c> minimises the mean of a user's objectives, made ready.</summary>
internal sealed class ObjectiveFitSetup : SumSetup
{
    /// <summary>The fraction of the first excess loss that may remain where the file names none, in float64 and in float32.</summary>
    private const double UsualGoal = 1e-9,
        UsualSingleGoal = 1e-6;

    private ObjectiveFitSetup(Experiment experiment, ObjectiveNodes parts)
        : base(experiment, Columns.ExcessLoss, ProgramProblems.MeasuresOf(parts.MeasureNames))
    {
        Parts = parts;
        Warnings = [.. parts.Notes, .. FitNotes.Before(experiment)];
    }

    public override ObjectiveNodes Parts { get; }

    public override IReadOnlyList<string> Warnings { get; }

    public override Fingerprint Fingerprint => new(Fingerprint.DataOf(Data, Parts.Start), FitWitness.DigestOf(Parts.Start), $"{Nodes}", "");

    /// <summary>The fraction of the first excess loss that may remain.</summary>
    public double Goal => Experiment.Stop.GoalOf(Column.Of(Columns.ExcessLoss)) ?? (IsSingle ? UsualSingleGoal : UsualGoal);

    /// <summary>Whether the objectives say that they compute in float32.</summary>
    public bool IsSingle => Data.Curvature.IsSingle;

    internal override Problem Data => Parts.Problem;

    internal override double[][] UsualStarts => [Parts.Start];

    internal override RunDescription Description => new ObjectiveFitDescription(this);

    /// <inheritdoc cref="FitParts.Of"/>
    public static ObjectiveFitSetup Of(Experiment experiment, SetupOptions options, Func<int, IReadOnlyList<int>>? ownOf) =>
        new(experiment, ObjectiveNodes.Of(experiment, options, ownOf));

    public override Fit BeginFit(double[]? best) => new ObjectiveFit(Parts.Shape, Parts.Start, best, Goal, IsSingle);

    public override IEnumerable<(string Column, double Value)> Measured(Fit fit, RowTotals at) =>
        Parts
            .MeasureNames.Select((name, k) => (name, at.Measured[k] / at.MeasuredWeights[k]))
            .Append((Columns.ExcessLoss, ((ObjectiveFit)fit).Excess));

    public override string Remaining(Row row) =>
        row[Columns.ExcessLoss] is < 1 and var left ? $", {NumberFormat.Number(left)} of the first excess loss is left" : "";

    public override StopReason EndOf(Fit fit) =>
        fit is ObjectiveFit { WrongRatio: not null } or ObjectiveFit { IsUnbounded: true } ? StopReason.Diverged
        : fit.HasConverged ? StopReason.Goal
        : StopReason.Stalled;

    public override Wanted Closing(Fit fit) => Wanted.None;

    public override FitResult ResultOf(Fit fit, RowTotals closing, StopReason reason, FitProgress progress, FitMembers members)
    {
        ObjectiveFit own = (ObjectiveFit)fit;
        FitFacts facts = FitStatistics.Counts(progress, members) with
        {
            Sites = [],
            HasConverged = fit.HasConverged,
            IsEstimate = fit.IsEstimate,
        };
        return new(reason, progress, facts)
        {
            X = fit.X,
            OfObjective = new(own.IsConvex, own.Unmoved, own.IsAtWall, own.WrongRatio, own.Lag),
        };
    }

    public override IWitness WitnessOf(FitResult result) => new Witness(this, result);

    public override void Dispose()
    {
        Data.Release();
        base.Dispose();
    }

    internal override void FreeRows() => Data.Release();

    /// <summary>The objectives of a C# caller have no named parameters, so their model is a row of numbers.</summary>
    internal override void WriteModel(RunFolder folder, ReadOnlySpan<double> x)
    {
        double[] numbers = [.. x];
        if (Data.Objectives[0] is INamedParameters)
            folder.WriteModel(Data, numbers);
        else
            folder.Write(RunFolder.State, text =>
            {
                StateFile.WriteHead(text, numbers.Length);
                StateFile.WriteRow(text, "all", 0, "x", numbers);
            });
    }

    private sealed class Witness(ObjectiveFitSetup setup, FitResult result) : IWitness
    {
        public string Digest => FitWitness.DigestOf(result.X);

        public void Leave(RunFolder folder)
        {
            if (result.Reason != StopReason.Diverged)
                setup.WriteModel(folder, result.X);
        }

        public Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
            summary with
            {
                Edges = setup.Parts.Graph.Edges.Length,
                Seconds = result.Seconds,
                EventsPerSecond = summary.Gradients / result.Seconds,
                Fit = result.Facts with
                {
                    Cautions = [.. ObjectiveFitNotes.After(setup, result), .. FitNotes.OfGoals(setup, result)],
                    Ending = ObjectiveFitNotes.Ending(setup.Experiment, result, run.Last),
                },
            };
    }
}
