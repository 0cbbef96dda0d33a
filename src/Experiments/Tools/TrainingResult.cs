using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Objectives.Models;

namespace Gossip.Experiments;

/// <summary>What a run of the <see cref="Trainer"/> came to.</summary>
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
    public IReadOnlyList<string> Warnings { get; private init; } = [];

    internal static TrainingResult Of(Setup setup, Runnable run, Outcome outcome, Summary summary)
    {
        double[] x = run.Result[..setup.Dimension];
        return new(summary)
        {
            Parameters = x,
            Model = Array.TrueForAll(x, double.IsFinite) ? setup.LinearModel(x) : null,
            Measurements = outcome.Points,
            Warnings = [.. Summaries.Warnings(setup, outcome, summary)],
        };
    }
}
