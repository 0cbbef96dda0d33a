using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Objectives.Models;
using Gossip.Runs.Running;

namespace Gossip.Experiments;

/// <summary>What a run of the <see cref="Trainer"/>, or of a node of a cluster, came to.</summary>
public sealed class TrainingResult
{
    private TrainingResult(Summary summary) => Summary = summary;

    /// <summary>Why the run ended, its error, loss and accuracy, and its digest: the contents of summary.json.</summary>
    public Summary Summary { get; }

    /// <summary>The d parameters as they were trained, on scaled features: the mean of the nodes, or the server's model.</summary>
    public IReadOnlyList<double> Parameters { get; private init; } = [];

    /// <summary>A linear model with coefficients in the units of the file; null for networks and for losses without rows.</summary>
    public TrainedModel? Model { get; private init; }

    /// <summary>All measurements: the rows of metrics.csv.</summary>
    public IReadOnlyList<Row> Measurements { get; private init; } = [];

    /// <summary>What to know before trusting the numbers, a sentence each: the warnings of the report.</summary>
    public IReadOnlyList<string> Warnings { get; private set; } = [];

    /// <summary>Those of them that the set-up has given. A command tells these as its notes.</summary>
    internal IReadOnlyList<string> Notes { get; private init; } = [];

    internal static TrainingResult Of(Setup setup, Runnable run, Outcome outcome, Summary summary) =>
        Of(setup, run.Result[..setup.Dimension], outcome, summary, run.ExportedModel);

    /// <summary>The result that the members of a study have agreed on, with its summary if one was written. Several models have only that.</summary>
    internal static TrainingResult OfStudy(Setup setup, byte[] agreed, Summary? written)
    {
        if (setup.Experiment.EachModel.Count > 0)
            return new(written!) { Warnings = setup.Warnings };
        Outcome outcome = setup.OutcomeOf(agreed);
        if (outcome.Missing.Length > 0)
            outcome = outcome with { Warnings = [outcome.Missing, .. outcome.Warnings] };
        return Of(
            setup,
            outcome.Model(),
            outcome,
            written ?? Summaries.Of(setup, outcome, "", outcome.Privacy ?? Trust.PrivacyFacts.Of(setup, default), default)
        );
    }

    /// <summary>Puts a warning, if any, before the others.</summary>
    internal TrainingResult With(string? warning)
    {
        Warnings = warning is null ? Warnings : [warning, .. Warnings];
        return this;
    }

    private static TrainingResult Of(Setup setup, double[] x, Outcome outcome, Summary summary, TrainedModel? exported = null)
    {
        return new(summary)
        {
            Parameters = x,
            Model = x.Length > 0 && Array.TrueForAll(x, double.IsFinite) ? exported ?? setup.LinearModel(x) : null,
            Measurements = outcome.Points,
            Notes = setup.Warnings,
            Warnings = [.. Summaries.Warnings(setup, outcome, summary)],
        };
    }
}
