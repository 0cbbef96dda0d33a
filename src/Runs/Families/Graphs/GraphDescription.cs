using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Methods.Predictions;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Graphs;

/// <summary>The sentences and pictures of a run on a graph.</summary>
internal sealed class GraphDescription(GossipSetup setup) : RunDescription
{
    private Experiment Experiment => setup.Experiment;

    private GossipOptions Method => setup.Options;

    public override string Ending(Outcome run, Summary summary)
    {
        if (run.Reason == StopReason.LostQuorum && setup.Awaited?.Lost is { } lost)
            return $"cannot go on after time {NumberFormat.Number(run.Last.Time)}: "
                + $"node {setup.Schedule.Graphs[0].Graph.NameOf(lost)} of nodes.downtime never returns, "
                + "and adaptive constants wait for it; method.constants: tuned goes on without it";
        string advice = BatchBound.Advice(setup.Problem, Method.StepSize ?? double.NaN, CureOfDivergence(Experiment, setup.Problem));
        return Endings.Of(run, summary, Experiment.Stop, advice) + Caveat(run.Last);
    }

    public override string Subtitle(Summary summary)
    {
        string graphs = string.Join(", ", setup.Schedule.Graphs.Select(rated => rated.Graph.Name).Distinct().Take(4));
        return $"{Experiment.Problem.Loss ?? "data"} on {summary.Nodes} nodes, {graphs}, by {summary.Method}";
    }

    public override IEnumerable<ReportEntry> Facts(Outcome run, Summary summary) => GossipReport.Facts(setup, summary);

    public override RunFigures Figures(Outcome run, Summary summary)
    {
        RunFigures figures = ConvergencePlot.Figures(
            run.Shown,
            summary.Dispatch?.Facts() ?? Summaries.Quality(summary),
            summary.ForecastRate
        );
        if (Experiment.Profile is { IsInRounds: false } or { LocalSteps: 1, TakesGradients: true })
            return figures;
        // A unit of time is not one gradient here.
        return figures with
        {
            Panels = [.. figures.Panels.Select(panel => panel.XName == ConvergencePlot.Time ? panel with { XName = "rounds" } : panel)],
        };
    }

    public override IEnumerable<string> Doubts(Outcome run, Summary summary) =>
        setup.Forecast is { Rates.Regime: PredictionAccuracy.Unknown, Notes: var notes } ? notes : [];

    /// <summary>What may help a run that has diverged, in brackets; empty where nothing is known.</summary>
    public static string CureOfDivergence(Experiment experiment, Objectives.Problem? problem) =>
        experiment.Method switch
        {
            GossipOptions { StepSize: null } when Divergence.OfGivenL(experiment, problem) is { } advice => advice,
            _ when experiment.Messages is not null => " (finer messages, or exchange.bits instead, may help)",
            GossipSgd { Kappa: not null } => " (a smaller method.kappa may help)",
            GossipSgd { Outer: not null } => " (a smaller method.outer.step-size or method.step-size may help)",
            GossipOptions { StepSize: not null } => " (a smaller method.step-size may help)",
            _ => "",
        };

    /// <summary>The method's own measures and its caveat, to follow the result; empty where the method has no caveat.</summary>
    private string Caveat(Row last)
    {
        if (Method.Caveat is not { } caveat)
            return "";
        IEnumerable<string> measures = Method.Measures.Select(name => $", {name} {NumberFormat.Number(last[name.Replace('-', '_')])}");
        return $"{string.Concat(measures)}; {caveat}";
    }
}
